import { type Arguments, localized, type Message, render } from '../messages/message';
import type { Finding } from './finding';

/**
 * Returns 16 hexadecimal digits that identify a finding among the findings of the same code and file. The hash covers
 * the message's arguments, but not the line, the wording or the language. Two occurrences of the same fault have the
 * same fingerprint.
 */
export function fingerprint({ message, upstreamPath = '' }: Finding): string {
  return fnv1a(`${upstreamPath}\n${named(message.args)}`);
}

/**
 * Wraps an argument so that fingerprints ignore it. Use it for an estimate or a list of names, which may change while
 * the finding stays the same.
 */
export function unhashed(argument: Message): Message {
  return localized((language) => render(argument, language));
}

function named(args: Arguments): string {
  return Object.keys(args)
    .sort()
    .map((hole) => {
      const value = args[hole];
      if (typeof value !== 'object') return `${hole}=${JSON.stringify(value)}`;
      // A printed number counts as its English text, which is what the stored baselines have hashed.
      return `${hole}=${'text' in value ? JSON.stringify(value.text) : `(${named(value.args)})`}`;
    })
    .join();
}

/** Returns the 64-bit FNV-1a hash of a text's UTF-16 code units. See http://www.isthe.com/chongo/tech/comp/fnv/. */
export function fnv1a(text: string): string {
  let hash = 0xcbf29ce484222325n;
  for (let at = 0; at < text.length; at++) {
    hash = BigInt.asUintN(64, (hash ^ BigInt(text.charCodeAt(at))) * 0x100000001b3n);
  }
  return hash.toString(16).padStart(16, '0');
}
