import { readFile, stat } from 'node:fs/promises';
import { type Message, message } from '#core/base';
import { decode } from '../../files/decode';
import { reasonOf } from '../../files/read-text';
import { words } from '../messages';
import { putFile } from './put';

/** A file and its new text. `path` is the name shown in messages. */
export interface Replacement {
  readonly path: string;
  readonly absolute: string;
  readonly oldText: string;
  readonly newText: string;
}

/**
 * Writes the new text in the file's original encoding, unless the file has changed since it was read. Returns an
 * error message and leaves the file unchanged on failure.
 */
export async function replaceFile(replacement: Replacement): Promise<Message | undefined> {
  const { path, absolute, oldText, newText } = replacement;
  try {
    const original = (await stat(absolute)).isFile() ? await readFile(absolute) : undefined;
    // A pipe can be neither read twice nor replaced.
    if (original === undefined) return message(words.notReplaceable, { path });
    if (decode(original) !== oldText) return message(words.changedMeanwhile, { path });
    const bytes = encodeLike(newText, original);
    if (bytes === undefined) return message(words.notText, { path });
    await putFile(absolute, bytes);
    return undefined;
  } catch (error) {
    return message(words.cannotWrite, { path, reason: reasonOf(error) });
  }
}

/**
 * Encodes text in the encoding of `original`, and keeps its byte order mark. Returns undefined if `original` does not
 * survive decoding and encoding, because writing would then lose bytes.
 */
function encodeLike(text: string, original: Uint8Array): Uint8Array | undefined {
  const encode = encoderOf(original);
  const same = Buffer.compare(encode(decode(original)), original) === 0;
  return same ? encode(text) : undefined;
}

function encoderOf([first, second, third]: Uint8Array): (text: string) => Buffer {
  if (first === 0xff && second === 0xfe) return (text) => Buffer.from(`\ufeff${text}`, 'utf16le');
  if (first === 0xfe && second === 0xff) return (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16();
  const mark = first === 0xef && second === 0xbb && third === 0xbf ? '\ufeff' : '';
  return (text) => Buffer.from(mark + text, 'utf8');
}
