/** This module formats the tables of a summary for a terminal. */

import { punctuation, sanitizeLine } from '#core/base';
import { shortened, width } from '#core/model';
import { type Table, toValue } from '#core/present';
import type { Print } from '../output/check-text';
import { screen } from './screen';
import { table } from './table';

/** Formats a table with notes inside their cells. The widest columns are shortened until the table fits the screen. */
export function fittedTable(
  { columns, rows }: Table,
  { style, language }: Print,
  rowsMost: number,
): string[] {
  const cells = rows.slice(0, rowsMost).map((row) =>
    row.map(toValue).map(({ text, note, status }) => ({
      text: sanitizeLine(note === undefined ? text : text + punctuation(language).remark(note)),
      status,
    })),
  );
  const widths = columns.map(({ title }, at) =>
    Math.max(width(title), ...cells.map((row) => width(row[at]?.text ?? ''))),
  );
  for (let over = widths.reduce((sum, one) => sum + one + 2, 0) - screen.columns; over > 0; over--) {
    const widest = Math.max(...widths);
    widths[widths.lastIndexOf(widest)] = widest - 1;
  }
  const painted = cells.map((row) =>
    row.map(({ text, status }, at) => style.status(status)(shortened(text, widths[at] ?? 0))),
  );
  const lines = [...table(columns, painted, style.faint), ...(rows.length > rowsMost ? ['…'] : [])];
  return lines.map((line) => `  ${line}`);
}

/** Formats a table in full, with each distinct note as a footnote. */
export function fullTable({ columns, rows }: Table, { style }: Print): string[] {
  const notes = new Map<string, number>();
  const painted = rows.map((row) =>
    row.map(toValue).map(({ text, note, status }) => {
      const cell = style.status(status)(sanitizeLine(text));
      if (note === undefined) return cell;
      if (!notes.has(note)) notes.set(note, notes.size + 1);
      return `${cell} ${style.faint(`${notes.get(note)})`)}`;
    }),
  );
  const below = [...notes].map(([note, number]) => `${style.faint(`${number})`)} ${sanitizeLine(note)}`);
  return table(columns, painted, style.faint)
    .concat(below)
    .map((line) => `  ${line}`);
}
