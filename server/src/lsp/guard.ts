/** This module keeps an error in one request from breaking the server. */

import type { CancellationToken, RemoteConsole } from 'vscode-languageserver';
import { LSPErrorCodes, ResponseError } from './protocol-values';

/** Logs each distinct error once, because the same error on every keystroke would flood the log. */
export class ErrorLog {
  private readonly loggedLines = new Set<string>();

  constructor(private readonly console: Pick<RemoteConsole, 'error'>) {}

  report(activity: string, error: unknown): void {
    const detail = error instanceof Error ? error.message : String(error);
    const line = `${activity}: ${detail}`;
    if (this.loggedLines.has(line) || this.loggedLines.size >= 100) return;
    this.loggedLines.add(line);
    this.console.error(error instanceof Error ? `${line}\n${error.stack ?? ''}` : line);
  }
}

/**
 * Wraps a request handler so that it never throws. An error is logged once, and `fallback` gives the answer. The
 * handler does not run for a request that is already cancelled. It may throw `ContentModified`, which the client gets.
 */
export function catchingErrors<P, R, E = void>(
  log: ErrorLog,
  method: string,
  fallback: (params: P) => R,
  handle: (params: P, token: CancellationToken) => R | Promise<R>,
): (params: P, token: CancellationToken) => Promise<R | ResponseError<E>> {
  return async (params, token) => {
    if (token.isCancellationRequested) return cancelled<E>();
    try {
      const answer = await handle(params, token);
      return token.isCancellationRequested ? cancelled<E>() : answer;
    } catch (error) {
      if (error instanceof ResponseError && error.code === LSPErrorCodes.ContentModified) return error;
      log.report(method, error);
      return fallback(params);
    }
  };
}

function cancelled<E>(): ResponseError<E> {
  return new ResponseError<E>(LSPErrorCodes.RequestCancelled, 'cancelled');
}
