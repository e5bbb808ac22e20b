/**
 * Parses tab-separated rows, as `mysql -B` prints them, CSV with commas or semicolons, and tables that have bars but no
 * frame, as in Markdown, DBeaver and psql. The text is pasted, so other lines may stand between and after the rows. In
 * this file, "comment" means the cell TABLE_COMMENT or the text of a variable, which may span lines.
 */

import { message } from '../../../base/messages/message';
import {
  brokenBlock,
  type OutputBlock,
  type PastePosition,
  rowOf,
  warnIfUnterminated,
} from '../terminal/block';
import { isBlank, isPrompt, nextNonBlank, type TerminalLine } from '../terminal/lines';
import { messages } from '../terminal/messages';
import { type DelimitedRecord, type RecordLayout, recordAt, splitCells } from './records';
import { RowShape } from './row-shape';
import { addStray, isOtherOutput, withStrayLines } from './stray';
import {
  isFreeText,
  isRule,
  isTextVariable,
  type PastedTable,
  type ReaderFor,
  rowsInSet,
  valueColumnOf,
} from './table';

/** Matches a header up to its first delimiter. The first column may number the rows, and be named `#` or not at all. */
const headerStart = /^"?(?:# ?\w{0,41}|(?!\d)[\p{L}\w .]{0,41})"? {0,200}([\t;,|])/u;
const maxHeaderLength = 16_384;

/** The state of reading one table. */
interface TableContext {
  readonly lines: readonly TerminalLine[];
  readonly layout: RecordLayout;
  /** What the rows so far look like: their width, and the columns that hold figures, such as numbers or addresses. */
  readonly shape: RowShape;
  /** Returns whether a line is the header of a table that the import can read. */
  readonly isKnownHeader: (index: number) => boolean;
}

/**
 * Reads a delimited table, or returns undefined if the given line is not a known header. Lines inside the table are
 * never dropped silently: each is read as a row, causes an error, or is named in a warning.
 */
export function readDelimited(
  { lines, lineIndex }: PastePosition,
  readerFor: ReaderFor,
): OutputBlock | undefined {
  // psql indents its header, so such a table is first noticed at the rule below it.
  const isBelowHeader = isRule(lines[lineIndex]?.text ?? '') && lines[lineIndex - 1]?.text.startsWith(' ');
  const headerIndex = isBelowHeader ? lineIndex - 1 : lineIndex;
  const layout = headerAt(lines, headerIndex);
  const reader = layout && readerFor(layout.columns);
  if (layout === undefined || reader === undefined) return undefined;
  const { columns } = layout;
  const isKnownHeader = (index: number) => readerFor(headerAt(lines, index)?.columns ?? []) !== undefined;
  const shape = new RowShape(layout);
  const context = { lines, layout, shape, isKnownHeader };
  const rows: PastedTable['rows'][number][] = [];
  const strayLineNumbers: number[] = [];
  // Set if more rows follow after the output of another command: the line number of the first such row.
  let detachedRowsLine: number | undefined;
  let end = headerIndex + 1;
  for (let index = nextNonBlank(lines, end); index < lines.length; index = nextNonBlank(lines, end)) {
    if (isKnownHeader(index)) break;
    if (layout.delimiter === '|' && isRule(lines[index]?.text ?? '')) {
      end = index + 1;
      continue;
    }
    if (startsOtherTable(context, index)) break;
    const record = rowAt(context, index);
    if (record !== undefined) {
      const { cells } = record;
      shape.learn(cells);
      if (cells.some(Boolean)) rows.push({ cells: rowOf(columns, cells), line: lines[index]?.number ?? 0 });
      end = record.end;
      continue;
    }
    // This line is not a row. It may continue the comment of the row above, because `mysql -B --raw` does not escape
    // line breaks.
    const isInComment =
      isTextVariable(rows.at(-1)?.cells) ||
      (layout.delimiter === '\t' &&
        columns.at(-1) === 'table_comment' &&
        !!rows.at(-1)?.cells.get('table_comment'));
    const nextRowIndex = findNextRow(context, index);
    const linesBeforeNextRow = lines.slice(index, nextRowIndex ?? index);
    // The table ends here if no row follows, or if other output comes before the next row.
    if (nextRowIndex === undefined || linesBeforeNextRow.some(({ text }) => isOtherOutput(text))) {
      if (isTruncatedRow(context, index, isInComment))
        return brokenBlock(lines, index, message(messages.badRow));
      detachedRowsLine = nextRowIndex === undefined ? undefined : lines[nextRowIndex]?.number;
      break;
    }
    // Otherwise skip the lines before the next row. A damaged row among them is an error.
    const damagedOffset = linesBeforeNextRow.findIndex(({ text }) => shape.isDamagedRow(text, isInComment));
    if (damagedOffset >= 0) return brokenBlock(lines, index + damagedOffset, message(messages.badRow));
    if (!isInComment) addStray(strayLineNumbers, linesBeforeNextRow);
    end = nextRowIndex;
  }
  // A comment that lists columns is no table.
  if (rows.length === 0 && lines[headerIndex]?.text.startsWith('# ')) return undefined;
  if (rows.length === 0) return brokenBlock(lines, headerIndex, message(messages.badRow));
  const footerIndex = nextNonBlank(lines, end);
  const count = rowsInSet(lines[footerIndex]?.text) ?? 0;
  if (count > rows.length)
    return brokenBlock(lines, footerIndex, message(messages.rowCount, { count, found: rows.length }));
  const block = {
    end,
    content: withStrayLines(reader({ columns, rows }), strayLineNumbers, detachedRowsLine),
  };
  const endsInBar = layout.delimiter === '|' && columns.at(-1) === '';
  return endsInBar || isFreeText(columns.at(-1)) ? block : warnIfUnterminated(lines, block);
}

function headerAt(lines: readonly TerminalLine[], index: number): RecordLayout | undefined {
  const text = lines[index]?.text ?? '';
  const delimiter = text.length > maxHeaderLength ? undefined : headerStart.exec(text)?.[1];
  if (delimiter !== '\t' && delimiter !== ',' && delimiter !== ';' && delimiter !== '|') return undefined;
  // The list of columns in a SELECT looks like a header too. Accept such a line only if the next line has values.
  if (delimiter === ',' && /^(?:# )?\w+ *, |[^,], *$/.test(text)) {
    const nextCells = splitCells(lines[nextNonBlank(lines, index + 1)]?.text ?? '', delimiter);
    const isValue = (cell: string) =>
      /^(?:[\d.E+]+|NULL|(?:NON)?CLUSTERED|CREATE .*)$|:\d+'?$|^'\d+'$/.test(cell);
    if (!nextCells.some(isValue)) return undefined;
  }
  // MySQL Workbench puts `# ` before the first name, and Jira doubles the bars of a header.
  const names = text.replace(/^# (?=\w)/, '').replaceAll('||', '|');
  return { delimiter, columns: splitCells(names, delimiter).map((name) => name.toLowerCase()) };
}

/** Returns whether a line is the header of another table with bars: it has no figures, and a rule stands below it. */
function startsOtherTable({ lines, layout, shape }: TableContext, index: number): boolean {
  const text = lines[index]?.text ?? '';
  return (
    layout.delimiter === '|' &&
    isRule(lines[index + 1]?.text ?? '') &&
    text.includes('|') &&
    !shape.hasFigures(splitCells(text, '|'))
  );
}

function rowAt({ lines, layout, shape }: TableContext, index: number): DelimitedRecord | undefined {
  const text = lines[index]?.text ?? '';
  // Editors also trim the tab before the empty value of a variable, which leaves only its name.
  if (/^\w+_\w+$/.test(text) && valueColumnOf(layout.columns) !== undefined && index < lines.length - 1)
    return { cells: [text, ''], end: index + 1 };
  if (!text.includes(layout.delimiter)) return undefined;
  const record = recordAt(lines, index, layout);
  if (record === undefined) return undefined;
  const { cells, end } = record;
  // Editors trim the tab before an empty comment, so such a row may lack its last cell.
  const isTrimmed =
    cells.length === layout.columns.length - 1 &&
    layout.columns.at(-1) === 'table_comment' &&
    end < lines.length;
  if (!shape.hasWidth(cells) && !isTrimmed) return undefined;
  // A row about the database `mysql` can look like a prompt. It still counts as a row if it has figures.
  return isOtherOutput(text) && !shape.hasFigures(cells) ? undefined : record;
}

/** Returns the index of the next line that is a row, or undefined if another result's header comes first. */
function findNextRow(context: TableContext, from: number): number | undefined {
  const { lines, layout, shape, isKnownHeader } = context;
  for (let index = from + 1; index < lines.length; index++) {
    if (isKnownHeader(index) || startsOtherTable(context, index)) return undefined;
    const cells = rowAt(context, index)?.cells;
    if (cells === undefined) continue;
    if (shape.hasFigures(cells)) return index;
    if (shape.isOtherHeader(cells)) return undefined;
    // Commas occur in any text, but a line with tabs is likely a row.
    if (layout.delimiter === '\t') return index;
  }
  return undefined;
}

/** Returns whether the first line after the last row is a truncated row, and not other output. */
function isTruncatedRow(context: TableContext, index: number, isInComment: boolean): boolean {
  const { lines, layout, shape } = context;
  const text = lines[index]?.text ?? '';
  if (isOtherOutput(text) || isOtherResultHeader(text, lines[index + 1]?.text ?? '')) return false;
  if (isBlank(lines[index - 1]?.text ?? ''))
    return shape.isDamagedRow(text, isInComment) && shape.hasFigures(splitCells(text, layout.delimiter));
  // A single word may be the start of a truncated row. After a comment, however, it is taken as part of the comment,
  // unless it is the very end of the text.
  const isLoneWord = /^"?[\w.:-]+"?$/.test(text) && !(isInComment && index < lines.length - 1);
  return isLoneWord || shape.isDamagedRow(text, isInComment);
}

/**
 * Returns whether a line is the header of another `mysql -B` result: it has only names, and the next line has the same
 * number of cells.
 */
function isOtherResultHeader(text: string, next: string): boolean {
  return (
    /^[a-z_@()*\t ]+$/i.test(text) &&
    !isBlank(next) &&
    !isPrompt(next) &&
    next.split('\t').length === text.split('\t').length
  );
}
