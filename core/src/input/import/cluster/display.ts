/** Parses the text output of `tiup cluster display`. Source: TiUP, pkg/cluster/manager/display.go. */

import { message } from '../../../base/messages/message';
import {
  brokenBlock,
  type OutputBlock,
  type PastePosition,
  rowOf,
  type TerminalRow,
} from '../terminal/block';
import { cellsByTitlePosition, isBlank, isPrompt, nextNonBlank } from '../terminal/lines';
import { messages } from '../terminal/messages';
import { readDisplayRows } from './display-rows';

const tableHeader = /^(?:ID\s+Role\s+Host|Machine\s+Port\s+Store)\s/;
/** Matches the title of one column. Some titles have two words. */
const columnName = /(?:Manage|Data|Deploy|Numa|CPU) \w+|Memory Limit|\S+/g;

/**
 * Reads the output that starts in the given line: `key: value` lines and then a table, or only the table. Returns
 * undefined if no such output starts there.
 */
export function readDisplay({
  lines,
  lineIndex: startIndex,
  command,
}: PastePosition): OutputBlock | undefined {
  const textAt = (index: number) => lines[index]?.text.trimEnd() ?? '';
  // `Total nodes` is the last line of the output. If the output starts there, its beginning is missing.
  if (/^Total nodes: \d+$/.test(textAt(startIndex)))
    return brokenBlock(lines, startIndex, message(messages.truncatedDisplay));
  const startsWithFields =
    /^Cluster (?:type|name): +\S+$/.test(textAt(startIndex)) &&
    /^Cluster /.test(textAt(nextNonBlank(lines, startIndex + 1)));
  if (!startsWithFields && !tableHeader.test(textAt(startIndex))) return undefined;
  const headerFields = new Map<string, string>();
  let index = startIndex;
  for (; !tableHeader.test(textAt(index)); index++) {
    // `tiup cluster deploy` and `scale-out` print the same `key: value` lines above a different table, which is not
    // read.
    if (/^(?:Role|Type)\s+Host\s/.test(textAt(index))) return { end: index, content: undefined };
    if (index >= lines.length || isPrompt(textAt(index)))
      return brokenBlock(lines, index - 1, message(messages.truncatedDisplay));
    const [, key, value = ''] = /^([A-Z][\w ]+):\s*(.*)$/.exec(textAt(index)) ?? [];
    if (key !== undefined) headerFields.set(keyOf(key), value);
  }
  const titleLine = textAt(index);
  const columns = (titleLine.match(columnName) ?? []).map(keyOf);
  const rows: { cells: TerminalRow; line: number }[] = [];
  for (index++; !/^Total nodes: *\d/.test(textAt(index)); index++) {
    const row = textAt(index);
    if (index >= lines.length || isPrompt(row))
      return brokenBlock(lines, index - 1, message(messages.truncatedDisplay));
    if (isBlank(row) || /^-[-\s]*$/.test(row)) continue;
    const cells = columns[0] === 'machine' ? storeCells(row) : instanceCells(titleLine, row, columns.length);
    if (cells === undefined) {
      const isLast = nextNonBlank(lines, index + 1) === lines.length;
      return brokenBlock(lines, index, message(isLast ? messages.truncatedDisplay : messages.badRow));
    }
    rows.push({ cells: rowOf(columns, cells), line: lines[index]?.number ?? 0 });
  }
  const totalNodes = Number(/\d+/.exec(textAt(index))?.[0]);
  if (totalNodes !== rows.length)
    return brokenBlock(lines, index, message(messages.rowCount, { count: totalNodes, found: rows.length }));
  return { end: index + 1, content: readDisplayRows(headerFields, { columns, rows }, command) };
}

/** Converts a title to the key that `tiup cluster display --format json` uses for it. */
function keyOf(title: string): string {
  return title.toLowerCase().replace(/\W/g, '_');
}

/** Splits the row of an instance into `columnCount` cells. Returns undefined if no way of splitting gives that many. */
function instanceCells(titleLine: string, row: string, columnCount: number): string[] | undefined {
  // Cells are normally two or more spaces apart. The second attempt handles text from a web page that collapsed the
  // spaces. The third cuts the row at the positions of the titles, which handles empty cells.
  const attempts = [
    row.split(/\s{2,}/),
    row.match(/Pending Offline|\S+(?: \(\w+\))*/g) ?? [],
    cellsByTitlePosition(titleLine, row),
  ];
  return attempts.find((cells) => cells.length === columnCount && cells.at(-1) !== '');
}

/**
 * Splits a row of `display --labels` into cells. In that table, a row with only a machine's address precedes the rows
 * of the machine's stores.
 */
function storeCells(row: string): string[] | undefined {
  if (/^\S+$/.test(row)) return [row];
  const [, cellsBeforeLabels, labels] = /^\s*((?:\S+\s+){7})(\{.*\})$/.exec(row) ?? [];
  return cellsBeforeLabels === undefined || labels === undefined
    ? undefined
    : ['', ...cellsBeforeLabels.trim().split(/\s+/), labels];
}
