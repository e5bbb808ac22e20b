import type { CancellationToken } from 'vscode-languageserver';
import type { OpenDocument } from './documents/document';
import { CancellationTokenSource } from './protocol-values';
import { languageOf, type Session } from './session';
import type { AnswerOf, AskedOf } from './work/works';

/** An engine that takes a second must not run for every key: it waits for a pause this long. */
const pauseMs = 150;

/** What editors ask for by themselves. */
type Unasked = 'takeDowns' | 'verdict' | 'survival' | 'plan' | 'costs' | 'safeCounts';

/** A request without its path and language. */
type Own<W extends Unasked> = Omit<AskedOf<W>, 'path' | 'language'>;

/**
 * What long work comes to for a text that rests, asked once for each reading. While the text is broken it is what was said
 * last; a request that its client gives up during the wait gets nothing.
 */
export async function answerAtRest<W extends Unasked>(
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
      // Where there is none, a newer text may have been asked about meanwhile.
      if (answer !== undefined || session.documents.read(document) === reading) return answer;
    }
    if (token.isCancellationRequested) return undefined;
  }
}

/** Asks when the text rests, and has the client ask for the lenses again if the answer is new. Before it, there was `none`. */
export function refreshLensesWith<W extends 'costs' | 'safeCounts'>(
  session: Session,
  document: OpenDocument,
  work: W,
  none: AnswerOf<W>,
): void {
  const own = {} as Own<W>;
  const shown = JSON.stringify(lastAnswer(document, work, own) ?? none);
  answerAtRest(session, document, work, own, new CancellationTokenSource().token)
    .then(async (found) => {
      if (found === undefined || JSON.stringify(found) === shown || !session.documents.has(document)) return;
      delete document.current?.lenses;
      if (session.client.refreshesCodeLenses)
        await session.connection.sendRequest('workspace/codeLens/refresh');
    })
    .catch((fault: unknown) => session.log.report(work, fault));
}

/** What was said last, whatever has changed since. */
export function lastAnswer<W extends Unasked>(
  document: OpenDocument,
  work: W,
  own: Own<W>,
): AnswerOf<W> | undefined {
  return document.lastAnswers.get(nameOf(work, own)) as AnswerOf<W> | undefined;
}

/** Others may wait for the same answer, so that nobody's giving up ends it. */
function askOnce<W extends Unasked>(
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

function nameOf<W extends Unasked>(work: W, own: Own<W>): string {
  return `${work} ${JSON.stringify(own)}`;
}
