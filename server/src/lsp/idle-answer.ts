/**
 * This module runs the slow jobs behind lenses and hovers. A job runs on the worker thread, and only after typing has
 * paused.
 */

import type { CancellationToken } from 'vscode-languageserver';
import { remembered } from '#core/base';
import type { DocumentAnalysis, OpenDocument } from './documents/document';
import { CancellationTokenSource } from './protocol-values';
import { languageOf, type Session } from './session';
import { hasVerdict } from './work/document-clusters';
import type { JobAnswerOf, JobName, JobParamsOf } from './work/jobs';

/** The debounce delay after an edit. A job that takes a second must not start on every keystroke. */
const pauseMs = 150;

/** The jobs that the editor requests automatically, without a command from the user. */
type AutomaticJob =
  | 'takeDowns'
  | 'findingLoss'
  | 'verdict'
  | 'survival'
  | 'overlayVerdicts'
  | 'plan'
  | 'costs'
  | 'sizeRows'
  | 'sizeHover'
  | 'remedies';

/** The parameters of a job, without the path and the language, which come from the document. */
type SpecificParams<W extends AutomaticJob> = Omit<JobParamsOf<W>, 'path' | 'language'>;

/**
 * Returns the worker's answer once typing has paused and the related files have been read. The answer is cached per
 * reading. While the text has a syntax error, returns the last answer instead. Returns undefined if the client cancels
 * during the wait.
 */
export async function answerWhenIdle<W extends AutomaticJob>(
  session: Session,
  document: OpenDocument,
  job: W,
  params: SpecificParams<W>,
  token: CancellationToken,
): Promise<JobAnswerOf<W> | undefined> {
  for (;;) {
    if (!document.currentReading?.hasSyntaxError) await typingPause(session);
    // The status asks without a request, and so does not pass the gate. An edit may also have named another file.
    if (!token.isCancellationRequested && session.documents.startLoading(document))
      await session.documents.readWhenLoaded(document);
    if (token.isCancellationRequested) return undefined;
    const reading = session.documents.read(document);
    if (reading.hasSyntaxError) return lastAnswer(document, job, params);
    const { revision } = document;
    if (job === 'survival') await verdictFirst(session, document);
    if (document.revision !== revision) continue;
    const answer = await askOnce(session, document, job, params);
    // There is no answer if a request for a newer text has replaced this job. So try again if the text has changed.
    if (answer !== undefined || session.documents.read(document) === reading) return answer;
  }
}

/**
 * Works like `answerWhenIdle`, but asks the worker at once. An answer that equals the last one cannot make a lens flicker,
 * so only another answer waits for the pause.
 */
export async function answerEarly<W extends AutomaticJob>(
  session: Session,
  document: OpenDocument,
  job: W,
  params: SpecificParams<W>,
  token: CancellationToken,
): Promise<JobAnswerOf<W> | undefined> {
  const { bursts, documents } = session;
  const [shown, key] = [shownOf(document), answerKey(job, params)];
  await bursts.settled();
  if (token.isCancellationRequested) return undefined;
  const reading = documents.startLoading(document) ? undefined : documents.read(document);
  if (reading?.hasSyntaxError === false) {
    const answer = await askOnce(session, document, job, params);
    const isCurrent = answer !== undefined && document.currentReading === reading;
    if (isCurrent && JSON.stringify(shown.get(key)) === JSON.stringify(answer)) return answer;
  }
  const answer = await answerWhenIdle(session, document, job, params, token);
  if (answer === undefined) return undefined;
  if (!shown.has(key) || !document.currentReading?.hasSyntaxError) shown.set(key, answer);
  return shown.get(key) as JobAnswerOf<W>;
}

/** The answers that `answerEarly` has last returned. `lastAnswer` may be one for a half-typed text, which nobody saw. */
const shownOf = remembered((_: OpenDocument) => new Map<string, unknown>());

/**
 * Has the worker judge the document's first cluster, if a lens shows that. Call this before a long job, because the user
 * watches that lens, and the jobs share one thread.
 */
export async function verdictFirst(session: Session, document: OpenDocument): Promise<void> {
  const { client, documents, settings } = session;
  if (!client.refreshesCodeLenses || !settings.of(document.uri).codeLens.enabled) return;
  if (documents.startLoading(document)) await documents.readWhenLoaded(document);
  if (!documents.has(document)) return;
  const { hasSyntaxError, clusters } = documents.read(document);
  if (hasSyntaxError || clusters[0] === undefined || !hasVerdict(clusters[0])) return;
  // The request of the lens reports a failure.
  await askOnce(session, document, 'verdict', { cluster: 0 }).catch(() => {});
}

/** Waits until no open file, such as a topology's plan, has been edited for a while. It reads no text meanwhile. */
export async function typingPause({ documents, host }: Session): Promise<void> {
  const lastEditMs = () => Math.max(...documents.all().map((one) => one.editedAtMs));
  for (let editedAtMs = Number.NEGATIVE_INFINITY; editedAtMs < lastEditMs(); ) {
    editedAtMs = lastEditMs();
    const waitMs = editedAtMs + pauseMs - host.nowMs();
    if (waitMs > 0) await new Promise<void>((resume) => host.after(waitMs, resume));
  }
}

/** Finds the costs of a plan's objectives once typing has paused, and refreshes the lenses if they have changed. */
export function refreshCostLenses(session: Session, document: OpenDocument): void {
  const displayedJson = JSON.stringify(lastAnswer(document, 'costs', {}) ?? []);
  answerWhenIdle(session, document, 'costs', {}, new CancellationTokenSource().token)
    .then(async (result) => {
      if (
        result === undefined ||
        JSON.stringify(result) === displayedJson ||
        !session.documents.has(document)
      )
        return;
      delete document.currentReading?.lenses;
      if (session.client.refreshesCodeLenses)
        await session.connection.sendRequest('workspace/codeLens/refresh');
    })
    .catch((error: unknown) => session.log.report('costs', error));
}

/** The work that `inTurn` has in progress for a document, by job. */
const turnsOf = remembered((_: OpenDocument) => new Map<JobName, Promise<void>>());

/**
 * Calls `work` until the document's latest reading `isDone`, and returns that reading. A search cannot be interrupted,
 * so only one runs at a time, and the texts that are typed meanwhile are skipped.
 */
export async function inTurn(
  { documents }: Session,
  document: OpenDocument,
  job: JobName,
  isDone: (reading: DocumentAnalysis) => boolean,
  work: (reading: DocumentAnalysis) => Promise<void>,
): Promise<DocumentAnalysis> {
  const [turns, wasOpen] = [turnsOf(document), documents.has(document)];
  let reading = documents.read(document);
  while (!isDone(reading)) {
    const turn = turns.get(job) ?? work(reading).finally(() => turns.delete(job));
    turns.set(job, turn);
    await turn;
    if (wasOpen && !documents.has(document)) break;
    reading = documents.read(document);
  }
  return reading;
}

/** Returns the most recent answer, which may belong to an older text. */
export function lastAnswer<W extends AutomaticJob>(
  document: OpenDocument,
  job: W,
  params: SpecificParams<W>,
): JobAnswerOf<W> | undefined {
  return document.lastAnswers.get(answerKey(job, params)) as JobAnswerOf<W> | undefined;
}

/** Asks the worker once per reading. The job has no cancellation token, because several requests may share the answer. */
export function askOnce<W extends AutomaticJob>(
  session: Session,
  document: OpenDocument,
  job: W,
  params: SpecificParams<W>,
): Promise<JobAnswerOf<W> | undefined> {
  const reading = session.documents.read(document);
  const language = languageOf(session, document.uri);
  const cacheKey = `${language} ${answerKey(job, params)}`;
  reading.answers ??= new Map();
  const cachedAnswer = reading.answers.get(cacheKey);
  if (cachedAnswer !== undefined) return cachedAnswer as Promise<JobAnswerOf<W> | undefined>;
  const jobParams = { path: document.path, language, ...params } as JobParamsOf<W>;
  const answer = session.jobRunner.run({ job, params: jobParams, document });
  reading.answers.set(cacheKey, answer);
  const uncache = () => reading.answers?.delete(cacheKey);
  answer.then((result) => {
    if (result === undefined) uncache();
    else document.lastAnswers.set(answerKey(job, params), result);
  }, uncache);
  return answer;
}

function answerKey<W extends AutomaticJob>(job: W, params: SpecificParams<W>): string {
  return `${job} ${JSON.stringify(params)}`;
}
