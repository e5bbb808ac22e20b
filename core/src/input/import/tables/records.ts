/**
 * Splits one record of CSV, of tab-separated `mysql -B` output or of a table with bars into cells. A record may span
 * several lines. Two kinds of cell hold free text: a *comment* is the value of the column TABLE_COMMENT, and a *statement* is the text that
 * `SHOW CREATE TABLE` prints.
 */

import { dsvFormat } from 'd3-dsv';
import { isPrompt, type TerminalLine } from '../terminal/lines';
import { isFreeText } from './table';

export type Delimiter = '\t' | ',' | ';' | '|';

export interface RecordLayout {
  readonly delimiter: Delimiter;
  /** The column names in lower case. A column without a name is empty. */
  readonly columns: readonly string[];
}

export interface DelimitedRecord {
  readonly cells: readonly string[];
  /** The index of the first line after the record. */
  readonly end: number;
}

/** Longer lines are not split, because their cells could exhaust the memory. Any `CREATE TABLE` is far shorter. */
const maxLineLength = 2 * 2 ** 20;
const batchEscapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', '0': '\0', '\\': '\\' };
/** Matches the content of a quoted cell, where `""` stands for one quote. */
const inQuotes = '[^"]*(?:""[^"]*)*';
/** Matches the text after an opening quote that is not closed. */
const openToEnd = new RegExp(`^${inQuotes}$`);

/** Matches a cell that MySQL Workbench has copied: an SQL string or NULL. */
const sqlLiteral = /'((?:[^'\\]|\\.)*)'(?:, |$)|NULL(?:, |$)/gy;

/** The delimiters of the formats that may put a cell in quotes. */
export type CsvDelimiter = Exclude<Delimiter, '|'>;

function syntaxOf(delimiter: CsvDelimiter) {
  return {
    parser: dsvFormat(delimiter),
    quotedCell: new RegExp(`(^|${delimiter}) *("${inQuotes}") *(?=${delimiter}|$)`, 'g'),
    quote: new RegExp(`(?:^|${delimiter}) *"`),
  };
}

const syntaxes = { '\t': syntaxOf('\t'), ',': syntaxOf(','), ';': syntaxOf(';') };

/** Returns the cells of a text, without the spaces and quotes around them. */
export function splitCells(text: string, delimiter: Delimiter): string[] {
  if (text.length > maxLineLength) return [];
  if (delimiter === '|') return text.split(/(?<!\\)\|/).map(withoutMarkdown);
  const { parser, quotedCell } = syntaxes[delimiter];
  // `mysql -B` uses backslash escapes instead of quoting, so its quotes are plain text.
  if (delimiter === '\t' && quotingOf(text, delimiter) !== 'closed') return text.split('\t').map(unescaped);
  return (parser.parseRows(text.replace(quotedCell, '$1$2'))[0] ?? []).map((cell) => cell.trim());
}

/** Returns the rows of a whole CSV file. `clean` is applied to each cell. */
export function splitCsv(text: string, delimiter: CsvDelimiter, clean: (cell: string) => string): string[][] {
  return syntaxes[delimiter].parser.parseRows(text, (row) => row.map(clean));
}

/** Returns the record that begins at a line, or undefined if a CSV quote does not close at the end of a cell. */
export function recordAt(
  lines: readonly TerminalLine[],
  from: number,
  layout: RecordLayout,
): DelimitedRecord | undefined {
  const { delimiter } = layout;
  const text = lines[from]?.text ?? '';
  if (delimiter === '|') return { cells: splitCells(text, delimiter), end: from + 1 };
  const quoted = quotedRecord(lines, from, delimiter);
  if (delimiter !== '\t') {
    const cells = sqlLiterals(text) ?? (quoted ? undefined : backslashQuotedCells(text, delimiter));
    return cells ? { cells, end: from + 1 } : quoted;
  }
  const { length: width } = layout.columns;
  // Tab-separated text may or may not use quoting. Treat quotes as plain text if quoting gives the wrong cell count.
  if (quoted?.cells.length !== width || startsRawStatement(text)) return rawRecord(lines, from, layout);
  const quotedTabs = joined(lines, from, quoted.end).split('\t').length - width;
  if (quoted.end === from + 1 || quotedTabs === 0) return quoted;
  // A quoted cell seems to span several lines. But it may be a table comment that merely begins with a quote. So treat
  // quotes as plain text if that gives the right cell count, or if the cell could hide a whole row.
  const raw = rawRecord(lines, from, layout);
  return raw.cells.length === width || quotedTabs >= width - 1 ? raw : quoted;
}

/** Returns the cells of a row that consists of SQL literals, or undefined for any other text. */
function sqlLiterals(text: string): string[] | undefined {
  const matches = text.length > maxLineLength ? [] : [...text.matchAll(sqlLiteral)];
  return matches.length > 1 && matches.map(([whole]) => whole).join('') === text
    ? matches.map(([, value = 'NULL']) => value.replace(/\\(['"\\])/g, '$1'))
    : undefined;
}

/** Returns the cells of a CSV row that has `\"` for a quote within a cell, as `SELECT … INTO OUTFILE` writes it. */
function backslashQuotedCells(text: string, delimiter: CsvDelimiter): string[] | undefined {
  const doubled = text.replaceAll('\\"', '""');
  return quotingOf(doubled, delimiter) === 'closed' ? splitCells(doubled, delimiter) : undefined;
}

/** Removes the bold or code marks around a cell, and the backslashes with which DataGrip escapes Markdown's signs. */
function withoutMarkdown(cell: string): string {
  return cell
    .trim()
    .replace(/^(\*\*|`)([^*`]*)\1$/, '$2')
    .replace(/\\([\\|`*_()[\]~])/g, '$1');
}

/** Returns true for the first line of a `CREATE` statement whose line breaks are not escaped. */
function startsRawStatement(text: string): boolean {
  return text.endsWith('(') && text.includes('\tCREATE ');
}

function unescaped(cell: string): string {
  return cell.replace(/\\([nt0\\])/g, (sequence, letter: string) => batchEscapes[letter] ?? sequence).trim();
}

/**
 * Returns how a text is quoted:
 *
 * - `none`: it has no quoted cell.
 * - `closed`: all its quoted cells are closed.
 * - `open`: a quoted cell is still open at its end.
 * - `broken`: a closing quote is in the middle of a cell.
 *
 * Only a quote at the start of a cell opens a quoted cell (RFC 4180), so `5" disks` is plain text.
 */
function quotingOf(text: string, delimiter: CsvDelimiter): 'none' | 'closed' | 'open' | 'broken' {
  const { quotedCell, quote } = syntaxes[delimiter];
  if (text.length > maxLineLength) return 'broken';
  if (!quote.test(text)) return 'none';
  const rest = text.replace(quotedCell, '$1');
  const openingQuote = quote.exec(rest);
  if (openingQuote === null) return 'closed';
  return openToEnd.test(rest.slice(openingQuote.index + openingQuote[0].length)) ? 'open' : 'broken';
}

function quotedRecord(
  lines: readonly TerminalLine[],
  from: number,
  delimiter: CsvDelimiter,
): DelimitedRecord | undefined {
  for (let index = from; index < lines.length; index++) {
    // A later line continues an open cell, so it is checked with an opening quote before it.
    const quoting = quotingOf((index === from ? '' : '"') + (lines[index]?.text ?? ''), delimiter);
    if (quoting === 'broken') return undefined;
    if (quoting !== 'open')
      return { cells: splitCells(joined(lines, from, index + 1), delimiter), end: index + 1 };
  }
  return undefined;
}

/** Reads a record of `mysql -B --raw`, which does not escape the line breaks and tabs in a comment or a statement. */
function rawRecord(lines: readonly TerminalLine[], from: number, { columns }: RecordLayout): DelimitedRecord {
  const textAt = (index: number) => lines[index]?.text ?? '';
  const freeTextColumn = columns.findIndex(isFreeText);
  let end = from + 1;
  if (startsRawStatement(textAt(from))) {
    while (/^(?:[ ()]|PARTITION|\/\*)/.test(textAt(end))) end++;
  } else if (
    freeTextColumn < columns.length - 1 &&
    textAt(from).split('\t', freeTextColumn + 2).length === freeTextColumn + 1
  ) {
    // The line ends inside the comment, although more columns must follow. Look for them on the comment's last line,
    // which is the next line with a tab.
    let lastIndex = end;
    while (lastIndex < lines.length && !textAt(lastIndex).includes('\t') && !isPrompt(textAt(lastIndex)))
      lastIndex++;
    if (textAt(lastIndex).split('\t').length === columns.length - freeTextColumn) end = lastIndex + 1;
  }
  const record = joined(lines, from, end);
  const cells = record.length > maxLineLength ? [] : record.split('\t').map(unescaped);
  const extraCells = cells.length - columns.length;
  // Extra cells usually come from tabs in the free text, so they are merged into that cell. But `columns.length - 1` or
  // more extra cells may be a second row after a lost line break, and are left alone.
  if (freeTextColumn < 0 || extraCells <= 0 || extraCells >= columns.length - 1) return { cells, end };
  return {
    cells: cells.toSpliced(
      freeTextColumn,
      extraCells + 1,
      cells.slice(freeTextColumn, freeTextColumn + extraCells + 1).join('\t'),
    ),
    end,
  };
}

function joined(lines: readonly TerminalLine[], from: number, end: number): string {
  return lines
    .slice(from, end)
    .map(({ text }) => text)
    .join('\n');
}
