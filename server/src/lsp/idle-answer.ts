import type { CancellationToken } from 'vscode-languageserver';
import type { OpenDocument } from './documents/document';
import { CancellationTokenSource } from './protocol-values';
import { languageOf, type Session } from './session';
import type { AnswerOf, AskedOf } from './work/works';

/** The debounce delay after an edit. Work that takes a second must not start on every keystroke. */
const pauseMs = 150;

/** The kinds of work that the editor requests automatically, without a command from the user. */
type AutomaticWork = 'takeDowns' | 'verdict' | 'survival' | 'plan' | 'costs' | 'safeCounts';

/** The parameters of a work, without the path and the language. */
type Own<W extends AutomaticWork> = Omit<AskedOf<W>, 'path' | 'language'>;

/**
 * Returns the worker's answer once typing has paused. The answer is cached per reading. While the text has a syntax
 * error, returns the last answer instead. Returns undefined if the client cancels during the wait.
 */
export async function answerWhenIdle<W extends AutomaticWork>(
  session: Session,
  document: OpenDocument,
  work: W,
  own: Own<W>,
  token: CancellationToken,
): Promise<AnswerOf<W> | undefined> {
  for (;;) {
    const reading = session.documents.read(document);
    if (reading.broken) return lastAnswer(document, work, own);
    const waitMs = document.editedAtMs + pauseMs - session.host.nowMs();
    if (waitMs > 0) {
      await new Promise<void>((resume) => session.host.after(waitMs, resume));
    } else {
      const answer = await askOnce(session, document, work, own);
      // Without an answer, try again if the text has changed, because a newer question may have replaced this one.
      if (answer !== undefined || session.documents.read(document) === reading) return answer;
    }
    if (token.isCancellationRequested) return undefined;
  }
}

/** Runs a work once typing has paused, and refreshes the lenses if the answer has changed. `none` is the initial answer. */
export function refreshLensesWith<W extends 'costs' | 'safeCounts'>(
  session: Session,
  document: OpenDocument,
  work: W,
  none: AnswerOf<W>,
): void {
  const own = {} as Own<W>;
  const shown = JSON.stringify(lastAnswer(document, work, own) ?? none);
  answerWhenIdle(session, document, work, own, new CancellationTokenSource().token)
    .then(async (found) => {
      if (found === undefined || JSON.stringify(found) === shown || !session.documents.has(document)) return;
      delete document.current?.lenses;
      if (session.client.refreshesCodeLenses)
        await session.connection.sendRequest('workspace/codeLens/refresh');
    })
    .catch((fault: unknown) => session.log.report(work, fault));
}

/** Returns the most recent answer, which may belong to an older text. */
export function lastAnswer<W extends AutomaticWork>(
  document: OpenDocument,
  work: W,
  own: Own<W>,
): AnswerOf<W> | undefined {
  return document.lastAnswers.get(nameOf(work, own)) as AnswerOf<W> | undefined;
}

/** Asks the worker once per reading. The work has no cancellation token, because several requests may share the answer. */
function askOnce<W extends AutomaticWork>(
  session: Session,
  document: OpenDocument,
  work: W,
  own: Own<W>,
): Promise<AnswerOf<W> | undefined> {
  const reading = session.documents.read(document);
  const language = languageOf(session, document.uri);
  const name = `${language} ${nameOf(work, own)}`;
  reading.answers ??= new Map();
  const known = reading.answers.get(name);
  if (known !== undefined) return known as Promise<AnswerOf<W> | undefined>;
  const asked = { path: document.path, language, ...own } as AskedOf<W>;
  const answer = session.longWork.do({ work, asked, document });
  reading.answers.set(name, answer);
  const forget = () => reading.answers?.delete(name);
  answer.then((found) => {
    if (found === undefined) forget();
    else document.lastAnswers.set(nameOf(work, own), found);
  }, forget);
  return answer;
}

function nameOf<W extends AutomaticWork>(work: W, own: Own<W>): string {
  return `${work} ${JSON.stringify(own)}`;
}
