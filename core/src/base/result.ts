import type { Message } from './messages/message';

/** The value that was asked for, or the problem that prevents it, as a message for the user. */
export type Result<T> =
  | { readonly ok: true; readonly result: T }
  | { readonly ok: false; readonly problem: Message };
