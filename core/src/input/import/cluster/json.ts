/** Reads JSON in a paste: the output of pd-ctl, `tiup cluster display --format json` and `kubectl get -o json`. */

import { message } from '../../../base/messages/message';
import { JsonCursor } from '../../../base/text/json/cursor';
import { asObject, type JsonObject, parseJsonValue } from '../../../base/text/json/value';
import { contentOf } from '../../formats/pd/kind';
import type { Read } from '../inventory';
import { type Block, broken, found, type Position, type Row, refused } from '../terminal/block';
import type { Line } from '../terminal/lines';
import { messages } from '../terminal/messages';
import { readDisplayRows } from './display-rows';
import { isKubectlList, readKubectlList } from './kubectl-json';

/** Matches the curly quotes that forums and word processors substitute for `"`. */
const curlyQuotes = /[“”„]/g;

export function readJson({ lines, at, command }: Position): Block | undefined {
  const first = /^(?:» *)*((?:\{\s*(?:["“”„]|$)|\[\s*(?:\{|$)).*)/s.exec(lines[at]?.text ?? '')?.[1];
  if (first === undefined) return undefined;
  const written = takeValue(first, lines, at, (line) => line);
  // Valid JSON may have curly quotes inside a string, so they are replaced only after a syntax error.
  const { text, end, isWhole } =
    written.isWhole || written.text.search(curlyQuotes) < 0
      ? written
      : takeValue(first, lines, at, (line) => line.replace(curlyQuotes, '"'));
  const isDisplay = /^\{\s*"(?:cluster_meta|instances)"/.test(text) && text.includes('"cluster_meta"');
  const isList = !isDisplay && isKubectlList(text);
  const kind = isDisplay || isList ? undefined : contentOf(text, 0);
  const isDump = kind !== undefined && kind !== 'one';
  if (!isWhole) {
    const isKnown =
      isDisplay ||
      isList ||
      isDump ||
      /^\{\s*"(?:count|header)"/.test(text) ||
      /»|ctl\S* pd|pd-ctl/.test(command);
    return isKnown
      ? broken(lines, end - 1, message(messages.cutJson))
      : { end: Math.max(end - 1, at + 1), read: undefined };
  }
  if (!isDisplay && !isList)
    return { end, read: isDump ? found({ dumps: [{ kind, text: `${text}\n` }] }) : undefined };
  const line = lines[at]?.number ?? 0;
  const root = asObject(parseJsonValue(text));
  if (root === undefined) return { end, read: refused(message(messages.cutJson), line) };
  return { end, read: isList ? readKubectlList(root, line) : readDisplayJson(root, line, command) };
}

/**
 * Returns the text of the JSON value that begins with `first` in line `at`. After a syntax error, it ends with that
 * line.
 */
function takeValue(first: string, lines: readonly Line[], at: number, mend: (line: string) => string) {
  const taken = [mend(first)];
  function* following(): Generator<string, undefined> {
    for (let line = lines[at + 1]; line !== undefined; line = lines[at + taken.length]) {
      const text = `\n${mend(line.text)}`;
      taken.push(text);
      yield text;
    }
  }
  const cursor = new JsonCursor(mend(first), 0, following());
  cursor.skip();
  const isWhole = cursor.fault === undefined;
  return {
    text: taken.join('').slice(0, isWhole ? cursor.offset : undefined),
    end: at + taken.length,
    isWhole,
  };
}

function readDisplayJson(root: JsonObject, line: number, command: string): Read {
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
