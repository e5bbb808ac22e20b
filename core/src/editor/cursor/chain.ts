/** The parent lines of the cursor's line. They are found by scanning upwards, which stays fast in long files. */
import { indentOf, lineEnd } from '../../base/text/yaml/lexical';

export interface Chain {
  /** The start offsets of the parent lines before `from`. Only these lines are read from that part of the file. */
  readonly outer: readonly number[];
  /** The offset from which every line is read: the start of the outermost list item, or else of the section. */
  readonly from: number;
  /** The end offset of that list item. Undefined if the cursor is not in a list. */
  readonly itemEnd: number | undefined;
}

interface Line {
  readonly start: number;
  readonly indent: number;
  readonly isItem: boolean;
}

/** Returns the lines to read for a cursor at `offset`, in the line that starts at `lineStart`. */
export function chainTo(text: string, lineStart: number, offset: number): Chain {
  const lines: Line[] = [];
  let below = lineAt(text, lineStart, offset);
  lines.push(below);
  for (let start = lineStart; start > 0 && !isTop(below); ) {
    start = start < 2 ? 0 : text.lastIndexOf('\n', start - 2) + 1;
    if (isDeeper(text, start, below.indent)) continue;
    const end = lineEnd(text, start);
    if (isEmpty(text, start, end)) continue;
    if (text.startsWith('---', start)) break;
    const line = lineAt(text, start, end);
    const isAbove =
      line.indent < below.indent || (below.isItem && !line.isItem && line.indent === below.indent);
    if (!isAbove) continue;
    lines.unshift(line);
    below = line;
  }
  const item = lines.findIndex(({ isItem }) => isItem);
  // In a `meta.yaml`, `topology` holds the whole cluster, so read only the section inside it.
  const whole =
    item >= 0 ? item : Math.min(lines.length - 1, text.startsWith('topology:', lines[0]?.start) ? 1 : 0);
  return {
    outer: lines.slice(0, whole).map(({ start }) => start),
    from: lines[whole]?.start ?? lineStart,
    itemEnd: item < 0 ? undefined : endOfItem(text, lineEnd(text, offset) + 1, lines[item]?.indent ?? 0),
  };
}

/** Returns the start of the first line after a list item that has the given indentation. */
function endOfItem(text: string, from: number, indent: number): number {
  for (let start = from; start < text.length; ) {
    const end = lineEnd(text, start);
    if (!isEmpty(text, start, end) && indentOf(text, start, end) <= indent) return start;
    start = end + 1;
  }
  return text.length;
}

function isTop({ indent, isItem }: Line): boolean {
  return indent === 0 && !isItem;
}

/** Returns true if a line starts with more than `indent` spaces. This quick test skips most lines. */
function isDeeper(text: string, start: number, indent: number): boolean {
  let at = start;
  while (at <= start + indent && text.charCodeAt(at) === 32) at++;
  return at > start + indent;
}

/** Describes the line from `start` to `end`. On a blank line, the spaces before the cursor count as indentation. */
function lineAt(text: string, start: number, end: number): Line {
  const indent = indentOf(text, start, end);
  const at = start + indent;
  const isItem = at < end && text[at] === '-' && /^(?:\s|$)/.test(text.slice(at + 1, at + 2));
  return { start, indent, isItem };
}

function isEmpty(text: string, start: number, end: number): boolean {
  const at = start + indentOf(text, start, end);
  return at >= end || text[at] === '#' || text[at] === '\r';
}

/** Returns the keys at `column` above and below the cursor's line, up to the nearest lines that are indented less. */
export function siblingKeys(text: string, lineStart: number, offset: number, column: number): string[] {
  const keys: string[] = [];
  /** Records the key of a line. Returns false if the line is outside the map. */
  const take = (start: number): boolean => {
    const end = lineEnd(text, start);
    if (isEmpty(text, start, end)) return true;
    const indent = indentOf(text, start, end);
    if (indent < column || text.startsWith('---', start)) return false;
    const key =
      indent === column
        ? /^["']?([A-Za-z_][\w./-]*)["']?:(?=\s|$)/.exec(text.slice(start + indent, end))
        : null;
    if (key?.[1] !== undefined) keys.push(key[1]);
    return true;
  };
  for (let start = lineStart; start > 0; ) {
    start = start < 2 ? 0 : text.lastIndexOf('\n', start - 2) + 1;
    if (!take(start)) break;
  }
  for (let start = lineEnd(text, offset) + 1; start < text.length && take(start); ) {
    start = lineEnd(text, start) + 1;
  }
  return keys;
}
