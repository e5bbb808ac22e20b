import { coveredText, isBinary, type Range, remembered, sanitizeLine } from '#core/base';
import { padStart, width } from '#core/model';

export interface Excerpt {
  /** The source line with its number, such as `  39 | host: a`. */
  readonly source: string;
  /** The blank prefix that is printed before the underline. */
  readonly margin: string;
  readonly underline: string;
}

/** The maximum number of columns shown of a source line. A longer line is clipped around the range. */
const widest = 160;

/** Returns the lines of a file for `excerpt`, with its secrets masked. */
export function sourceLines(path: string, text: string): string[] {
  return coveredText(path, text).split(/\r\n|\n|\r/);
}

/** Returns a source line with carets below the range. For a range over several lines, returns the first line. */
export function excerpt(lines: readonly string[], range: Range): Excerpt | undefined {
  const whole = shownLine(lines, range.start.line);
  if (whole === undefined || areBinary(lines)) return undefined;
  const from = Math.min(range.start.character, whole.length);
  const to = range.end.line === range.start.line ? Math.min(range.end.character, whole.length) : whole.length;
  const { shown, cut } = clip(whole, from);
  const before = shown.slice(0, from - cut);
  const marked = shown.slice(from - cut, to - cut);
  const number = padStart(String(range.start.line + 1), 5);
  return {
    source: `${number} | ${shown}`,
    // Keep tabs, so that the carets line up with the text at any tab width.
    margin: `${' '.repeat(number.length)} | ${before.replace(/[^\t]/gu, (at) => ' '.repeat(width(at)))}`,
    underline: '^'.repeat(Math.max(1, width(marked))),
  };
}

/** Returns a sanitised line. The result is cached, because one line can be a whole file with thousands of findings. */
function shownLine(lines: readonly string[], at: number): string | undefined {
  const made = shownLines(lines);
  const line = lines[at];
  if (line === undefined) return undefined;
  const shown = made.get(at) ?? sanitizeLine(line);
  made.set(at, shown);
  return shown;
}

const areBinary = remembered((lines: readonly string[]) => isBinary(lines.join('\n')));

const shownLines = remembered((_: readonly string[]) => new Map<number, string>());

function clip(line: string, from: number): { shown: string; cut: number } {
  if (line.length <= widest) return { shown: line, cut: 0 };
  const cut = Math.max(0, Math.min(from - 40, line.length - widest));
  return { shown: line.slice(cut, cut + widest), cut };
}
