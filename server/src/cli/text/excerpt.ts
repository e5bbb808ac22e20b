import { commentStart, coveredText, isBinary, remembered, sanitizeLine, type TextRange } from '#core/base';
import { padStart, width } from '#core/model';

/** A line of a file with an underline, as printed below a finding. */
export interface LineExcerpt {
  /** The source line with its number, such as `  39 | host: a`. */
  readonly source: string;
  /** The blank prefix that is printed before the underline. */
  readonly margin: string;
  /** The carets (`^`) that mark the finding's range. */
  readonly underline: string;
}

/** The maximum number of columns shown of a source line. A longer line is clipped around the range. */
const maxShownColumns = 160;

/** Returns the lines of a file for `excerpt`, with its secrets masked. */
export function sourceLines(path: string, text: string): string[] {
  return coveredText(path, text).split(/\r\n|\n|\r/);
}

/**
 * Returns a source line with carets below the range. For a range over several lines, returns the first line. A comment
 * may hold a password in any words, so it is left out unless the range begins in it.
 */
export function excerpt(path: string, lines: readonly string[], range: TextRange): LineExcerpt | undefined {
  const sanitized = sanitizedLine(path, lines, range.start.line);
  if (sanitized === undefined || isBinaryFile(lines)) return undefined;
  const { text, comment } = sanitized;
  const line =
    comment !== undefined && comment > range.start.character ? text.slice(0, comment).trimEnd() : text;
  const from = Math.min(range.start.character, line.length);
  const to = range.end.line === range.start.line ? Math.min(range.end.character, line.length) : line.length;
  const { visibleText, clippedLength } = clip(line, from);
  const textBeforeRange = visibleText.slice(0, from - clippedLength);
  const textInRange = visibleText.slice(from - clippedLength, to - clippedLength);
  const lineNumber = padStart(String(range.start.line + 1), 5);
  return {
    source: `${lineNumber} | ${visibleText}`,
    // Keep tabs, so that the carets line up with the text at any tab width.
    margin: `${' '.repeat(lineNumber.length)} | ${textBeforeRange.replace(/[^\t]/gu, (character) => ' '.repeat(width(character)))}`,
    underline: '^'.repeat(Math.max(1, width(textInRange))),
  };
}

/** A line that is safe to print, and the offset at which its comment begins. */
interface SanitizedLine {
  readonly text: string;
  readonly comment: number | undefined;
}

/** Returns a sanitised line. The result is cached, because one line can be a whole file with thousands of findings. */
function sanitizedLine(path: string, lines: readonly string[], index: number): SanitizedLine | undefined {
  const cache = lineCacheOf(lines);
  const line = lines[index];
  if (line === undefined) return undefined;
  const sanitized = cache.get(index) ?? { text: sanitizeLine(line), comment: commentStart(path, line) };
  cache.set(index, sanitized);
  return sanitized;
}

const isBinaryFile = remembered((lines: readonly string[]) => isBinary(lines.join('\n')));

/** Returns the cache of a file's sanitised lines, by line index. `remembered` keeps one result for each array of lines. */
const lineCacheOf = remembered((_: readonly string[]) => new Map<number, SanitizedLine>());

/**
 * Clips a long line so that it begins about 40 characters before `from`. `clippedLength` is the number of characters
 * that were removed at the start.
 */
function clip(line: string, from: number): { visibleText: string; clippedLength: number } {
  if (line.length <= maxShownColumns) return { visibleText: line, clippedLength: 0 };
  const clippedLength = Math.max(0, Math.min(from - 40, line.length - maxShownColumns));
  return { visibleText: line.slice(clippedLength, clippedLength + maxShownColumns), clippedLength };
}
