import { padEnd, padStart, width } from '#core/model';
import type { Column } from '#core/present';

/** Formats a table with columns two spaces apart. Cells may contain colour codes and wide characters. */
export function formatTable(
  columns: readonly Column[],
  rows: readonly (readonly string[])[],
  paintHeader: (text: string) => string,
): string[] {
  const widths = columns.map(({ title }, column) =>
    rows.reduce((widest, row) => Math.max(widest, width(row[column] ?? '')), width(title)),
  );
  const formatRow = (cells: readonly string[]) =>
    columns
      .map(({ align }, column) =>
        (align === 'right' ? padStart : padEnd)(cells[column] ?? '', widths[column] ?? 0),
      )
      .join('  ')
      .trimEnd();
  return [paintHeader(formatRow(columns.map(({ title }) => title))), ...rows.map(formatRow)];
}
