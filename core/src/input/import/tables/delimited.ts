/** Parses tab-separated rows, as `mysql -B` prints them, and CSV with commas or semicolons. */

import { message } from '../../../base/messages/message';
import { type Block, broken, type Position, rowOf, withOpenEnd } from '../terminal/block';
import { isBlank, isPrompt, type Line, nextFilled } from '../terminal/lines';
import { messages } from '../terminal/messages';
import { cellsOf, type DelimitedRecord, type Layout, recordAt } from './records';
import { RowShape } from './row-shape';
import { addStray, isOtherOutput, withStrayLines } from './stray';
import { isFreeText, type ReaderFor, type Table } from './table';

const headerStart = /^"?[a-z_][\w ]{0,40}"? *([\t;,])/i;
const headerLengthMost = 16_384;

interface Reading {
  readonly lines: readonly Line[];
  readonly layout: Layout;
  readonly shape: RowShape;
  readonly isKnownHeader: (index: number) => boolean;
}

/** Reads a delimited table. Every line up to the last row is read, rejected, or named in a warning. */
export function readDelimited({ lines, at }: Position, readerFor: ReaderFor): Block | undefined {
  const layout = headerAt(lines, at);
  const reader = layout && readerFor(layout.columns);
  if (layout === undefined || reader === undefined) return undefined;
  const { columns } = layout;
  const isKnownHeader = (index: number) => readerFor(headerAt(lines, index)?.columns ?? []) !== undefined;
  const shape = new RowShape(layout);
  const reading = { lines, layout, shape, isKnownHeader };
  const rows: Table['rows'][number][] = [];
  const stray: number[] = [];
  let apart: number | undefined;
  let end = at + 1;
  for (let index = nextFilled(lines, end); index < lines.length; index = nextFilled(lines, end)) {
    if (isKnownHeader(index)) break;
    const record = rowAt(reading, index);
    if (record !== undefined) {
      const { cells } = record;
      shape.learn(cells);
      if (cells.some(Boolean)) rows.push({ cells: rowOf(columns, cells), line: lines[index]?.number ?? 0 });
      end = record.end;
      continue;
    }
    // `mysql -B --raw` prints the further lines of a comment below its row.
    const isInComment =
      layout.delimiter === '\t' &&
      columns.at(-1) === 'table_comment' &&
      !!rows.at(-1)?.cells.get('table_comment');
    const next = nextRow(reading, index);
    const gap = lines.slice(index, next ?? index);
    if (next === undefined || gap.some(({ text }) => isOtherOutput(text))) {
      if (breaksOff(reading, index, isInComment)) return broken(lines, index, message(messages.badRow));
      apart = next === undefined ? undefined : lines[next]?.number;
      break;
    }
    const damaged = gap.findIndex(({ text }) => shape.isDamagedRow(text, isInComment));
    if (damaged >= 0) return broken(lines, index + damaged, message(messages.badRow));
    if (!isInComment) addStray(stray, gap);
    end = next;
  }
  if (rows.length === 0) return broken(lines, at, message(messages.badRow));
  const block = { end, read: withStrayLines(reader({ columns, rows }), stray, apart) };
  return isFreeText(columns.at(-1)) ? block : withOpenEnd(lines, block);
}

function headerAt(lines: readonly Line[], at: number): Layout | undefined {
  const text = lines[at]?.text ?? '';
  const delimiter = text.length > headerLengthMost ? undefined : headerStart.exec(text)?.[1];
  if (delimiter !== '\t' && delimiter !== ',' && delimiter !== ';') return undefined;
  // A query's list of columns looks like a header, but no values follow it.
  if (delimiter === ',' && /^\w+ *, |[^,], *$/.test(text)) {
    const below = cellsOf(lines[nextFilled(lines, at + 1)]?.text ?? '', delimiter);
    const isValue = (cell: string) => /^(?:[\d.E+]+|NULL|(?:NON)?CLUSTERED|CREATE .*)$|:\d+$/.test(cell);
    if (!below.some(isValue)) return undefined;
  }
  return { delimiter, columns: cellsOf(text, delimiter).map((name) => name.toLowerCase()) };
}

function rowAt({ lines, layout, shape }: Reading, index: number): DelimitedRecord | undefined {
  const text = lines[index]?.text ?? '';
  if (!text.includes(layout.delimiter)) return undefined;
  const record = recordAt(lines, index, layout);
  if (record === undefined) return undefined;
  const { cells, end } = record;
  // Editors trim the tab before an empty comment.
  const isTrimmed =
    cells.length === layout.columns.length - 1 &&
    layout.columns.at(-1) === 'table_comment' &&
    end < lines.length;
  if (!shape.hasWidth(cells) && !isTrimmed) return undefined;
  // A row of the schema `mysql` may look like a prompt.
  return isOtherOutput(text) && !shape.hasFigures(cells) ? undefined : record;
}

/** Returns the index of the next line that is a row, or undefined if another result's header comes first. */
function nextRow(reading: Reading, from: number): number | undefined {
  const { lines, layout, shape, isKnownHeader } = reading;
  for (let index = from + 1; index < lines.length; index++) {
    if (isKnownHeader(index)) return undefined;
    const cells = rowAt(reading, index)?.cells;
    if (cells === undefined) continue;
    if (shape.hasFigures(cells)) return index;
    if (shape.isOtherHeader(cells)) return undefined;
    // Commas occur in any text, but a line with tabs is likely a row.
    if (layout.delimiter === '\t') return index;
  }
  return undefined;
}

/** Returns whether the first line after the last row is a truncated row, and not other output. */
function breaksOff(reading: Reading, index: number, isInComment: boolean): boolean {
  const { lines, layout, shape } = reading;
  const text = lines[index]?.text ?? '';
  if (isOtherOutput(text) || beginsOther(text, lines[index + 1]?.text ?? '')) return false;
  if (isBlank(lines[index - 1]?.text ?? ''))
    return shape.isDamagedRow(text, isInComment) && shape.hasFigures(cellsOf(text, layout.delimiter));
  // A single word may be the remainder of a row. A complete comment line ends in a line break.
  const isWord = /^"?[\w.:-]+"?$/.test(text) && !(isInComment && index < lines.length - 1);
  return isWord || shape.isDamagedRow(text, isInComment);
}

/** Returns whether a line is the header of another `mysql -B` result: only names, as many as the next line has cells. */
function beginsOther(text: string, next: string): boolean {
  return (
    /^[a-z_@()*\t ]+$/i.test(text) &&
    !isBlank(next) &&
    !isPrompt(next) &&
    next.split('\t').length === text.split('\t').length
  );
}
