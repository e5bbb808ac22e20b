import { type Message, type MessageArguments, message, type Template } from './messages/message';

/** The value that was asked for, or the problem that prevents it, as a message for the user. */
export type Result<T> =
  { readonly ok: true; readonly result: T } | { readonly ok: false; readonly problem: Message };

/** Returns a failed result with this message as its problem. */
export function refused(template: Template, args?: MessageArguments): Result<never> {
  return { ok: false, problem: message(template, args) };
}
