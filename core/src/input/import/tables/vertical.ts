/**
 * Parses pasted output of `mysql` in the `\G` format: numbered rows, each made of `NAME: value` lines, for which mycli
 * writes `NAME | value`. A stray line is a line inside the result that belongs to no row, such as a warning of the client.
 */

import { message } from '../../../base/messages/message';
import { brokenBlock, type OutputBlock, type PastePosition, warnIfUnterminated } from '../terminal/block';
import { isBlank, isPrompt, nextNonBlank, sqlPrompt, type TerminalLine } from '../terminal/lines';
import { messages } from '../terminal/messages';
import { addStray, endOfNotes, withStrayLines } from './stray';
import { isBorder, isFreeText, isTextVariable, type ReaderFor, rowsInSet } from './table';

const fieldLine = /^ *(\w+|Create \w+):(?: (.*))?$/;
const mycliFieldLine = /^(\w+|Create \w+) +\|(?: (.*))?$/;

/** Returns the number in a row's heading, such as `*** 2. row ***` or `***[ 2. row ]***`, or undefined for any other line. */
function rowNumber(line: TerminalLine | undefined): number | undefined {
  const number = /^\*{3,}\[? (\d+)\. row \]?\*+\s*$/.exec(line?.text ?? '')?.[1];
  return number === undefined ? undefined : Number(number);
}

/**
 * Reads the query result that starts at `lineIndex`, or returns undefined if none starts there. The result ends where
 * the row numbers stop rising. `readerFor` picks the table's reader by the column names, and returns undefined for an
 * unknown table.
 */
export function readVertical(
  { lines, lineIndex, command }: PastePosition,
  readerFor: ReaderFor,
): OutputBlock | undefined {
  if (rowNumber(lines[lineIndex]) === undefined) return undefined;
  const rows: { cells: Map<string, string>; line: number; end: number }[] = [];
  const strayLineNumbers: number[] = [];
  let [index, lastRowNumber] = [lineIndex, 0];
  for (
    let number = rowNumber(lines[index]);
    number !== undefined && (number > lastRowNumber || index === lineIndex);
  ) {
    const row = readRow(lines, index + 1, strayLineNumbers);
    rows.push({ ...row, line: lines[index + 1]?.number ?? 0 });
    lastRowNumber = number;
    // Skip notes, such as warnings, after the row. They count as stray lines only if the next row follows them.
    const indexAfterNotes = endOfNotes(lines, row.end, () => false);
    const hasNextRow = rowNumber(lines[indexAfterNotes]) === lastRowNumber + 1;
    if (hasNextRow) addStray(strayLineNumbers, lines.slice(row.end, indexAfterNotes));
    index = hasNextRow ? indexAfterNotes : nextNonBlank(lines, row.end);
    number = rowNumber(lines[index]);
  }
  const columns = [...(rows[0]?.cells.keys() ?? [])];
  const reportedRowCount = rowsInSet(lines[index]?.text);
  const end = reportedRowCount === undefined ? index : index + 1;
  const reader = readerFor(columns);
  if (reader === undefined) return { end, content: undefined };
  const incompleteRow = rows.find(({ cells }) => cells.size !== columns.length);
  if (incompleteRow !== undefined) return brokenBlock(lines, incompleteRow.end - 1, message(messages.badRow));
  if ((reportedRowCount ?? lastRowNumber) !== rows.length) {
    return brokenBlock(
      lines,
      end - 1,
      message(messages.rowCount, { count: reportedRowCount ?? lastRowNumber, found: rows.length }),
    );
  }
  // An interactive client always prints the row count, so a result without it is truncated. A CREATE TABLE needs no
  // count, because its syntax shows whether it is complete.
  const needsCount = sqlPrompt.test(command) && !columns.includes('create table');
  const endsInRowHeading = /^\*/.test(lines[index]?.text ?? '') && rowNumber(lines[index]) === undefined;
  if (reportedRowCount === undefined && (needsCount || endsInRowHeading)) {
    return brokenBlock(lines, index - 1, message(messages.truncatedResult));
  }
  const block = { end, content: withStrayLines(reader({ columns, rows }), strayLineNumbers) };
  return reportedRowCount === undefined ? warnIfUnterminated(lines, block) : block;
}

/** Reads the fields of one row, and returns them with the index of the line after it. Appends to `strayLineNumbers`. */
function readRow(
  lines: readonly TerminalLine[],
  from: number,
  strayLineNumbers: number[],
): { cells: Map<string, string>; end: number } {
  const cells = new Map<string, string>();
  let column = '';
  const [mark, field] = lines[from - 1]?.text.includes('[') ? ['|', mycliFieldLine] : [':', fieldLine];
  // The client aligns the names, so all fields of a row have the colon or the bar in the same position.
  const markOffset = lines[from]?.text.indexOf(mark);
  const isField = (text: string) => text.indexOf(mark) === markOffset && field.test(text);
  let end = from;
  for (; end < lines.length; end++) {
    const text = lines[end]?.text ?? '';
    const [, name, value = ''] = field.exec(text) ?? [];
    if (name !== undefined && !cells.has(name.toLowerCase()) && !text.startsWith('mysql: ')) {
      column = name.toLowerCase();
      cells.set(column, value.trim());
    } else if ((isFreeText(column) || isTextVariable(cells)) && !endsCell(text))
      cells.set(column, `${cells.get(column)}\n${text}`);
    else {
      // The line is no part of a field. Skip it as a stray line if more fields follow, and otherwise end the row.
      const indexAfterNotes = endOfNotes(lines, end, isField);
      if (indexAfterNotes === end || !isField(lines[indexAfterNotes]?.text ?? '')) break;
      addStray(strayLineNumbers, lines.slice(end, indexAfterNotes));
      end = indexAfterNotes - 1;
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
