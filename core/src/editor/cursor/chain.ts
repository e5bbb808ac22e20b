/**
 * Selects the lines that must be read to describe a cursor in YAML, by indentation alone. For speed in long files, only
 * the list item or section around the cursor is read in full. Above it, only the *ancestors* are read: the lines whose
 * keys enclose the cursor.
 */

import { indentOf, lineEnd } from '../../base/text/yaml/lexical';

/** The lines to read for one cursor. */
export interface Chain {
  /** The start offsets of the ancestor lines above the fully read part. */
  readonly outer: readonly number[];
  /** The start of the fully read part. That part is the outermost enclosing list item, or else the top-level section. */
  readonly from: number;
  /** The end offset of that list item. Undefined if the cursor is not in a list. */
  readonly itemEnd: number | undefined;
}

const spaceCode = 32;

interface Line {
  readonly start: number;
  readonly indent: number;
  readonly isItem: boolean;
}

/** Returns the lines to read for a cursor at `offset`, in the line that starts at `lineStart`. */
export function chainTo(text: string, lineStart: number, offset: number): Chain {
  const ancestry: Line[] = [];
  let child = lineAt(text, lineStart, offset);
  ancestry.push(child);
  for (let start = lineStart; start > 0 && !isTopLevelKey(child); ) {
    // Move to the start of the previous line.
    start = start < 2 ? 0 : text.lastIndexOf('\n', start - 2) + 1;
    if (isDeeper(text, start, child.indent)) continue;
    const end = lineEnd(text, start);
    if (isBlankOrComment(text, start, end)) continue;
    if (text.startsWith('---', start)) break;
    const line = lineAt(text, start, end);
    // The dash of a list item may have the same indentation as the key of its list.
    const isParent =
      line.indent < child.indent || (child.isItem && !line.isItem && line.indent === child.indent);
    if (!isParent) continue;
    ancestry.unshift(line);
    child = line;
  }
  const outermostItemIndex = ancestry.findIndex(({ isItem }) => isItem);
  // Reading in full starts at the outermost list item, or else at the section. In TiUP's `meta.yaml`, `topology`
  // holds the whole cluster, so the section is one level deeper.
  const fullReadIndex =
    outermostItemIndex >= 0
      ? outermostItemIndex
      : Math.min(ancestry.length - 1, text.startsWith('topology:', ancestry[0]?.start) ? 1 : 0);
  return {
    outer: ancestry.slice(0, fullReadIndex).map(({ start }) => start),
    from: ancestry[fullReadIndex]?.start ?? lineStart,
    itemEnd:
      outermostItemIndex < 0
        ? undefined
        : endOfItem(text, lineEnd(text, offset) + 1, ancestry[outermostItemIndex]?.indent ?? 0),
  };
}

/** Returns the start of the first line after a list item that has the given indentation. */
function endOfItem(text: string, from: number, indent: number): number {
  for (let start = from; start < text.length; ) {
    const end = lineEnd(text, start);
    if (!isBlankOrComment(text, start, end) && indentOf(text, start, end) <= indent) return start;
    start = end + 1;
  }
  return text.length;
}

function isTopLevelKey({ indent, isItem }: Line): boolean {
  return indent === 0 && !isItem;
}

/** Returns true if a line starts with more than `indent` spaces. This quick test skips most lines. */
function isDeeper(text: string, start: number, indent: number): boolean {
  let position = start;
  while (position <= start + indent && text.charCodeAt(position) === spaceCode) position++;
  return position > start + indent;
}

/** Describes the line from `start` to `end`. On a blank line, the spaces before the cursor count as indentation. */
function lineAt(text: string, start: number, end: number): Line {
  const indent = indentOf(text, start, end);
  const position = start + indent;
  const isItem =
    position < end && text[position] === '-' && /^(?:\s|$)/.test(text.slice(position + 1, position + 2));
  return { start, indent, isItem };
}

function isBlankOrComment(text: string, start: number, end: number): boolean {
  const position = start + indentOf(text, start, end);
  return position >= end || text[position] === '#' || text[position] === '\r';
}

/** Returns the keys at `column` above and below the cursor's line, up to the nearest lines that are indented less. */
export function siblingKeys(text: string, lineStart: number, offset: number, column: number): string[] {
  const keys: string[] = [];
  /** Records the key of a line. Returns false if the line is outside the map. */
  const recordKeyOfLine = (start: number): boolean => {
    const end = lineEnd(text, start);
    if (isBlankOrComment(text, start, end)) return true;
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
    if (!recordKeyOfLine(start)) break;
  }
  for (let start = lineEnd(text, offset) + 1; start < text.length && recordKeyOfLine(start); ) {
    start = lineEnd(text, start) + 1;
  }
  return keys;
}
