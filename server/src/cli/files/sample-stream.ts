/** Reads an input of `import` as a stream. It keeps only the first rows of each table, so the input may have any size. */

import { pipeline, Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { getBOMEncoding } from '@exodus/bytes/encoding-browser.js';
import {
  delimitedFile,
  excerptLimits,
  InsertSplitter,
  isDelimitedRows,
  looksLikeHistory,
  maxHistoryBytes,
  type SplitFile,
} from '#core/input';
import { decode } from '../../files/decode';

type Chunks = AsyncIterable<Uint8Array>;

/** The size limit of an input without its rows. A schema of 100,000 tables is smaller. */
const maxTextBytes = 256 * 2 ** 20;
/** The same limit for a gzip, whose size says nothing about the memory that it takes. */
const maxUnpackedTextBytes = 64 * 2 ** 20;
/** A dump is read up to this multiple of its size on disk. Real rows compress less. */
const maxExpansion = 30;
const headBytes = 65_536;

const latin1Of = (bytes: Uint8Array) =>
  Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('latin1');
const bytesOf = (latin1: string) => Buffer.from(latin1, 'latin1');

/**
 * Returns the file, or the limit in bytes that its text exceeds. `fileBytes` is 0 for a pipe. `maxRowBytes` is this
 * file's part of the memory for rows. Throws on I/O errors and on a damaged gzip.
 */
export async function sampleStream(
  path: string,
  source: Chunks,
  fileBytes: number,
  maxRowBytes: number,
): Promise<SplitFile | number> {
  let { head, chunks } = await peek(source);
  const isGzip = head[0] === 0x1f && head[1] === 0x8b;
  // An error of the pipeline also ends the iteration of its last stream, so the callback has nothing to do.
  if (isGzip)
    ({ head, chunks } = await peek(
      pipeline(Readable.from(chunks), createGunzip({ chunkSize: headBytes }), () => {}),
    ));
  const maxBytes = isGzip ? maxUnpackedTextBytes : maxTextBytes;
  const texts = byteStrings(chunks, getBOMEncoding(head));
  const headText = decode(head.subarray(0, headBytes));
  if (isDelimitedRows(path, headText)) {
    const maxLength = Math.min(excerptLimits.table, maxRowBytes);
    // Dumpling's files are rows, and an export may have hundreds of them.
    const mayBeHistory = !/\.\d{9,}\.csv/.test(path) && looksLikeHistory(headText);
    let start = '';
    for await (const text of texts) {
      start += text;
      if (start.length > (mayBeHistory ? maxHistoryBytes : maxLength)) break;
    }
    const rows = delimitedFile(path, start, maxLength);
    // A cut text stays undecoded, so that the reader sees that it is too long.
    return mayBeHistory
      ? { ...rows, history: start.length > maxHistoryBytes ? start : decode(bytesOf(start)) }
      : rows;
  }
  const splitter = new InsertSplitter(path, maxRowBytes);
  let readBytes = 0;
  for await (const text of texts) {
    splitter.push(text);
    readBytes += text.length;
    if (splitter.text.length > maxBytes) return maxBytes;
    // Only a dump with a schema is worth reading to its end, since each CREATE TABLE follows the rows of the table before.
    const maxSkippedBytes = Math.max(maxTextBytes, splitter.hasSchema ? maxExpansion * fileBytes : 0);
    if (readBytes - splitter.text.length > maxSkippedBytes) return decoded(splitter.end());
  }
  return decoded(splitter.end(''));
}

/** Returns the first bytes of a stream, and the whole stream. */
async function peek(source: Chunks): Promise<{ head: Buffer; chunks: Chunks }> {
  const iterator = source[Symbol.asyncIterator]();
  let head = Buffer.alloc(0);
  while (head.length < headBytes) {
    const next = await iterator.next();
    if (next.done) break;
    head = Buffer.concat([head, next.value]);
  }
  async function* chunks() {
    try {
      yield head;
      yield* { [Symbol.asyncIterator]: () => iterator };
    } finally {
      await iterator.return?.();
    }
  }
  return { head, chunks: chunks() };
}

/** Yields one character for each byte, because a dump may have binary values. UTF-16 becomes UTF-8 first. */
async function* byteStrings(chunks: Chunks, encoding: string | null): AsyncGenerator<string> {
  const decoder = encoding?.startsWith('utf-16') && new TextDecoder(encoding);
  let isFirst = true;
  for await (const chunk of chunks) {
    const text = latin1Of(decoder ? Buffer.from(decoder.decode(chunk, { stream: true })) : chunk);
    yield isFirst ? text.replace(/^\xef\xbb\xbf/, '') : text;
    isFirst = false;
  }
}

/** Decodes the text of a file. Its rows stay bytes. */
const decoded = (file: SplitFile): SplitFile => ({ ...file, text: decode(bytesOf(file.text)) });
