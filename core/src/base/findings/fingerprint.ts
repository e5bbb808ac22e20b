import { localized, type Message, type MessageArguments, render } from '../messages/message';
import type { Finding } from './finding';

/**
 * Returns 16 hexadecimal digits that identify a finding among the findings of the same code and file. The hash covers
 * the message's arguments, but not the line, the wording or the language. Two occurrences of the same fault have the
 * same fingerprint.
 */
export function fingerprint({ message, upstreamPath = '' }: Finding): string {
  return fnv1a(`${upstreamPath}\n${serializeArguments(message.args)}`);
}

/**
 * Wraps an argument of a message so that fingerprints ignore it: the wrapper renders the same text, but has no
 * arguments to hash. Use it for an estimate or a list of names, which may change while the finding stays the same.
 */
export function unhashed(argument: Message): Message {
  return localized((language) => render(argument, language));
}

/** Returns the arguments as `name=value` pairs, sorted by name. A nested message contributes only its own arguments. */
function serializeArguments(args: MessageArguments): string {
  return Object.keys(args)
    .sort()
    .map((name) => {
      const value = args[name];
      if (typeof value !== 'object') return `${name}=${JSON.stringify(value)}`;
      // A message with a `text` field is a formatted number. Its English text is hashed, and not its arguments,
      // because the fingerprints that users have stored in baseline files were computed that way.
      return `${name}=${'text' in value ? JSON.stringify(value.text) : `(${serializeArguments(value.args)})`}`;
    })
    .join();
}

/** Returns the 64-bit FNV-1a hash of a text's UTF-16 code units. See http://www.isthe.com/chongo/tech/comp/fnv/. */
export function fnv1a(text: string): string {
  let hash = 0xcbf29ce484222325n;
  for (let index = 0; index < text.length; index++) {
    hash = BigInt.asUintN(64, (hash ^ BigInt(text.charCodeAt(index))) * 0x100000001b3n);
  }
  return hash.toString(16).padStart(16, '0');
}
