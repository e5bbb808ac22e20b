import type { MessageActionItem } from 'vscode-languageserver';
import { formatIn, tr, translate } from '#core/base';
import type { TopologyQuestion } from '../../protocol/requests';
import { messages } from '../messages';
import { ResponseError } from '../protocol-values';
import { type Session, sessionLanguage } from '../session';

/** The number of choices that fit a terminal's screen. Further choices are shown after *More…*. */
export const maxChoicesPerPage = 15;

/** The client has no `window/showMessageRequest`, as Helix. The message says what the user can do instead. */
export class CannotAsk extends Error {}

/** JSON-RPC's code for a request that the other side does not know. */
const methodNotFound = -32601;

const cannotAsk = tr(
  'This editor cannot ask “{question}” Type `regionwise --help` in a terminal, where the same commands take flags.',
);

/**
 * Asks the user to choose a title, and returns undefined if the user cancels. A single title is returned without
 * asking. Rejects with `CannotAsk` if the client cannot show questions.
 */
export async function chooseTitle(
  session: Session,
  question: string,
  titles: readonly string[],
): Promise<string | undefined> {
  if (titles.length <= 1) return titles[0];
  const moreTitle = translate(messages.more, sessionLanguage(session));
  for (let pageStart = 0; pageStart < titles.length; pageStart += maxChoicesPerPage) {
    const pageTitles = titles.slice(pageStart, pageStart + maxChoicesPerPage);
    const isLastPage = pageStart + maxChoicesPerPage >= titles.length;
    const items: MessageActionItem[] = [...pageTitles, ...(isLastPage ? [] : [moreTitle])].map((title) => ({
      title,
    }));
    const picked = await session.connection.window
      .showInformationMessage(question, ...items)
      .catch((error: unknown) => {
        if (!(error instanceof ResponseError) || error.code !== methodNotFound) throw error;
        throw new CannotAsk(formatIn(sessionLanguage(session))(cannotAsk, { question }));
      });
    if (picked?.title !== moreTitle) return picked?.title;
  }
  return undefined;
}

interface Choice {
  readonly label: string;
  readonly detail: string;
}

/** Returns the label and the detail of a choice on one line. */
export function choiceTitle({ label, detail }: Choice): string {
  return detail === '' ? label : `${label} · ${detail}`;
}

/** Asks the user to choose among items with a label and a detail. Otherwise behaves like `chooseTitle`. */
export async function chooseItem<T extends Choice>(
  session: Session,
  question: string,
  choices: readonly T[],
): Promise<T | undefined> {
  const titles = choices.map(choiceTitle);
  const title = await chooseTitle(session, question, titles);
  return choices.find((_, index) => titles[index] === title);
}

/** Asks a question and returns the chosen value. The suggested choice is listed first. */
export async function askWithChoices(session: Session, { title, choices, suggested }: TopologyQuestion) {
  const suggestedFirst = [...choices].sort(
    (one, other) => Number(other.value === suggested) - Number(one.value === suggested),
  );
  const valuesByTitle = new Map(suggestedFirst.map((choice) => [choiceTitle(choice), choice.value]));
  const picked = await chooseTitle(session, title, [...valuesByTitle.keys()]);
  return picked === undefined ? undefined : valuesByTitle.get(picked);
}
