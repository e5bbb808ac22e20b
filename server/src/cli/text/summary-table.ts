/** This module formats the tables of a summary for a terminal. */

import { punctuation, sanitizeLine } from '#core/base';
import { shortened, width } from '#core/model';
import { type Table, toValue } from '#core/present';
import type { PrintOptions } from '../output/check-text';
import { screen, wrapParagraph } from './screen';
import { formatTable } from './table';

/** Formats a table to fit the screen, by shortening its widest columns. A cell's note is printed inside the cell. */
export function fittedTable(
  { columns, rows }: Table,
  { style, language }: PrintOptions,
  maxRows: number,
  screenColumns = screen.columns,
): string[] {
  const cells = rows.slice(0, maxRows).map((row) =>
    row.map(toValue).map(({ text, note, status }) => ({
      text: sanitizeLine(note === undefined ? text : text + punctuation(language).remark(note)),
      status,
    })),
  );
  const widths = columns.map(({ title }, column) =>
    Math.max(width(title), ...cells.map((row) => width(row[column]?.text ?? ''))),
  );
  for (
    let excessWidth = widths.reduce((sum, columnWidth) => sum + columnWidth + 2, 0) - screenColumns;
    excessWidth > 0;
    excessWidth--
  ) {
    const widest = Math.max(...widths);
    widths[widths.lastIndexOf(widest)] = widest - 1;
  }
  const colouredRows = cells.map((row) =>
    row.map(({ text, status }, column) => style.status(status)(shortened(text, widths[column] ?? 0))),
  );
  const lines = [...formatTable(columns, colouredRows, style.faint), ...(rows.length > maxRows ? ['…'] : [])];
  return lines.map((line) => `  ${line}`);
}

/** Continues each plain text of the last column in further rows, so that the table fits the screen after `indent` columns. */
export function withWrappedLastColumn({ columns, rows }: Table, indent: number): Table {
  const others = columns.slice(0, -1);
  const start = others.reduce(
    (sum, { title }, column) =>
      sum + 2 + Math.max(width(title), ...rows.map((row) => width(toValue(row[column] ?? '').text))),
    indent,
  );
  return {
    columns,
    rows: rows.flatMap((row) => {
      const last = row[others.length];
      if (typeof last !== 'string' || start + width(last) <= screen.columns) return [row];
      return wrapParagraph(last, { indent: start }).map((line, index) => [
        ...(index === 0 ? row.slice(0, -1) : others.map(() => '')),
        line,
      ]);
    }),
  };
}

/** Formats a table in full, with each distinct note as a footnote. */
export function fullTable({ columns, rows }: Table, { style }: PrintOptions): string[] {
  const footnoteNumbers = new Map<string, number>();
  const colouredRows = rows.map((row) =>
    row.map(toValue).map(({ text, note, status, isStrong }) => {
      const cell = (isStrong ? style.strong : style.status(status))(sanitizeLine(text));
      if (note === undefined) return cell;
      if (!footnoteNumbers.has(note)) footnoteNumbers.set(note, footnoteNumbers.size + 1);
      return `${cell} ${style.faint(`${footnoteNumbers.get(note)})`)}`;
    }),
  );
  const footnotes = [...footnoteNumbers].map(
    ([note, number]) => `${style.faint(`${number})`)} ${sanitizeLine(note)}`,
  );
  return formatTable(columns, colouredRows, style.faint)
    .concat(footnotes)
    .map((line) => `  ${line}`);
}
