/** Finds the parent key of an indented YAML map by searching the text, because YAML nodes have no link to their parent. */

import type { MapNode } from '../tree/node';
import { lineStart } from '../yaml/lexical';

/** The line of a key whose value is on the lines below. */
export interface KeyLine {
  /** The offset at which the line starts. */
  readonly from: number;
  /** The column of the key, after any list dashes. */
  readonly column: number;
  /** The offset at which a value can be written on the line: after the colon and before a comment. */
  readonly valueAt: number;
  /** True if the line has only the key and its colon, and no comment lies between the key and its value. */
  readonly bare: boolean;
}

/** Matches `key:`, with an optional anchor or tag. Captures the indentation with any list dashes, and the comment. */
const keyLinePattern = /^( *(?:- +)*)(?:"[^"]*"|'[^']*'|[^\s#"'][^#]*?):(?: +[&!]\S+)?(?= *(#.*)?\r?$)/;

/** Returns the line of a map's parent key, or undefined if the map begins on the line of its key or dash. */
export function keyAbove({ block: { text }, from }: MapNode): KeyLine | undefined {
  const start = lineStart(text, from);
  return text.slice(start, from).trim() === '' ? keyLineAbove(text, start, from - start) : undefined;
}

/** Searches upwards for a parent key. The child's line starts at the offset `from` and is indented by `column`. */
export function keyLineAbove(text: string, from: number, column: number): KeyLine | undefined {
  let hasCommentLine = false;
  for (let to = from - 1; to >= 0; to = lineStart(text, to) - 1) {
    const start = lineStart(text, to);
    const line = text.slice(start, to);
    if (/^\s*(?:#|$)/.test(line)) {
      hasCommentLine ||= line.trim() !== '';
      continue;
    }
    const [keyText, indentation = '', comment] = keyLinePattern.exec(line) ?? [];
    if (keyText === undefined || indentation.length >= column) return undefined;
    const bare =
      !hasCommentLine && comment === undefined && !indentation.includes('-') && keyText.endsWith(':');
    return { from: start, column: indentation.length, valueAt: start + keyText.length, bare };
  }
  return undefined;
}
