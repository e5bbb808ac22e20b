/** Parses the table that `mysql`, mycli or DataGrip draws in a frame of `+`, `-` and `|`, in pasted text. */

import { message } from '../../../base/messages/message';
import { brokenBlock, type OutputBlock, type PastePosition, rowOf } from '../terminal/block';
import { isPrompt, nextNonBlank, type TerminalLine } from '../terminal/lines';
import { messages } from '../terminal/messages';
import { addStray, endOfNotes, isEllipsis, withStrayLines } from './stray';
import { isBorder, isFreeText, type PastedTable, type ReaderFor, rowsInSet, valueColumnOf } from './table';

/** The maximum number of parts that a row is split into. It keeps one huge line from filling the memory. */
const maxRowParts = 100_000;

/**
 * Reads a table from its top border, or from its header if the paste starts there. Returns undefined if no table starts
 * in the given line. `readerFor` takes a table's columns and returns the function that converts the table, or undefined
 * if the columns are not recognised.
 */
export function readBox(
  { lines, lineIndex: startIndex }: PastePosition,
  readerFor: ReaderFor,
): OutputBlock | undefined {
  const textAt = (index: number) => lines[index]?.text.trimEnd() ?? '';
  const hasTopBorder = /^\+-[-+]/.test(textAt(startIndex));
  if (!hasTopBorder && !textAt(startIndex).startsWith('|')) return undefined;
  const headerIndex = hasTopBorder ? nextNonBlank(lines, startIndex + 1) : startIndex;
  const headerBorderIndex = nextNonBlank(lines, headerIndex + 1);
  // A table without a frame, such as one in Markdown, is read as delimited text.
  if (!hasTopBorder && textAt(headerBorderIndex).startsWith('|')) return undefined;
  const columns = columnNamesOf(textAt(headerIndex));
  const reader = readerFor(columns);
  if (reader === undefined && !hasTopBorder) return undefined;
  if (reader === undefined) return { end: endOfUnknownTable(lines, headerIndex), content: undefined };
  if (!isBorder(textAt(headerBorderIndex).replaceAll('|', '+')))
    return brokenBlock(lines, headerBorderIndex, message(messages.truncatedTable));

  const mayHaveLineBreaks = columns.some(isFreeText) || valueColumnOf(columns) !== undefined;
  const rows: PastedTable['rows'][number][] = [];
  let index = nextNonBlank(lines, headerBorderIndex + 1);
  // Stray lines are other text between the rows, such as a warning from the client.
  const strayLineNumbers: number[] = [];
  // A line whose cells are known column names is the header of another table, and not a row.
  const startsRow = (lineIndex: number) =>
    textAt(lineIndex).startsWith('|') && readerFor(columnNamesOf(textAt(lineIndex))) === undefined;
  const isRow = (lineIndex: number) => isWholeRow(textAt(lineIndex), columns) && startsRow(lineIndex);
  const isLeftOut = (lineIndex: number) =>
    isEllipsis(textAt(lineIndex)) && isBorder(textAt(lineIndex + 1)) && isRow(lineIndex + 2);
  // A border ends the table only if no row follows it, because some clients draw a border below each row, or above a
  // row of sums.
  while (!isBorder(textAt(index)) || startsRow(index + 1) || isLeftOut(index + 1)) {
    if (isBorder(textAt(index))) index++;
    if (!textAt(index).startsWith('|')) {
      const next = endOfNotes(lines, index, (line) => line.includes('|'));
      if (!isRow(next)) return brokenBlock(lines, index - 1, message(messages.truncatedTable));
      addStray(strayLineNumbers, lines.slice(index, next));
      index = next;
    }
    const end = mayHaveLineBreaks ? endOfRow(lines, index, columns) : index + 1;
    const row = lines.slice(index, end).map((line) => line.text);
    const cells = cellsOf(row.join('\n').trimEnd(), columns, textAt(headerBorderIndex));
    if (cells === undefined) return brokenBlock(lines, end - 1, message(messages.badRow));
    rows.push({ cells: rowOf(columns, cells), line: lines[index]?.number ?? 0 });
    index = nextNonBlank(lines, end);
  }
  const footerIndex = nextNonBlank(lines, index + 1);
  const reportedRowCount = rowsInSet(textAt(footerIndex));
  if (reportedRowCount !== undefined && reportedRowCount !== rows.length) {
    return brokenBlock(
      lines,
      footerIndex,
      message(messages.rowCount, { count: reportedRowCount, found: rows.length }),
    );
  }
  const read = withStrayLines(reader({ columns, rows }), strayLineNumbers);
  return { end: reportedRowCount === undefined ? index + 1 : footerIndex + 1, content: read };
}

/** Returns the index of the line after a table with unknown columns, whose header is in line `from`. */
function endOfUnknownTable(lines: readonly TerminalLine[], from: number): number {
  let borders = 0;
  for (let index = from; index < lines.length; index++) {
    const text = lines[index]?.text ?? '';
    if (isPrompt(text) || (borders === 0 && !/^[|+]/.test(text))) return index;
    if (isBorder(text.replaceAll('|', '+')) && ++borders === 2) return index + 1;
  }
  return lines.length;
}

/**
 * Returns the index after a row's last line. A cell may have line breaks, so a row can span several lines. It ends
 * before a border or a prompt, or where a line ends in `|` and the next line starts a row.
 */
function endOfRow(lines: readonly TerminalLine[], from: number, columns: readonly string[]): number {
  const isWholeRowAt = (index: number) => isWholeRow(lines[index]?.text.trimEnd() ?? '', columns);
  for (let index = from; index < lines.length; index++) {
    // A complete row follows before this row has ended. So this row is broken, and only its first line counts.
    if (index > from && isWholeRowAt(index)) return from + 1;
    const next = lines[nextNonBlank(lines, index + 1)]?.text ?? '';
    const isClosed = lines[index]?.text.trimEnd().endsWith('|');
    if (next === '' || isBorder(next) || isPrompt(next) || (isClosed && next.startsWith('| ')))
      return index + 1;
  }
  return lines.length;
}

function isWholeRow(text: string, columns: readonly string[]): boolean {
  return text.startsWith('|') && text.endsWith('|') && splitAtBars(text, columns).length >= columns.length;
}

function columnNamesOf(header: string): string[] {
  return header
    .slice(1, -1)
    .split('|', maxRowParts)
    .map((name) => name.trim().toLowerCase());
}

function splitAtBars(row: string, columns: readonly string[]): string[] {
  const parts = row.slice(1, -1).split(/(?<= )\|(?= )/, maxRowParts);
  // DataGrip puts no blank beside a bar, and someone who replaces an address by hand may lose it.
  const atEveryBar = parts.length < columns.length ? row.slice(1, -1).split('|', maxRowParts) : parts;
  return atEveryBar.length === columns.length ? atEveryBar : parts;
}

/**
 * Splits a row into cells. If a cell contains a `|`, the `+` signs of the border show the real boundaries. Returns
 * undefined if the row does not fit the columns.
 */
function cellsOf(row: string, columns: readonly string[], border: string): string[] | undefined {
  const parts = splitAtBars(row, columns);
  const extraBars = parts.length - columns.length;
  if (!row.endsWith('|') || extraBars < 0) return undefined;
  if (extraBars === 0) return parts.map((part) => part.trim());
  const corners = [...border.matchAll(/\+/g)].map(({ index }) => index);
  if (corners.every((corner) => row[corner] === '|')) {
    return columns.map((_, column) => row.slice((corners[column] ?? 0) + 1, corners[column + 1]).trim());
  }
  // The bars do not line up with the border, as happens with wide characters. Assume that the extra bars belong to the
  // column that may hold arbitrary text.
  const freeTextColumn = columns.findIndex(isFreeText);
  if (freeTextColumn < 0) return undefined;
  const joined = parts.slice(freeTextColumn, freeTextColumn + extraBars + 1).join('|');
  return parts.toSpliced(freeTextColumn, extraBars + 1, joined).map((part) => part.trim());
}
