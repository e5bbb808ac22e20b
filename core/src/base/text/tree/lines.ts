import type { LongText } from './long-text';

/** A position as in the Language Server Protocol: zero-based, with characters in UTF-16 units. */
export interface Position {
  readonly line: number;
  readonly character: number;
}

export interface Range {
  readonly start: Position;
  readonly end: Position;
}

/**
 * Converts between offsets and positions in a text. `\r
 * `, `
 * ` and a lone `\r` each end a line.
 */
export class LineIndex {
  private found: readonly number[] | undefined;
  /** The line of the last lookup. The next lookup is usually on that line or shortly after it. */
  private last = 0;

  /** `whole` is the full text if `text` is only its beginning. */
  constructor(
    private readonly text: string,
    private readonly whole?: LongText,
  ) {}

  /** The offset of each line's start. It is computed lazily, because most files never need it. */
  private get starts(): readonly number[] {
    this.found ??= lineStarts(this.text);
    return this.found;
  }

  get count(): number {
    return this.starts.length;
  }

  /** Returns the position of an offset. An offset beyond the text is clamped to the end. */
  position(offset: number): Position {
    if (this.whole !== undefined && offset > this.text.length) return positionIn(this.whole, offset);
    const at = Math.max(0, Math.min(offset, this.text.length));
    const line = this.lineOf(at);
    this.last = line;
    return { line, character: at - (this.starts[line] ?? 0) };
  }

  private lineOf(at: number): number {
    const { starts } = this;
    const isBehindLast = (starts[this.last] ?? 0) <= at;
    let low = isBehindLast ? this.last : 0;
    let high = isBehindLast ? Math.min(this.last + nearLines, starts.length - 1) : this.last;
    if (isBehindLast && (starts[high] ?? 0) <= at) [low, high] = [high, starts.length - 1];
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if ((starts[middle] ?? 0) <= at) low = middle;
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

  range(from: number, to: number): Range {
    return { start: this.position(from), end: this.position(to) };
  }
}

/** Returns the position of an offset by scanning a long text from its start. Few such positions are needed. */
function positionIn(text: LongText, offset: number): Position {
  const pieces = text.from(0);
  let [line, lineStart, before] = [0, 0, 0];
  while (before < offset) {
    const { value } = pieces.next();
    if (value === undefined) break;
    for (let at = value.indexOf('\n'); at >= 0 && before + at < offset; at = value.indexOf('\n', at + 1)) {
      line++;
      lineStart = before + at + 1;
    }
    before += value.length;
  }
  return { line, character: Math.min(offset, before) - lineStart };
}

/** How many lines after the last lookup are searched before the rest of the text. */
const nearLines = 4;

function lineStarts(text: string): readonly number[] {
  const starts = [0];
  // A lone `\r` is rare, so the text is copied only if it contains `\r`.
  const lines = text.includes('\r') ? text.replace(/\r(?!\n)/g, '\n') : text;
  for (let at = lines.indexOf('\n'); at >= 0; at = lines.indexOf('\n', at + 1)) starts.push(at + 1);
  return starts;
}
