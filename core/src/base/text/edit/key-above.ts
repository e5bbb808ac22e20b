/** The key that a block map is the value of, found in the text: a node does not know what it stands in. */

import type { MapNode } from '../tree/node';
import { lineStart } from '../yaml/lexical';

/** The line of a key whose value stands on the lines below. */
export interface KeyLine {
  readonly from: number;
  /** The column of the key, behind the dashes before it. */
  readonly column: number;
  /** Where a value can be written on the line: behind the colon, before a comment. */
  readonly valueAt: number;
  /** Key and colon alone, and no comment between them and the value. */
  readonly bare: boolean;
}

/** `key:`, perhaps with an anchor or a tag, and a comment. */
const keyLine = /^( *(?:- +)*)(?:"[^"]*"|'[^']*'|[^\s#"'][^#]*?):(?: +[&!]\S+)?(?= *(#.*)?\r?$)/;

/** Nothing for a map that begins on the line of its key or dash. */
export function keyAbove({ block: { text }, from }: MapNode): KeyLine | undefined {
  const start = lineStart(text, from);
  return text.slice(start, from).trim() === '' ? keyLineAbove(text, start, from - start) : undefined;
}

/** The key above the lines from `from` on, which are indented by `column`. */
export function keyLineAbove(text: string, from: number, column: number): KeyLine | undefined {
  let commented = false;
  for (let to = from - 1; to >= 0; to = lineStart(text, to) - 1) {
    const start = lineStart(text, to);
    const line = text.slice(start, to);
    if (/^\s*(?:#|$)/.test(line)) {
      commented ||= line.trim() !== '';
      continue;
    }
    const [whole, lead = '', comment] = keyLine.exec(line) ?? [];
    if (whole === undefined || lead.length >= column) return undefined;
    const bare = !commented && comment === undefined && !lead.includes('-') && whole.endsWith(':');
    return { from: start, column: lead.length, valueAt: start + whole.length, bare };
  }
  return undefined;
}
