import type { CancellationToken } from 'vscode-languageserver';
import type { WorkDone } from '../protocol/requests';
import { CancellationTokenSource } from './protocol-values';
import type { Session } from './session';
import type { OnProgress } from './work/slices';

/** The delay before the server starts its own progress notification. */
const ownProgressDelayMs = 400;

export interface ProgressRequest {
  readonly title: string;
  /** The request's parameters, which may have a progress token from the client. */
  readonly params: WorkDone;
  readonly token: CancellationToken;
}

/**
 * Calls `run` and reports its progress to the client. `run` calls `onProgress` with the completed fraction and, once it
 * is known, the result's headline. If `params` has no progress token, the server starts a progress notification of its
 * own. `run` is cancelled if the client cancels the request or the user cancels that notification.
 */
export async function withProgress<T>(
  { connection, host }: Session,
  { title, params, token }: ProgressRequest,
  run: (token: CancellationToken, onProgress: OnProgress) => Promise<T>,
): Promise<T> {
  const cancellation = new CancellationTokenSource();
  // The library creates the token on first use. If a source is cancelled before that, a second `cancel` throws.
  const jobToken = cancellation.token;
  if (token.isCancellationRequested) cancellation.cancel();
  const listeners = [token.onCancellationRequested(() => cancellation.cancel())];
  let percent = 0;
  let headline: string | undefined;
  let isFinished = false;
  let reporter: ReturnType<typeof connection.window.attachWorkDoneProgress> | undefined;
  const begin = (newReporter: typeof reporter) => {
    reporter = newReporter;
    reporter?.begin(title, percent, headline, true);
    if (isFinished) reporter?.done();
  };
  if (params.workDoneToken !== undefined) {
    begin(connection.window.attachWorkDoneProgress(params.workDoneToken));
  } else {
    host.after(ownProgressDelayMs, () => {
      if (isFinished) return;
      connection.window.createWorkDoneProgress().then(
        (newReporter) => {
          listeners.push(newReporter.token.onCancellationRequested(() => cancellation.cancel()));
          begin(newReporter);
        },
        // Ignore the error from a client that does not support progress.
        () => {},
      );
    });
  }
  try {
    return await run(jobToken, (fraction, newHeadline) => {
      const newPercent = Math.floor(fraction * 100);
      if (newPercent <= percent && newHeadline === undefined) return;
      [percent, headline] = [Math.max(percent, newPercent), newHeadline ?? headline];
      if (headline === undefined) reporter?.report(percent);
      else reporter?.report(percent, headline);
    });
  } finally {
    isFinished = true;
    reporter?.done();
    for (const listener of listeners) listener.dispose();
    cancellation.dispose();
  }
}
