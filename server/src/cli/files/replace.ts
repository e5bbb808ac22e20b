import { readFile, stat } from 'node:fs/promises';
import { getBOMEncoding } from '@exodus/bytes/encoding-browser.js';
import { type Message, message } from '#core/base';
import { decode } from '../../files/decode';
import { errorCodeOrMessage } from '../../files/read-text';
import { cliMessages } from '../messages';
import { writeFileAtomically } from './put';

/** A file and its new text. `path` is the name shown in messages. */
export interface Replacement {
  readonly path: string;
  readonly absolute: string;
  /** The text that the file had when it was read. */
  readonly oldText: string;
  readonly newText: string;
}

/**
 * Writes the new text in the file's original encoding, unless the file has changed since it was read. On failure,
 * leaves the file unchanged and returns an error message.
 */
export async function replaceFile(replacement: Replacement): Promise<Message | undefined> {
  const { path, absolute, oldText, newText } = replacement;
  try {
    const originalBytes = (await stat(absolute)).isFile() ? await readFile(absolute) : undefined;
    // A pipe can be neither read twice nor replaced.
    if (originalBytes === undefined) return message(cliMessages.notReplaceable, { path });
    if (decode(originalBytes) !== oldText) return message(cliMessages.changedMeanwhile, { path });
    const bytes = encodeLike(newText, originalBytes);
    if (bytes === undefined) return message(cliMessages.notUtf8, { path });
    await writeFileAtomically(absolute, bytes);
    return undefined;
  } catch (error) {
    return message(cliMessages.cannotWrite, { path, reason: errorCodeOrMessage(error) });
  }
}

/**
 * Encodes text in the encoding of `originalBytes`, and keeps its byte order mark. Returns undefined if decoding and
 * encoding again would change `originalBytes`, because writing would then lose bytes.
 */
function encodeLike(text: string, originalBytes: Uint8Array): Uint8Array | undefined {
  const encode = encoderOf(originalBytes);
  const survivesRoundTrip = Buffer.compare(encode(decode(originalBytes)), originalBytes) === 0;
  return survivesRoundTrip ? encode(text) : undefined;
}

/** Returns the encoder that a file's byte order mark calls for: UTF-16 LE, UTF-16 BE, or else UTF-8. */
function encoderOf(bytes: Uint8Array): (text: string) => Buffer {
  const encoding = getBOMEncoding(bytes);
  if (encoding === 'utf-16le') return (text) => Buffer.from(`\ufeff${text}`, 'utf16le');
  if (encoding === 'utf-16be') return (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16();
  return (text) => Buffer.from(encoding === null ? text : `\ufeff${text}`);
}
