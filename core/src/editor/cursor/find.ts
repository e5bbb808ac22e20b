import { lineEnd } from '../../base/text/yaml/lexical';
import { chainTo, siblingKeys } from './chain';
import type { FoundCursor } from './cursor';
import { YamlScanner } from './scan';

/** The maximum number of lines after the cursor that are read to find the other keys of its map. */
const maxLinesAfterCursor = 400;

/** Describes where an offset is in the structure of a YAML text. Returns undefined inside a comment. */
export function cursorAt(text: string, offset: number): FoundCursor | undefined {
  const lineStart = offset === 0 ? 0 : text.lastIndexOf('\n', offset - 1) + 1;
  // For speed, the full scan begins shortly before the cursor, at the offset `from`. Of the earlier lines, only those
  // with a parent key of the cursor are read.
  const { outer: enclosingLineStarts, from, itemEnd } = chainTo(text, lineStart, offset);
  const scan = new YamlScanner(text);
  for (const start of enclosingLineStarts) scan.readLine(start, lineEnd(text, start));
  let start = from;
  while (start < lineStart) {
    const end = lineEnd(text, start);
    scan.readLine(start, end);
    start = end + 1;
  }
  const cursor = scan.readToCursor(lineStart, offset);
  if (cursor === undefined) return undefined;
  let nextLineStart = lineEnd(text, offset) + 1;
  // If the cursor is on a key in block-style YAML, skip the deeper indented lines below: they hold the key's value, not
  // its siblings.
  if (cursor.side === 'key' && cursor.hasColon && !cursor.isFlow && !cursor.isToml) {
    const column = cursor.from - cursor.quote.length - lineStart;
    while (nextLineStart < text.length && /^ *$/.test(text.slice(nextLineStart, nextLineStart + column + 1)))
      nextLineStart = lineEnd(text, nextLineStart) + 1;
  }
  scan.readAfterCursor(nextLineStart, maxLinesAfterCursor);
  // The sections are at the root, or below `topology` in TiUP's `meta.yaml`.
  const isAtSectionLevel =
    cursor.path.length === 0 || (cursor.path.length === 1 && cursor.path[0] === 'topology');
  const item = itemEnd === undefined ? undefined : { from, to: itemEnd };
  if (isAtSectionLevel && !cursor.isFlow && !cursor.isToml) {
    // Only one section was scanned, so find the other top-level keys by their column.
    return { ...cursor, siblingKeys: siblingKeys(text, lineStart, offset, cursor.column), item };
  }
  return { ...cursor, item };
}
