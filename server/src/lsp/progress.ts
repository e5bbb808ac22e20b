import type { CancellationToken } from 'vscode-languageserver';
import type { WorkDone } from '../protocol/requests';
import { CancellationTokenSource } from './protocol-values';
import type { Session } from './session';
import type { OnShare } from './work/slices';

/** The delay before the server starts its own progress notification. */
const quietMs = 400;

export interface ProgressRequest {
  readonly title: string;
  /** The request's parameters, which may have a progress token from the client. */
  readonly params: WorkDone;
  readonly token: CancellationToken;
}

/**
 * Runs `run` and reports its progress to the client. If the request has no progress token, the server creates a
 * cancellable one. The token passed to `run` is cancelled if either the request or the progress is.
 */
export async function withProgress<T>(
  { connection, host }: Session,
  { title, params, token }: ProgressRequest,
  run: (token: CancellationToken, onShare: OnShare) => Promise<T>,
): Promise<T> {
  const source = new CancellationTokenSource();
  const listeners = [token.onCancellationRequested(() => source.cancel())];
  let percent = 0;
  let headline: string | undefined;
  let isOver = false;
  let reporter: ReturnType<typeof connection.window.attachWorkDoneProgress> | undefined;
  const begin = (made: typeof reporter) => {
    reporter = made;
    reporter?.begin(title, percent, headline, true);
    if (isOver) reporter?.done();
  };
  if (params.workDoneToken !== undefined) {
    begin(connection.window.attachWorkDoneProgress(params.workDoneToken));
  } else {
    host.after(quietMs, () => {
      if (isOver) return;
      connection.window.createWorkDoneProgress().then(
        (made) => {
          listeners.push(made.token.onCancellationRequested(() => source.cancel()));
          begin(made);
        },
        // Ignore the error from a client that does not support progress.
        () => {},
      );
    });
  }
  try {
    return await run(source.token, (share, early) => {
      const reached = Math.floor(share * 100);
      if (reached <= percent && early === undefined) return;
      [percent, headline] = [Math.max(percent, reached), early ?? headline];
      if (headline === undefined) reporter?.report(percent);
      else reporter?.report(percent, headline);
    });
  } finally {
    isOver = true;
    reporter?.done();
    for (const listener of listeners) listener.dispose();
    source.dispose();
  }
}
