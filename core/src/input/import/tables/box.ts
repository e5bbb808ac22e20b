/** Parses the table that `mysql` draws with `+`, `-` and `|`. */

import { message } from '../../../base/messages/message';
import { type Block, broken, type Position, rowOf } from '../terminal/block';
import { isPrompt, type Line, nextFilled } from '../terminal/lines';
import { messages } from '../terminal/messages';
import { addStray, endOfNotes, withStrayLines } from './stray';
import { isBorder, isFreeText, type ReaderFor, rowsInSet, type Table } from './table';

/** The most cells in a row. The limit keeps one huge line from filling the memory. */
const piecesMost = 100_000;

/** Reads a table from its top border, or from its header if the paste starts there. */
export function readBox({ lines, at }: Position, readerFor: ReaderFor): Block | undefined {
  const text = (index: number) => lines[index]?.text.trimEnd() ?? '';
  const hasTop = text(at).startsWith('+--');
  if (!hasTop && !text(at).startsWith('| ')) return undefined;
  const header = hasTop ? nextFilled(lines, at + 1) : at;
  const rule = nextFilled(lines, header + 1);
  const columns = namesOf(text(header));
  const reader = readerFor(columns);
  if (reader === undefined && !hasTop) return undefined;
  if (reader === undefined) return { end: endOfOther(lines, header), read: undefined };
  if (!isBorder(text(rule))) return broken(lines, rule, message(messages.cutBox));

  const rows: Table['rows'][number][] = [];
  let index = nextFilled(lines, rule + 1);
  const stray: number[] = [];
  const isRow = (at: number) => isWholeRow(text(at), columns) && readerFor(namesOf(text(at))) === undefined;
  // Some clients draw a border below each row, or above a row of sums.
  while (!isBorder(text(index)) || isRow(index + 1)) {
    if (isBorder(text(index))) index++;
    if (!text(index).startsWith('|')) {
      const next = endOfNotes(lines, index, (line) => line.includes('|'));
      if (!isRow(next)) return broken(lines, index - 1, message(messages.cutBox));
      addStray(stray, lines.slice(index, next));
      index = next;
    }
    const end = columns.some(isFreeText) ? endOfRow(lines, index, columns) : index + 1;
    const row = lines.slice(index, end).map((line) => line.text);
    const cells = cellsOf(row.join('\n').trimEnd(), columns, text(rule));
    if (cells === undefined) return broken(lines, end - 1, message(messages.badRow));
    rows.push({ cells: rowOf(columns, cells), line: lines[index]?.number ?? 0 });
    index = nextFilled(lines, end);
  }
  const footer = nextFilled(lines, index + 1);
  const count = rowsInSet(text(footer));
  if (count !== undefined && count !== rows.length) {
    return broken(lines, footer, message(messages.rowCount, { count, found: rows.length }));
  }
  const read = withStrayLines(reader({ columns, rows }), stray);
  return { end: count === undefined ? index + 1 : footer + 1, read };
}

function endOfOther(lines: readonly Line[], from: number): number {
  let borders = 0;
  for (let index = from; index < lines.length; index++) {
    const text = lines[index]?.text ?? '';
    if (isPrompt(text) || (borders === 0 && !/^[|+]/.test(text))) return index;
    if (isBorder(text) && ++borders === 2) return index + 1;
  }
  return lines.length;
}

/**
 * Returns the index after a row's last line. A cell may have line breaks, so a row ends at a `|` before a row or a
 * border.
 */
function endOfRow(lines: readonly Line[], from: number, columns: readonly string[]): number {
  const isWhole = (index: number) => isWholeRow(lines[index]?.text.trimEnd() ?? '', columns);
  for (let index = from; index < lines.length; index++) {
    // A cell never extends into a line that is a complete row.
    if (index > from && isWhole(index)) return from + 1;
    const next = lines[nextFilled(lines, index + 1)]?.text ?? '';
    const isClosed = lines[index]?.text.trimEnd().endsWith('|');
    if (next === '' || isBorder(next) || isPrompt(next) || (isClosed && next.startsWith('| ')))
      return index + 1;
  }
  return lines.length;
}

function isWholeRow(text: string, columns: readonly string[]): boolean {
  return text.startsWith('| ') && text.endsWith(' |') && piecesOf(text).length >= columns.length;
}

function namesOf(header: string): string[] {
  return piecesOf(header).map((name) => name.trim().toLowerCase());
}

function piecesOf(row: string): string[] {
  return row.slice(1, -1).split(/(?<= )\|(?= )/, piecesMost);
}

function cellsOf(row: string, columns: readonly string[], border: string): string[] | undefined {
  const pieces = piecesOf(row);
  const extra = pieces.length - columns.length;
  if (!row.endsWith(' |') || extra < 0) return undefined;
  if (extra === 0) return pieces.map((piece) => piece.trim());
  const corners = [...border.matchAll(/\+/g)].map(({ index }) => index);
  if (corners.every((corner) => row[corner] === '|')) {
    return columns.map((_, column) => row.slice((corners[column] ?? 0) + 1, corners[column + 1]).trim());
  }
  // Wide characters misalign the bars. The extra bars are then assumed to be part of the free-text cell.
  const free = columns.findIndex(isFreeText);
  if (free < 0) return undefined;
  const joined = pieces.slice(free, free + extra + 1).join('|');
  return pieces.toSpliced(free, extra + 1, joined).map((piece) => piece.trim());
}
