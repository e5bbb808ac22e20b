import type { LongText } from './long-text';

/** A position as in the Language Server Protocol: zero-based, with characters in UTF-16 units. */
export interface Position {
  readonly line: number;
  readonly character: number;
}

export interface TextRange {
  readonly start: Position;
  readonly end: Position;
}

/** Converts between offsets and positions in a text. CRLF, LF and a lone CR each end a line. */
export class LineIndex {
  private startsCache: readonly number[] | undefined;
  /** The line of the last lookup. The next lookup is usually on that line or shortly after it. */
  private lastLine = 0;

  /** `text` may be only the beginning of a very long file. `fullText` then gives access to all of it. */
  constructor(
    private readonly text: string,
    private readonly fullText?: LongText,
  ) {}

  /** The offset of each line's start. It is computed lazily, because most files never need it. */
  private get starts(): readonly number[] {
    this.startsCache ??= lineStarts(this.text);
    return this.startsCache;
  }

  get count(): number {
    return this.starts.length;
  }

  /** Returns the position of an offset. An offset beyond the text is clamped to the end. */
  position(offset: number): Position {
    if (this.fullText !== undefined && offset > this.text.length) return positionIn(this.fullText, offset);
    const clampedOffset = Math.max(0, Math.min(offset, this.text.length));
    const line = this.lineOf(clampedOffset);
    this.lastLine = line;
    return { line, character: clampedOffset - (this.starts[line] ?? 0) };
  }

  private lineOf(offset: number): number {
    const { starts } = this;
    const isAtOrAfterLast = (starts[this.lastLine] ?? 0) <= offset;
    // Narrow the binary search: to the lines before the last lookup, to the few after it, or else to the rest.
    let low = isAtOrAfterLast ? this.lastLine : 0;
    let high = isAtOrAfterLast ? Math.min(this.lastLine + nearbyLineCount, starts.length - 1) : this.lastLine;
    if (isAtOrAfterLast && (starts[high] ?? 0) <= offset) [low, high] = [high, starts.length - 1];
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if ((starts[middle] ?? 0) <= offset) low = middle;
      else high = middle - 1;
    }
    return low;
  }

  /** Returns the offset of a position. Lines and characters beyond the text are clamped. */
  offset(position: Position): number {
    const start = this.starts[position.line];
    if (start === undefined) return this.text.length;
    const next = this.starts[position.line + 1] ?? this.text.length;
    return Math.min(start + position.character, next);
  }

  range(from: number, to: number): TextRange {
    return { start: this.position(from), end: this.position(to) };
  }
}

/** Returns the position of an offset by scanning a long text from its start. Few such positions are needed. */
function positionIn(text: LongText, offset: number): Position {
  const chunks = text.from(0);
  let [line, lineStart, chunkStart] = [0, 0, 0];
  while (chunkStart < offset) {
    const { value: chunk } = chunks.next();
    if (chunk === undefined) break;
    for (
      let index = chunk.indexOf('\n');
      index >= 0 && chunkStart + index < offset;
      index = chunk.indexOf('\n', index + 1)
    ) {
      line++;
      lineStart = chunkStart + index + 1;
    }
    chunkStart += chunk.length;
  }
  return { line, character: Math.min(offset, chunkStart) - lineStart };
}

/** How many lines after the last lookup are searched before the rest of the text. */
const nearbyLineCount = 4;

function lineStarts(text: string): readonly number[] {
  const starts = [0];
  // A lone CR ends a line too. Replacing it copies the text, so that is done only if the text has a CR at all.
  const normalizedText = text.includes('\r') ? text.replace(/\r(?!\n)/g, '\n') : text;
  for (let at = normalizedText.indexOf('\n'); at >= 0; at = normalizedText.indexOf('\n', at + 1))
    starts.push(at + 1);
  return starts;
}
