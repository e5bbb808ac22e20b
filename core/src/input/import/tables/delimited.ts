/** Rows with tabs, as `mysql -B` prints them, and a spreadsheet's CSV with commas or semicolons. */

import { dsvFormat } from 'd3-dsv';
import { message } from '../../../base/messages/message';
import { type Block, broken, type Position, rowOf, withOpenEnd } from '../terminal/block';
import { isBlank, isPrompt, type Line, nextFilled } from '../terminal/lines';
import { messages } from '../terminal/messages';
import { isFreeText, type ReaderFor, type Table } from './table';

const headerStart = /^"?[a-z_][\w ]{0,40}"?([\t;,])/i;
const batchEscapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', '0': '\0', '\\': '\\' };

export function readDelimited({ lines, at }: Position, readerFor: ReaderFor): Block | undefined {
  const header = headerOf(lines[at]?.text ?? '');
  const reader = header && readerFor(header.columns);
  if (header === undefined || reader === undefined) return undefined;
  const { columns, delimiter } = header;
  const rows: Table['rows'][number][] = [];
  let index = at + 1;
  while (index < lines.length) {
    const { text = '', number = 0 } = lines[index] ?? {};
    if (isPrompt(text) || readerFor(headerOf(text)?.columns ?? []) !== undefined) break;
    if (isBlank(text)) {
      // Some pastes have an empty line after each row.
      const next = nextFilled(lines, index);
      if (split(lines[next]?.text ?? '', delimiter).length !== columns.length) break;
      index = next;
      continue;
    }
    // One word may be what is left of a row. Other text without a delimiter is other output.
    if (!text.includes(delimiter) && !/^"?[\w.:-]+"?$/.test(text)) break;
    if (beginsOther(text, lines[index + 1]?.text ?? '', columns.length)) break;
    const end = endOfRecord(lines, index, delimiter);
    if (end === undefined) return broken(lines, index, message(messages.badRow));
    const record = lines.slice(index, end).map((line) => line.text);
    const cells = split(record.join('\n'), delimiter);
    // Editors trim the tab before an empty comment.
    const isTrimmed =
      cells.length === columns.length - 1 && columns.at(-1) === 'table_comment' && end < lines.length;
    if (cells.length !== columns.length && !isTrimmed) return broken(lines, index, message(messages.badRow));
    if (cells.some((cell) => cell !== '')) rows.push({ cells: rowOf(columns, cells), line: number });
    index = end;
  }
  if (rows.length === 0) return broken(lines, at, message(messages.badRow));
  const block = { end: index, read: reader({ columns, rows }) };
  return isFreeText(columns.at(-1)) ? block : withOpenEnd(lines, block);
}

function headerOf(text: string): { columns: string[]; delimiter: string } | undefined {
  const delimiter = headerStart.exec(text)?.[1];
  // A list of columns in a query has spaces after its commas.
  if (delimiter === undefined || (delimiter === ',' && /^\w+, |,$/.test(text) && !/,,$/.test(text)))
    return undefined;
  return { delimiter, columns: split(text, delimiter).map((name) => name.toLowerCase()) };
}

/** Whether the line is the header of another result: names alone, as many as the next line has cells. */
function beginsOther(text: string, next: string, width: number): boolean {
  const count = text.split('\t').length;
  return (
    count !== width &&
    /^[a-z_@()*\t ]+$/i.test(text) &&
    !isBlank(next) &&
    !isPrompt(next) &&
    next.split('\t').length === count
  );
}

function split(record: string, delimiter: string): string[] {
  if (delimiter !== '\t') return (dsvFormat(delimiter).parseRows(record)[0] ?? []).map((cell) => cell.trim());
  return record.split('\t').map((cell) =>
    // A spreadsheet quotes cells that `mysql` would escape.
    /^".*"$/s.test(cell)
      ? cell.slice(1, -1).replaceAll('""', '"')
      : cell.replace(/\\([nt0\\])/g, (all, letter: string) => batchEscapes[letter] ?? all).trim(),
  );
}

/** A record goes on while a quote is open, or a statement of `mysql --raw`. Undefined where a quote never closes. */
function endOfRecord(lines: readonly Line[], from: number, delimiter: string): number | undefined {
  const first = lines[from]?.text ?? '';
  if (delimiter === '\t' && !/\t"CREATE /.test(first)) {
    if (!/\tCREATE .*\($/.test(first)) return from + 1;
    let end = from + 1;
    while (/^(?:[ ()]|PARTITION|\/\*)/.test(lines[end]?.text ?? '')) end++;
    return end;
  }
  let quotes = 0;
  for (let index = from; index < lines.length; index++) {
    quotes += (lines[index]?.text ?? '').split('"').length - 1;
    if (quotes % 2 === 0) return index + 1;
  }
  return undefined;
}
