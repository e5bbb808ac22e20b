/** Splits the rows of a kubectl table into cells, whether their spaces were kept, turned into tabs or collapsed. */

/** Returns the titles of a header in lower case. */
export function titlesIn(header: string): string[] {
  return header.toLowerCase().match(/nominated node|readiness gates|[^\s|]+/g) ?? [];
}

/** Returns the cells of a row, one for each title, or undefined if the row does not show where they begin. */
export function exactCells(header: string, row: string): string[] | undefined {
  const count = titlesIn(header).length;
  if (header.startsWith('|')) return fitting(row.trim().split('|').slice(1, -1), count);
  if (!header.includes('\t') && !row.includes('\t')) return cellsBelowTitles(header, row, count);
  // A spreadsheet puts one tab between two cells. An editor may also replace the padding with tabs.
  const isDelimited = header.split('\t').length === count;
  return (
    (isDelimited ? fitting(row.split('\t'), count) : undefined) ??
    cellsBelowTitles(withoutTabs(header), withoutTabs(row), count)
  );
}

/** Returns the words of a row. RESTARTS may read `3 (2d ago)` or `3 (<invalid> ago)`, which counts as one word. */
export function wordsIn(row: string): string[] {
  return row.match(/[^\s|]+(?:\s+\([^()]* ago\))?/g) ?? [];
}

function fitting(cells: readonly string[], count: number): string[] | undefined {
  return cells.length === count ? cells.map((cell) => cell.trim()) : undefined;
}

/** kubectl starts each cell exactly below its title, and keeps titles at least two spaces apart. */
function cellsBelowTitles(header: string, row: string, count: number): string[] | undefined {
  const starts = [...header.matchAll(/\S+(?: \S+)*/g)].map(({ index }) => index);
  if (starts.length !== count) return undefined;
  const cells = starts.map((start, column) => row.slice(start, starts[column + 1]));
  const isAligned = (cell: string, column: number) =>
    !/^ +\S/.test(cell) && (!cells[column + 1] || cell.endsWith('  '));
  return cells.every(isAligned) ? fitting(cells, count) : undefined;
}

const tabWidth = 8;

function withoutTabs(line: string): string {
  return line
    .split('\t')
    .reduce((text, next) => text + ' '.repeat(tabWidth - (text.length % tabWidth)) + next);
}
