import { closeSync, openSync, readSync } from 'node:fs';
import type { LongText } from '#core/base';

const firstBytes = 8 * 1024;
const mostBytes = 512 * 1024;

const byteOrderMark = Buffer.from('\ufeff');

/** A known position in the file, as a byte offset (`byte`) and as an offset in the decoded text (`at`). */
interface Mark {
  readonly byte: number;
  readonly at: number;
}

/**
 * A UTF-8 file that is read in pieces and yields the same text as `decode`. The pieces start small and grow, because
 * most reads from the middle need only a few hundred bytes. During a long read, `onRead` receives the current byte
 * offset.
 */
export class LongFile implements LongText {
  /** The positions reached so far, in order. The text between two marks is ASCII if both offsets grow by the same amount. */
  private readonly marks: Mark[];

  constructor(
    private readonly path: string,
    private readonly onRead: (bytes: number) => void,
  ) {
    const start = Buffer.alloc(byteOrderMark.length);
    this.read(start, 0);
    this.marks = [{ byte: start.equals(byteOrderMark) ? start.length : 0, at: 0 }];
  }

  *from(offset: number): Generator<string, undefined> {
    const mark = this.before(offset);
    let { byte, at } = mark;
    const buffer = Buffer.allocUnsafe(mostBytes);
    for (let size = firstBytes; ; size = Math.min(size * 4, mostBytes)) {
      const length = wholeCharacters(buffer.subarray(0, this.read(buffer.subarray(0, size), byte)));
      if (length === 0) return undefined;
      const piece = buffer.toString('utf8', 0, length);
      byte += length;
      if (size === mostBytes) this.onRead(byte);
      const skipped = Math.max(0, offset - at);
      at += piece.length;
      if (byte > (this.marks.at(-1)?.byte ?? 0)) this.marks.push({ byte, at });
      if (skipped < piece.length) yield skipped === 0 ? piece : piece.slice(skipped);
    }
  }

  /** Returns the nearest position at or before a text offset whose byte offset is known. */
  private before(offset: number): Mark {
    const { marks } = this;
    let [low, high] = [0, marks.length - 1];
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if ((marks[middle]?.at ?? 0) <= offset) low = middle;
      else high = middle - 1;
    }
    const mark = marks[low] ?? { byte: 0, at: 0 };
    const next = marks[low + 1];
    const isAscii = next !== undefined && next.byte - mark.byte === next.at - mark.at;
    return isAscii ? { byte: mark.byte + offset - mark.at, at: offset } : mark;
  }

  private read(buffer: Uint8Array, from: number): number {
    const file = openSync(this.path, 'r');
    try {
      return readSync(file, buffer, 0, buffer.length, from);
    } finally {
      closeSync(file);
    }
  }
}

/** Returns the length of `bytes` without an incomplete character at the end, or the full length for invalid UTF-8. */
function wholeCharacters(bytes: Uint8Array): number {
  for (let back = 1; back <= Math.min(4, bytes.length); back++) {
    const byte = bytes[bytes.length - back] ?? 0;
    const isContinuation = byte >= 0x80 && byte < 0xc0;
    if (isContinuation) continue;
    const needed = byte >= 0xf0 ? 4 : byte >= 0xe0 ? 3 : byte >= 0xc0 ? 2 : 1;
    return needed > back && bytes.length > back ? bytes.length - back : bytes.length;
  }
  return bytes.length;
}
