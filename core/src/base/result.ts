import type { Message } from './messages/message';

/** A result, or the problem that prevents it. */
export type Answer<Result> =
  | { readonly ok: true; readonly result: Result }
  | { readonly ok: false; readonly problem: Message };
