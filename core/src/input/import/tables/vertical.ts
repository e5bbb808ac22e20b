/** Parses the numbered rows of `NAME: value` lines that `mysql` prints for `\G`. */

import { message } from '../../../base/messages/message';
import { type Block, broken, type Position, withOpenEnd } from '../terminal/block';
import { isBlank, isPrompt, type Line, nextFilled, sqlPrompt } from '../terminal/lines';
import { messages } from '../terminal/messages';
import { addStray, endOfNotes, withStrayLines } from './stray';
import { isBorder, isFreeText, type ReaderFor, rowsInSet } from './table';

const field = /^ *(\w+|Create \w+):(?: (.*))?$/;

function rowNumber(line: Line | undefined): number | undefined {
  const number = /^\*{3,} (\d+)\. row \*+\s*$/.exec(line?.text ?? '')?.[1];
  return number === undefined ? undefined : Number(number);
}

export function readVertical({ lines, at, command }: Position, readerFor: ReaderFor): Block | undefined {
  if (rowNumber(lines[at]) === undefined) return undefined;
  const rows: { cells: Map<string, string>; line: number; end: number }[] = [];
  const stray: number[] = [];
  let [index, last] = [at, 0];
  for (let number = rowNumber(lines[index]); number !== undefined && (number > last || index === at); ) {
    const row = readRow(lines, index + 1, stray);
    rows.push({ ...row, line: lines[index + 1]?.number ?? 0 });
    last = number;
    const next = endOfNotes(lines, row.end, () => false);
    const goesOn = rowNumber(lines[next]) === last + 1;
    if (goesOn) addStray(stray, lines.slice(row.end, next));
    index = goesOn ? next : nextFilled(lines, row.end);
    number = rowNumber(lines[index]);
  }
  const columns = [...(rows[0]?.cells.keys() ?? [])];
  const count = rowsInSet(lines[index]?.text);
  const end = count === undefined ? index : index + 1;
  const reader = readerFor(columns);
  if (reader === undefined) return { end, read: undefined };
  const short = rows.find(({ cells }) => cells.size !== columns.length);
  if (short !== undefined) return broken(lines, short.end - 1, message(messages.badRow));
  if ((count ?? last) !== rows.length) {
    return broken(lines, end - 1, message(messages.rowCount, { count: count ?? last, found: rows.length }));
  }
  // An interactive client always prints the row count. A CREATE TABLE needs no count, as its syntax shows if it is
  // complete.
  const needsCount = sqlPrompt.test(command) && !columns.includes('create table');
  const isInRowMark = /^\*/.test(lines[index]?.text ?? '') && rowNumber(lines[index]) === undefined;
  if (count === undefined && (needsCount || isInRowMark)) {
    return broken(lines, index - 1, message(messages.cutResult));
  }
  const block = { end, read: withStrayLines(reader({ columns, rows }), stray) };
  return count === undefined ? withOpenEnd(lines, block) : block;
}

function readRow(
  lines: readonly Line[],
  from: number,
  stray: number[],
): { cells: Map<string, string>; end: number } {
  const cells = new Map<string, string>();
  let column = '';
  // The client aligns the names at their colons.
  const colon = lines[from]?.text.indexOf(':');
  const isField = (text: string) => text.indexOf(':') === colon && field.test(text);
  let end = from;
  for (; end < lines.length; end++) {
    const text = lines[end]?.text ?? '';
    const [, name, value = ''] = field.exec(text) ?? [];
    if (name !== undefined && !cells.has(name.toLowerCase()) && !text.startsWith('mysql: ')) {
      column = name.toLowerCase();
      cells.set(column, value.trim());
    } else if (isFreeText(column) && !endsCell(text)) cells.set(column, `${cells.get(column)}\n${text}`);
    else {
      const next = endOfNotes(lines, end, isField);
      if (next === end || !isField(lines[next]?.text ?? '')) break;
      addStray(stray, lines.slice(end, next));
      end = next - 1;
    }
  }
  return { cells, end };
}

function endsCell(text: string): boolean {
  return (
    isBlank(text) ||
    text.startsWith('***') ||
    isPrompt(text) ||
    isBorder(text) ||
    rowsInSet(text) !== undefined
  );
}
