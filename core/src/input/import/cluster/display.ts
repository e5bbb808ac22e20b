/** Parses the text output of `tiup cluster display`. Source: TiUP, pkg/cluster/manager/display.go. */

import { message } from '../../../base/messages/message';
import { type Block, broken, type Position, type Row, rowOf } from '../terminal/block';
import { cellsBelow, isBlank, isPrompt, nextFilled } from '../terminal/lines';
import { messages } from '../terminal/messages';
import { readDisplayRows } from './display-rows';

const tableHeader = /^(?:ID\s+Role\s+Host|Machine\s+Port\s+Store)\s/;
const columnName = /(?:Manage|Data|Deploy|Numa|CPU) \w+|Memory Limit|\S+/g;

/** Reads the output from its header lines, or from its table if the paste starts there. */
export function readDisplay({ lines, at, command }: Position): Block | undefined {
  const text = (index: number) => lines[index]?.text.trimEnd() ?? '';
  if (/^Total nodes: \d+$/.test(text(at))) return broken(lines, at, message(messages.cutDisplay));
  const hasHead =
    /^Cluster (?:type|name): +\S+$/.test(text(at)) && /^Cluster /.test(text(nextFilled(lines, at + 1)));
  if (!hasHead && !tableHeader.test(text(at))) return undefined;
  const head = new Map<string, string>();
  let index = at;
  for (; !tableHeader.test(text(index)); index++) {
    // `deploy` and `scale-out` print the same header lines above a different table.
    if (/^(?:Role|Type)\s+Host\s/.test(text(index))) return { end: index, read: undefined };
    if (index >= lines.length || isPrompt(text(index)))
      return broken(lines, index - 1, message(messages.cutDisplay));
    const [, key, value = ''] = /^([A-Z][\w ]+):\s*(.*)$/.exec(text(index)) ?? [];
    if (key !== undefined) head.set(keyOf(key), value);
  }
  const header = text(index);
  const columns = (header.match(columnName) ?? []).map(keyOf);
  const rows: { cells: Row; line: number }[] = [];
  for (index++; !/^Total nodes: *\d/.test(text(index)); index++) {
    const row = text(index);
    if (index >= lines.length || isPrompt(row)) return broken(lines, index - 1, message(messages.cutDisplay));
    if (isBlank(row) || /^-[-\s]*$/.test(row)) continue;
    const cells = columns[0] === 'machine' ? storeCells(row) : instanceCells(header, row, columns.length);
    if (cells === undefined) {
      const isLast = nextFilled(lines, index + 1) === lines.length;
      return broken(lines, index, message(isLast ? messages.cutDisplay : messages.badRow));
    }
    rows.push({ cells: rowOf(columns, cells), line: lines[index]?.number ?? 0 });
  }
  const count = Number(/\d+/.exec(text(index))?.[0]);
  if (count !== rows.length)
    return broken(lines, index, message(messages.rowCount, { count, found: rows.length }));
  return { end: index + 1, read: readDisplayRows(head, { columns, rows }, command) };
}

/** Converts a title to the key that the JSON output uses. */
function keyOf(title: string): string {
  return title.toLowerCase().replace(/\W/g, '_');
}

function instanceCells(header: string, row: string, count: number): string[] | undefined {
  // The second attempt handles a page that collapsed the spaces, and the third handles empty cells.
  const tries = [
    row.split(/\s{2,}/),
    row.match(/Pending Offline|\S+(?: \(\w+\))*/g) ?? [],
    cellsBelow(header, row),
  ];
  return tries.find((cells) => cells.length === count && cells.at(-1) !== '');
}

/** Splits a row of `--labels` into cells. Each machine has a row of its own above the rows of its stores. */
function storeCells(row: string): string[] | undefined {
  if (/^\S+$/.test(row)) return [row];
  const [, figures, labels] = /^\s*((?:\S+\s+){7})(\{.*\})$/.exec(row) ?? [];
  return figures === undefined || labels === undefined
    ? undefined
    : ['', ...figures.trim().split(/\s+/), labels];
}
