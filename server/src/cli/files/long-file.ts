import { closeSync, openSync, readSync } from 'node:fs';
import type { LongText } from '#core/base';

/** The sizes of the first chunk of a read and of the largest chunk. */
const firstChunkBytes = 8 * 1024;
const maxChunkBytes = 512 * 1024;

const byteOrderMark = Buffer.from('\ufeff');

/** A known position in the file, as an offset in its bytes and as an offset in the decoded text. */
interface Checkpoint {
  readonly byteOffset: number;
  readonly textOffset: number;
}

/**
 * A UTF-8 file that is too long for one string, and is therefore read in chunks. Its text excludes the byte order
 * mark. The chunks start small and grow, because most reads from the middle need only a few hundred bytes. During a
 * long read, `onRead` receives the current byte offset.
 */
export class LongFile implements LongText {
  /** The positions reached so far, in order. */
  private readonly checkpoints: Checkpoint[];

  constructor(
    private readonly path: string,
    private readonly onRead: (bytes: number) => void,
  ) {
    const start = Buffer.alloc(byteOrderMark.length);
    this.read(start, 0);
    this.checkpoints = [{ byteOffset: start.equals(byteOrderMark) ? start.length : 0, textOffset: 0 }];
  }

  /** Yields the text from a text offset to the end of the file. */
  *from(offset: number): Generator<string, undefined> {
    let { byteOffset, textOffset } = this.checkpointBefore(offset);
    const buffer = Buffer.allocUnsafe(maxChunkBytes);
    for (let chunkBytes = firstChunkBytes; ; chunkBytes = Math.min(chunkBytes * 4, maxChunkBytes)) {
      const bytesRead = this.read(buffer.subarray(0, chunkBytes), byteOffset);
      const length = lengthOfWholeCharacters(buffer.subarray(0, bytesRead));
      if (length === 0) return undefined;
      const chunk = buffer.toString('utf8', 0, length);
      byteOffset += length;
      if (chunkBytes === maxChunkBytes) this.onRead(byteOffset);
      // The checkpoint may lie before `offset`, so drop the text between them.
      const skipped = Math.max(0, offset - textOffset);
      textOffset += chunk.length;
      if (byteOffset > (this.checkpoints.at(-1)?.byteOffset ?? 0))
        this.checkpoints.push({ byteOffset, textOffset });
      if (skipped < chunk.length) yield skipped === 0 ? chunk : chunk.slice(skipped);
    }
  }

  /** Returns the nearest known position at or before a text offset. */
  private checkpointBefore(offset: number): Checkpoint {
    const { checkpoints } = this;
    let [low, high] = [0, checkpoints.length - 1];
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if ((checkpoints[middle]?.textOffset ?? 0) <= offset) low = middle;
      else high = middle - 1;
    }
    const checkpoint = checkpoints[low] ?? { byteOffset: 0, textOffset: 0 };
    const next = checkpoints[low + 1];
    const isAscii =
      next !== undefined &&
      next.byteOffset - checkpoint.byteOffset === next.textOffset - checkpoint.textOffset;
    // In ASCII text each character is one byte, so the byte offset of `offset` itself can be computed.
    return isAscii
      ? { byteOffset: checkpoint.byteOffset + offset - checkpoint.textOffset, textOffset: offset }
      : checkpoint;
  }

  private read(buffer: Uint8Array, byteOffset: number): number {
    const file = openSync(this.path, 'r');
    try {
      return readSync(file, buffer, 0, buffer.length, byteOffset);
    } finally {
      closeSync(file);
    }
  }
}

/** Returns the length of `bytes` without an incomplete character at the end, or the full length for invalid UTF-8. */
function lengthOfWholeCharacters(bytes: Uint8Array): number {
  for (let bytesFromEnd = 1; bytesFromEnd <= Math.min(4, bytes.length); bytesFromEnd++) {
    const byte = bytes[bytes.length - bytesFromEnd] ?? 0;
    const isContinuation = byte >= 0x80 && byte < 0xc0;
    if (isContinuation) continue;
    // The first byte of a character tells how many bytes the character has.
    const characterBytes = byte >= 0xf0 ? 4 : byte >= 0xe0 ? 3 : byte >= 0xc0 ? 2 : 1;
    return characterBytes > bytesFromEnd && bytes.length > bytesFromEnd
      ? bytes.length - bytesFromEnd
      : bytes.length;
  }
  return bytes.length;
}
