import type { CancellationToken, RemoteConsole } from 'vscode-languageserver';
import { LSPErrorCodes, ResponseError } from './protocol-values';

/** Logs each distinct error once, because the same error on every keystroke would flood the log. */
export class FailureLog {
  private readonly told = new Set<string>();

  constructor(private readonly console: Pick<RemoteConsole, 'error'>) {}

  report(what: string, failure: unknown): void {
    const detail = failure instanceof Error ? failure.message : String(failure);
    const line = `${what}: ${detail}`;
    if (this.told.has(line) || this.told.size >= 100) return;
    this.told.add(line);
    this.console.error(failure instanceof Error ? `${line}\n${failure.stack ?? ''}` : line);
  }
}

/**
 * Wraps a request handler so that it never throws. An error is logged once, and `otherwise` gives the answer. The
 * handler does not run for a request that is already cancelled.
 */
export function guarded<P, R, E = void>(
  log: FailureLog,
  method: string,
  otherwise: (params: P) => R,
  handle: (params: P, token: CancellationToken) => R | Promise<R>,
): (params: P, token: CancellationToken) => Promise<R | ResponseError<E>> {
  return async (params, token) => {
    if (token.isCancellationRequested) return cancelled<E>();
    try {
      const answer = await handle(params, token);
      return token.isCancellationRequested ? cancelled<E>() : answer;
    } catch (failure) {
      log.report(method, failure);
      return otherwise(params);
    }
  };
}

function cancelled<E>(): ResponseError<E> {
  return new ResponseError<E>(LSPErrorCodes.RequestCancelled, 'cancelled');
}
