import { lineEnd } from '../../base/text/yaml/lexical';
import { chainTo, siblingKeys } from './chain';
import type { FoundCursor } from './cursor';
import { Scan } from './scan';

/** The most lines after the cursor that are read to find the other keys of its map. */
const linesBehind = 400;

/** Returns the cursor at an offset of a text, or undefined inside a comment. */
export function cursorAt(text: string, offset: number): FoundCursor | undefined {
  const lineStart = offset === 0 ? 0 : text.lastIndexOf('\n', offset - 1) + 1;
  const { outer, from, itemEnd } = chainTo(text, lineStart, offset);
  const scan = new Scan(text);
  for (const start of outer) scan.line(start, lineEnd(text, start));
  let start = from;
  while (start < lineStart) {
    const end = lineEnd(text, start);
    scan.line(start, end);
    start = end + 1;
  }
  const cursor = scan.finish(lineStart, offset);
  if (cursor === undefined) return undefined;
  let next = lineEnd(text, offset) + 1;
  // Skip the deeper lines below the key at the cursor: they are its value, not its siblings.
  if (cursor.side === 'key' && cursor.hasColon && !cursor.isFlow && !cursor.toml) {
    const column = cursor.from - cursor.quote.length - lineStart;
    while (next < text.length && /^ *$/.test(text.slice(next, next + column + 1)))
      next = lineEnd(text, next) + 1;
  }
  scan.goOn(next, linesBehind);
  const isTop = cursor.path.length === 0 || (cursor.path.length === 1 && cursor.path[0] === 'topology');
  const item = itemEnd === undefined ? undefined : { from, to: itemEnd };
  if (isTop && !cursor.isFlow && !cursor.toml) {
    // Only one section was scanned, so find the other top-level keys by their column.
    return { ...cursor, present: siblingKeys(text, lineStart, offset, cursor.column), item };
  }
  return { ...cursor, item };
}
