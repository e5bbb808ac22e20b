import type { CancellationToken } from 'vscode-languageserver';
import type { WorkDone } from '../protocol/requests';
import { CancellationTokenSource } from './protocol-values';
import type { Session } from './session';
import type { OnShare } from './work/slices';

/** What takes less says nothing of itself. */
const quietMs = 400;

export interface Undertaking {
  readonly title: string;
  /** The request, which may name a progress of the client's own. */
  readonly params: WorkDone;
  readonly token: CancellationToken;
}

/**
 * Tells the client how far something is that a user waits for. Where the request names no progress, the server begins one
 * that can be cancelled. `run` gets a token that both ways of cancelling reach.
 */
export async function withProgress<T>(
  { connection, host }: Session,
  { title, params, token }: Undertaking,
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
        // A client that has no place for it does without.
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
