/** This module reads input up to a size limit, because a pipe or a device has no size and may never end. */

import { createReadStream } from 'node:fs';
import { readFile, stat } from 'node:fs/promises';
import { type Message, message, tr } from '#core/base';

const tooLongMessage = tr(
  '{path} has more than the {limit} MiB that an input may have. Save the output of `pd-ctl region` in a folder for --state. For a schema, use `mysqldump --no-data`.',
);

/** Returns all bytes of a stream. If there are more than `maxBytes`, closes the stream and returns undefined. */
export async function readStream(
  stream: AsyncIterable<Uint8Array>,
  maxBytes: number,
): Promise<Buffer | undefined> {
  const chunks: Uint8Array[] = [];
  let byteCount = 0;
  for await (const chunk of stream) {
    byteCount += chunk.length;
    if (byteCount > maxBytes) return undefined;
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

/** Reads a file, a pipe or a device. Returns undefined if it has more than `maxBytes` bytes. Throws on I/O errors. */
export async function readAtMost(absolutePath: string, maxBytes: number): Promise<Buffer | undefined> {
  const stats = await stat(absolutePath);
  if (!stats.isFile()) return readStream(createReadStream(absolutePath), maxBytes);
  return stats.size > maxBytes ? undefined : readFile(absolutePath);
}

/** Returns the message for an input of unknown size that exceeds the limit. */
export function inputTooLongMessage(path: string, maxBytes: number): Message {
  return message(tooLongMessage, { path, limit: maxBytes / 2 ** 20 });
}
