/** This module formats the tables of a summary for a terminal. */

import { punctuation, sanitizeLine } from '#core/base';
import { width, wrapped } from '#core/model';
import { type Table, toValue, type Value } from '#core/present';
import type { PrintOptions } from '../output/check-text';
import { screen } from './screen';
import { formatTable } from './table';

/**
 * Formats a table to fit the screen. While it is too wide, its columns take their narrow forms, from right to left.
 * Only then are cells wrapped.
 */
export function fittedTable(table: Table, print: PrintOptions, screenColumns = screen.columns): string[] {
  let { columns, rows } = table;
  const sentences: string[] = [];
  for (const [index, column] of [...columns.entries()].reverse()) {
    const forms = [column, ...rows.map((row) => toValue(row[index] ?? ''))].flatMap(
      (one) => one.narrow ?? [],
    );
    if (forms.length === 0 || fits({ columns, rows }, print, screenColumns)) continue;
    sentences.unshift(...forms.map(({ sentence }) => sentence));
    columns = columns.with(index, { ...column, title: column.narrow?.text ?? column.title });
    rows = rows.map((row) => row.map((cell, at) => (at === index ? narrowCell(toValue(cell)) : cell)));
  }
  const below = [...new Set(sentences)].filter(Boolean).join(punctuation(print.language).sentence);
  return [
    ...wrappedTable({ columns, rows }, print, screenColumns),
    ...(below ? wrapped(sanitizeLine(below), screenColumns - 2).map((line) => `  ${line}`) : []),
  ];
}

const narrowCell = (cell: Value): Value => ({ ...cell, text: cell.narrow?.text ?? cell.text });

/** Returns true if no cell must be wrapped. Each row then takes one line, and so do the titles. */
function fits(table: Table, print: PrintOptions, screenColumns: number): boolean {
  return wrappedTable(table, print, screenColumns).length === table.rows.length + 1;
}

/** Formats a table, and wraps the cells of its widest columns if it is too wide. A cell's note is printed inside the cell. */
function wrappedTable(
  { columns, rows }: Table,
  { style, language }: PrintOptions,
  screenColumns: number,
): string[] {
  const cells = rows.map((row) =>
    row.map(toValue).map(({ text, note, status, isStrong }) => ({
      text: sanitizeLine(note === undefined ? text : text + punctuation(language).remark(note)),
      paint: isStrong ? style.strong : style.status(status),
    })),
  );
  const textsByColumn = columns.map((_, column) => cells.map((row) => row[column]?.text ?? ''));
  const widths = fittedWidths(columns, textsByColumn, screenColumns);
  const colouredRows = cells.flatMap((row) => {
    const linesByCell = row.map(({ text, paint }, column) => cellLines(text, widths[column] ?? 0).map(paint));
    const height = Math.max(...linesByCell.map(({ length }) => length));
    return Array.from({ length: height }, (_, line) => linesByCell.map((lines) => lines[line] ?? ''));
  });
  return formatTable(columns, colouredRows, style.faint).map((line) => `  ${line}`);
}

/** The further lines of a cell are indented, so that they do not look like another row. */
const cellIndent = '  ';

function cellLines(text: string, columns: number): string[] {
  if (width(text) <= columns) return [text];
  const [first = ''] = wrapped(text, columns);
  const rest = text.slice(first.length).trimStart();
  return [
    first,
    ...(rest ? wrapped(rest, columns - cellIndent.length) : []).map((line) => cellIndent + line),
  ];
}

/** Narrows the widest columns until the table fits. No column gets narrower than its title or its longest word. */
function fittedWidths(
  columns: Table['columns'],
  textsByColumn: readonly (readonly string[])[],
  screenColumns: number,
): number[] {
  const sizes = columns.map(({ title, isCommand }, column) => {
    const widthAt = (limit: number) =>
      Math.max(
        width(title),
        ...(textsByColumn[column] ?? []).flatMap((text) => cellLines(text, limit)).map(width),
      );
    return { now: widthAt(Number.POSITIVE_INFINITY), widthAt, isCommand };
  });
  const texts = sizes.filter(({ isCommand }) => !isCommand);
  let excess = texts.reduce((sum, { now }) => sum + now + 2, 0) - screenColumns;
  const narrowable = excess > 0 ? texts.map((size) => ({ size, least: size.widthAt(1) })) : [];
  for (; excess > 0; excess--) {
    const widest = narrowable
      .filter(({ size, least }) => size.now > least)
      .sort((a, b) => a.size.now - b.size.now)
      .at(-1);
    if (widest === undefined) break;
    widest.size.now--;
  }
  return sizes.map(({ now }) => now);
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
