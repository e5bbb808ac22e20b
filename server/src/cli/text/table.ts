import { padEnd, padStart, width } from '#core/model';
import type { Column } from '#core/present';

/** Formats a table with columns two spaces apart. Cells may contain colour codes and wide characters. */
export function table(
  columns: readonly Column[],
  rows: readonly (readonly string[])[],
  paintHead: (text: string) => string,
): string[] {
  const widths = columns.map(({ title }, at) =>
    rows.reduce((widest, row) => Math.max(widest, width(row[at] ?? '')), width(title)),
  );
  const line = (cells: readonly string[]) =>
    columns
      .map(({ align }, at) => (align === 'right' ? padStart : padEnd)(cells[at] ?? '', widths[at] ?? 0))
      .join('  ')
      .trimEnd();
  return [paintHead(line(columns.map(({ title }) => title))), ...rows.map(line)];
}
