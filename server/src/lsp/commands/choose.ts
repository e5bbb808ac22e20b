import type { MessageActionItem } from 'vscode-languageserver';
import { translate } from '#core/base';
import type { TopologyQuestion } from '../../protocol/requests';
import { messages } from '../messages';
import { languageOfAll, type Session } from '../session';

/** The number of choices that fit a terminal's screen. Further choices are shown after *More…*. */
export const shownMost = 15;

/**
 * Asks the user to choose a title, and returns undefined if the user cancels. A single title is returned without
 * asking. Rejects if the client cannot show questions.
 */
export async function choose(
  session: Session,
  question: string,
  titles: readonly string[],
): Promise<string | undefined> {
  if (titles.length <= 1) return titles[0];
  const more = translate(messages.more, languageOfAll(session));
  for (let from = 0; from < titles.length; from += shownMost) {
    const shown = titles.slice(from, from + shownMost);
    const isLast = from + shownMost >= titles.length;
    const items: MessageActionItem[] = [...shown, ...(isLast ? [] : [more])].map((title) => ({ title }));
    const picked = await session.connection.window.showInformationMessage(question, ...items);
    if (picked?.title !== more) return picked?.title;
  }
  return undefined;
}

interface Choice {
  readonly label: string;
  readonly detail: string;
}

/** Returns the label and the detail of a choice on one line. */
export function titleOf({ label, detail }: Choice): string {
  return detail === '' ? label : `${label} · ${detail}`;
}

/** Asks the user to choose among items with a label and a detail. Otherwise behaves like `choose`. */
export async function pick<T extends Choice>(
  session: Session,
  question: string,
  choices: readonly T[],
): Promise<T | undefined> {
  const titles = choices.map(titleOf);
  const title = await choose(session, question, titles);
  return choices.find((_, at) => titles[at] === title);
}

/** Asks a question and returns the chosen value. The suggested choice is listed first. */
export async function ask(session: Session, { title, choices, suggested }: TopologyQuestion) {
  const likeliest = [...choices].sort(
    (one, other) => Number(other.value === suggested) - Number(one.value === suggested),
  );
  const titles = new Map(likeliest.map((choice) => [titleOf(choice), choice.value]));
  const picked = await choose(session, title, [...titles.keys()]);
  return picked === undefined ? undefined : titles.get(picked);
}
