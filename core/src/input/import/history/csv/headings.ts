/** Reads the rows of titles, groups, names and units above the values of a sheet into one heading for each column. */

import { groupBy } from '../../../../base/collections/maps';
import { isUnitRow, type SheetLayout, type SheetRow } from './layout';
import { isUnit, unitOf, withoutUnit } from './sizes';
import { isTimeName } from './times';

export interface Heading {
  /** The name for the user, such as `TiKV Used (GB)`. It ends in `#3` if the column needs its number to be told apart. */
  readonly name: string;
  /** The column's number, counted from 1. */
  readonly number: number;
  /** The texts above the column without their units, from the widest group down. */
  readonly labels: readonly string[];
  /** The unit of the cells that have none. */
  readonly unit: string | undefined;
}

/** Matches a cell that speaks of the whole sheet, although it stands above some columns like a group. */
const titlePattern = /report|\bunits?\b|报[表告]|表$|统计|台账|单位|(?:\S+ +){3}|\p{Script=Han}{9}/iu;

/** Matches the name of a count, to which the unit in a title does not apply. */
const countName =
  /^(?:no\.?|#|序号|(?:tikv )?(?:stores|nodes)|regions|rows|tables)$|\b(?:count|[qt]ps|connections)\b|数量?$/i;

/** Returns a heading for each column, including that of the times. */
export function headingsOf(rows: readonly SheetRow[], layout: SheetLayout): Heading[] {
  const { timeColumn, nameRow, firstRow } = layout;
  const cellsOf = (row: SheetRow) => row.filter((cell, column) => cell !== '' && column !== timeColumn);
  const top = nameRow < 0 ? firstRow : topOf(rows, layout);
  const header = rows.slice(top, firstRow).filter((row) => cellsOf(row).length > 0);
  // A row with a single unit may be one cell that was merged across all columns.
  const titles = [
    ...header.filter(
      (row) => cellsOf(row).length === 1 && row !== rows[nameRow] && isUnitRow(row, timeColumn),
    ),
    ...rows.slice(0, top),
  ];
  const sheetUnit = unitOf(titles.flat().join(' '));
  const width = Math.max(
    rows[nameRow < 0 ? firstRow : nameRow]?.length ?? 0,
    ...header.map(({ length }) => length),
  );
  let left: string[] = [];
  const headings = Array.from({ length: width }, (_, column) => {
    left = column === timeColumn ? [] : textsAbove(header, column, left);
    const texts = [...new Set(left.filter(Boolean))];
    const labels = texts.map(withoutUnit).filter(Boolean);
    const isCount = countName.test(labels.at(-1) ?? '');
    const unit = texts.map(unitOf).findLast(Boolean) ?? (isCount ? undefined : sheetUnit);
    return { name: nameOf(texts), number: column + 1, labels, unit };
  });
  const byName = groupBy(headings, ({ name }) => name);
  return headings.map((one) =>
    one.name && byName.get(one.name)?.length === 1
      ? one
      : { ...one, name: `${one.name} #${one.number}`.trim() },
  );
}

/** Returns the first row of the header. The rows of groups stand directly above the names, and the titles above those. */
function topOf(rows: readonly SheetRow[], { timeColumn, nameRow }: SheetLayout): number {
  const names = rows[nameRow] ?? [];
  const needsGroups =
    names[timeColumn] === '' || new Set(names.filter(Boolean)).size < names.filter(Boolean).length;
  const isOfGroups = (row: SheetRow) => {
    const [first, second] = row.filter((cell, column) => cell !== '' && column !== timeColumn);
    const label = row[timeColumn] ?? '';
    if (first === undefined || row.some((cell) => /[:：]$/.test(cell))) return false;
    if (second === undefined)
      return (
        row[0] === '' && label === '' && first.length < 60 && !titlePattern.test(first) && !isUnit(first)
      );
    // A row such as `Cluster,prod,Owner,Li` is no row of groups, but `Component,TiKV,Backup` above equal names is.
    return label === '' || isTimeName(label) || needsGroups || isUnitRow(row, timeColumn);
  };
  return rows.slice(0, nameRow).findLastIndex((row) => !isOfGroups(row)) + 1;
}

/**
 * Returns a column's text in each row of the header. A spreadsheet saves a merged cell only in its first column, so an
 * empty cell continues the one on its `left`, until a wider group ends.
 */
function textsAbove(header: readonly SheetRow[], column: number, left: readonly string[]): string[] {
  const cells = header.map((row) => (row[column] ?? '').replace(/\s+/g, ' ').slice(0, 200));
  const first = cells.findIndex(Boolean);
  return cells.map((cell, level) => {
    const neighbour = left[level] ?? '';
    if (level < first) return neighbour;
    // In `Used (GB),TB`, the second column is the first in another unit.
    const repeats = level === first && isUnit(cell) && unitOf(neighbour) && withoutUnit(neighbour);
    return repeats ? `${repeats} (${unitOf(cell) ?? cell})` : cell;
  });
}

/** Joins the texts above a column. A unit in a row of its own is added in brackets, unless another text has it. */
function nameOf(texts: readonly string[]): string {
  const words = texts.filter((text) => !isUnit(text)).join(' ');
  const unit = texts.findLast(isUnit);
  if (words === '' || unit === undefined) return words || (unit ?? '');
  const shown = unitOf(unit) ?? '%';
  return words.includes(shown) ? words : `${words} (${shown})`;
}
