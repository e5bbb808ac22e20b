/** JSON within a paste: the answers of pd-ctl, and `tiup cluster display --format json`. */

import { message } from '../../../base/messages/message';
import { JsonCursor } from '../../../base/text/json/cursor';
import { contentOf } from '../../formats/pd/kind';
import type { Read } from '../inventory';
import { type Block, broken, found, type Position, type Row, refused } from '../terminal/block';
import { messages } from '../terminal/messages';
import { readDisplayRows } from './display-rows';

export function readJson({ lines, at, command }: Position): Block | undefined {
  const first = /^(?:» *)*((?:\{\s*(?:"|$)|\[\s*(?:\{|$)).*)/s.exec(lines[at]?.text ?? '')?.[1];
  if (first === undefined) return undefined;
  const taken = [first];
  function* following(): Generator<string, undefined> {
    for (let line = lines[at + 1]; line !== undefined; line = lines[at + taken.length]) {
      taken.push(`\n${line.text}`);
      yield `\n${line.text}`;
    }
  }
  const cursor = new JsonCursor(first, 0, following());
  cursor.skip();
  const end = at + taken.length;
  const text = taken.join('').slice(0, cursor.fault === undefined ? cursor.offset : undefined);
  const isDisplay = /^\{\s*"(?:cluster_meta|instances)"/.test(text) && text.includes('"cluster_meta"');
  const kind = isDisplay ? undefined : contentOf(text, 0);
  const isDump = kind !== undefined && kind !== 'one';
  if (cursor.fault !== undefined) {
    const isKnown =
      isDisplay || isDump || /^\{\s*"(?:count|header)"/.test(text) || /»|ctl\S* pd|pd-ctl/.test(command);
    return isKnown
      ? broken(lines, end - 1, message(messages.cutJson))
      : { end: Math.max(end - 1, at + 1), read: undefined };
  }
  const line = lines[at]?.number ?? 0;
  if (isDisplay) return { end, read: readDisplayJson(text, line, command) };
  return { end, read: isDump ? found({ dumps: [{ kind, text: `${text}\n` }] }) : undefined };
}

function readDisplayJson(text: string, line: number, command: string): Read {
  let root: Record<string, unknown>;
  try {
    root = JSON.parse(text);
  } catch {
    return refused(message(messages.cutJson), line);
  }
  const list = root.instances ?? root.labels;
  if (!Array.isArray(list)) return undefined;
  const rows = list.map((item) => ({ cells: plainValues(item), line }));
  const head = new Map([...plainValues(root), ...plainValues(root.cluster_meta)]);
  return readDisplayRows(head, { columns: [...(rows[0]?.cells.keys() ?? [])], rows }, command);
}

function plainValues(object: unknown): Row {
  const entries = Object.entries(object ?? {}).filter(([, value]) => typeof value !== 'object');
  return new Map(entries.map(([key, value]) => [key, String(value)]));
}
