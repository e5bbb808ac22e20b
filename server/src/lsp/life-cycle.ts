import type { Connection, ConnectionOptions } from 'vscode-languageserver';
import { ErrorCodes, ResponseError } from './protocol-values';

type MessageStrategy = NonNullable<ConnectionOptions['messageStrategy']>;

/**
 * The internal method to which a request is redirected if it arrives before `initialize` or after `shutdown`, or
 * repeats `initialize`.
 */
const refusedRequest = '$/regionwise/refused';

interface RefusedParams {
  readonly code: number;
  readonly reason: string;
}

/**
 * Enforces the LSP life cycle: `initialize` comes first and only once, and only `exit` may follow `shutdown`. A
 * request in the wrong phase receives the protocol's error, and a notification is dropped.
 */
export function lifeCycle(): MessageStrategy {
  let phase: 'begins' | 'runs' | 'ends' = 'begins';
  const refusalFor = (method: string): RefusedParams | undefined => {
    if (phase === 'ends') return { code: ErrorCodes.InvalidRequest, reason: 'the server is shutting down' };
    const isInitialize = method === 'initialize';
    if (phase === 'begins' && !isInitialize)
      return { code: ErrorCodes.ServerNotInitialized, reason: 'initialize comes first' };
    if (phase === 'runs' && isInitialize)
      return { code: ErrorCodes.InvalidRequest, reason: 'initialize may be sent only once' };
    return undefined;
  };
  return {
    handleMessage: (message, next) => {
      // A message without a method is a response to a request from the server.
      if (!('method' in message) || message.method === 'exit') return next(message);
      const method = String(message.method);
      const refusal = refusalFor(method);
      if (refusal === undefined) {
        if (method === 'initialize') phase = 'runs';
        if (method === 'shutdown') phase = 'ends';
        return next(message);
      }
      const isRequest = 'id' in message;
      return isRequest
        ? next(Object.assign({}, message, { method: refusedRequest, params: refusal }))
        : undefined;
    },
  };
}

/** Registers the handler that returns the error for the requests that `lifeCycle` refuses. */
export function answerRefused(connection: Connection): void {
  connection.onRequest(
    refusedRequest,
    ({ code, reason }: RefusedParams) => new ResponseError<void>(code, reason),
  );
}
