/** Splits one delimited record into cells. A record may span several lines. */

import { dsvFormat } from 'd3-dsv';
import { isPrompt, type Line } from '../terminal/lines';
import { isFreeText } from './table';

export type Delimiter = '\t' | ',' | ';';

export interface Layout {
  readonly delimiter: Delimiter;
  /** The column names in lower case. A column without a name is empty. */
  readonly columns: readonly string[];
}

export interface DelimitedRecord {
  readonly cells: readonly string[];
  /** The index of the first line after the record. */
  readonly end: number;
}

/** The longest line that is split, far above any `CREATE TABLE`. The cells of a longer line could fill the memory. */
const lengthMost = 2 * 2 ** 20;
const batchEscapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', '0': '\0', '\\': '\\' };
const inQuotes = '[^"]*(?:""[^"]*)*';
const openToEnd = new RegExp(`^${inQuotes}$`);

function syntaxOf(delimiter: Delimiter) {
  return {
    parser: dsvFormat(delimiter),
    quotedCell: new RegExp(`(^|${delimiter}) *("${inQuotes}") *(?=${delimiter}|$)`, 'g'),
    quote: new RegExp(`(?:^|${delimiter}) *"`),
  };
}

const syntaxes = { '\t': syntaxOf('\t'), ',': syntaxOf(','), ';': syntaxOf(';') };

/** Returns the cells of a text, without the spaces and quotes around them. */
export function cellsOf(text: string, delimiter: Delimiter): string[] {
  if (text.length > lengthMost) return [];
  const { parser, quotedCell } = syntaxes[delimiter];
  // `mysql -B` uses backslash escapes instead of quoting, so its quotes are plain text.
  if (delimiter === '\t' && quotingOf(text, delimiter) !== 'closed') return text.split('\t').map(unescaped);
  return (parser.parseRows(text.replace(quotedCell, '$1$2'))[0] ?? []).map((cell) => cell.trim());
}

/** Returns the record that begins at a line, or undefined if a CSV quote does not close at the end of a cell. */
export function recordAt(lines: readonly Line[], from: number, layout: Layout): DelimitedRecord | undefined {
  const quoted = quotedRecord(lines, from, layout.delimiter);
  if (layout.delimiter !== '\t') return quoted;
  const { length: width } = layout.columns;
  if (quoted?.cells.length !== width || isRawStatement(lines[from]?.text ?? ''))
    return rawRecord(lines, from, layout);
  if (quoted.end === from + 1 || joined(lines, from, quoted.end).split('\t').length === width) return quoted;
  // A comment of `mysql -B` may begin with a quote, which must not join the rows up to the next quote.
  const raw = rawRecord(lines, from, layout);
  return raw.cells.length === width ? raw : quoted;
}

function isRawStatement(text: string): boolean {
  return text.endsWith('(') && text.includes('\tCREATE ');
}

function unescaped(cell: string): string {
  return cell.replace(/\\([nt0\\])/g, (all, letter: string) => batchEscapes[letter] ?? all).trim();
}

/**
 * Returns the state of a text's quoting. Only a quote at the start of a cell counts (RFC 4180), so `5" disks` is
 * plain text.
 */
function quotingOf(text: string, delimiter: Delimiter): 'none' | 'closed' | 'open' | 'broken' {
  const { quotedCell, quote } = syntaxes[delimiter];
  if (text.length > lengthMost) return 'broken';
  if (!quote.test(text)) return 'none';
  const rest = text.replace(quotedCell, '$1');
  const open = quote.exec(rest);
  if (open === null) return 'closed';
  return openToEnd.test(rest.slice(open.index + open[0].length)) ? 'open' : 'broken';
}

function quotedRecord(
  lines: readonly Line[],
  from: number,
  delimiter: Delimiter,
): DelimitedRecord | undefined {
  for (let index = from; index < lines.length; index++) {
    const quoting = quotingOf((index === from ? '' : '"') + (lines[index]?.text ?? ''), delimiter);
    if (quoting === 'broken') return undefined;
    if (quoting !== 'open')
      return { cells: cellsOf(joined(lines, from, index + 1), delimiter), end: index + 1 };
  }
  return undefined;
}

/** Reads a record of `mysql -B --raw`, which does not escape the line breaks and tabs in a comment or a statement. */
function rawRecord(lines: readonly Line[], from: number, { columns }: Layout): DelimitedRecord {
  const text = (index: number) => lines[index]?.text ?? '';
  const free = columns.findIndex(isFreeText);
  let end = from + 1;
  if (isRawStatement(text(from))) {
    while (/^(?:[ ()]|PARTITION|\/\*)/.test(text(end))) end++;
  } else if (free < columns.length - 1 && text(from).split('\t', free + 2).length === free + 1) {
    // The rest of the row follows the last line of the comment.
    let last = end;
    while (last < lines.length && !text(last).includes('\t') && !isPrompt(text(last))) last++;
    if (text(last).split('\t').length === columns.length - free) end = last + 1;
  }
  const record = joined(lines, from, end);
  const cells = record.length > lengthMost ? [] : record.split('\t').map(unescaped);
  const extra = cells.length - columns.length;
  // Very many extra cells may be two rows that lost their line break, so they are not merged.
  if (free < 0 || extra <= 0 || extra >= columns.length - 1) return { cells, end };
  return { cells: cells.toSpliced(free, extra + 1, cells.slice(free, free + extra + 1).join('\t')), end };
}

function joined(lines: readonly Line[], from: number, end: number): string {
  return lines
    .slice(from, end)
    .map(({ text }) => text)
    .join('\n');
}
