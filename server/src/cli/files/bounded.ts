/** This module reads input up to a size limit, because a pipe or a device has no size and may never end. */

import { createReadStream } from 'node:fs';
import { readFile, stat } from 'node:fs/promises';
import { type Message, message, tr } from '#core/base';

const endless = tr(
  '{path} has more than the {limit} MiB that an input may have. For a schema, use `mysqldump --no-data`.',
);

/** Returns all bytes of a stream. If there are more than `bytesMost`, closes the stream and returns undefined. */
export async function readStream(
  stream: AsyncIterable<Uint8Array>,
  bytesMost: number,
): Promise<Buffer | undefined> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of stream) {
    bytes += chunk.length;
    if (bytes > bytesMost) return undefined;
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

/** Reads a file, a pipe or a device. Returns undefined if it has more than `bytesMost` bytes. Throws on I/O errors. */
export async function readAtMost(absolute: string, bytesMost: number): Promise<Buffer | undefined> {
  const info = await stat(absolute);
  if (!info.isFile()) return readStream(createReadStream(absolute), bytesMost);
  return info.size > bytesMost ? undefined : readFile(absolute);
}

/** Returns the message for an input of unknown size that exceeds the limit. */
export function beyondLimit(path: string, bytesMost: number): Message {
  return message(endless, { path, limit: bytesMost / 2 ** 20 });
}
