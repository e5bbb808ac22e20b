/**
 * Removes rows of totals from a list of table sizes, which are rows of information_schema.TABLES. Totals come from
 * spreadsheets and from `WITH ROLLUP`. A schema here is a database.
 */

import { groupBy } from '../../../base/collections/maps';
import { type Message, message, type Template, tr } from '../../../base/messages/message';
import { cellOf } from '../tables/table';
import type { TerminalRow } from '../terminal/block';
import { abbreviateNames, parseCount, rowTableName } from './size-cells';

const messages = {
  sums: tr('Rows that are the sum of other rows are left out: {names}.'),
  nameless: tr(
    'Rows that name no table are left out: {names}. They are not the sum of the other rows, so tables may be missing.',
  ),
  countedAsTable: tr(
    '{names} is counted as a table, because it is not the sum of the other rows. Delete its row if it is a total.',
  ),
};

const summedColumns = ['table_rows', 'data_length', 'index_length'];
/** Matches words such as "total" and "sum". They must stand alone, so `order_total` does not match. */
const sumWord =
  /(?:^|[\s(*<[-])(?:(?:sub|grand)?totals?|sums?|all)(?:$|[\s):*>\]-])|[合总小共][计計]|汇总|总和|總計/i;
/** The relative tolerance of a sum. A spreadsheet shows only six digits of a long number. */
const tolerance = 2e-5;

interface Entry {
  readonly row: TerminalRow;
  readonly schema: string | undefined;
  /** The values of `summedColumns`. A value is undefined if its cell is empty. */
  readonly counts: readonly (number | undefined)[];
  /** True if the row has no table name, or its table or schema name matches `sumWord`. */
  readonly isNamedLikeTotal: boolean;
}

/** Returns the rows that are tables, and warnings that name the other rows. */
export function withoutSums(rows: readonly TerminalRow[]): { rows: TerminalRow[]; warnings: Message[] } {
  const entries = rows.map(entryOf);
  const ordinaryEntries = entries.filter(({ isNamedLikeTotal }) => !isNamedLikeTotal);
  const ordinarilyNamedSums = sumsWithOrdinaryName(ordinaryEntries);
  const tables = ordinaryEntries.filter((entry) => !ordinarilyNamedSums.has(entry));
  const sums = new Set([...ordinarilyNamedSums, ...sumsNamedLikeTotal(entries, tables)]);
  const hasSchemas = tables.some(({ schema }) => schema !== undefined);
  const unmatchedEntries = entries.filter((entry) => entry.isNamedLikeTotal && !sums.has(entry));
  // The unmatched rows are named like totals, but their figures do not add up. Drop those that have no table name, or
  // that lack a schema although the tables have one.
  const nameless = new Set(
    unmatchedEntries.filter(
      ({ row, schema }) => cellOf(row, 'table_name') === undefined || (hasSchemas && !schema),
    ),
  );
  // The other unmatched rows count as tables. Warn about those that are larger than every ordinary table.
  const largestSize = tables.reduce((most, entry) => Math.max(most, sizeOf(entry)), 0);
  const possibleTotals = unmatchedEntries.filter(
    (entry) => !nameless.has(entry) && largestSize > 0 && sizeOf(entry) > largestSize,
  );
  const warn = (template: Template, listedEntries: readonly Entry[]) =>
    listedEntries.length === 0
      ? []
      : [message(template, { names: abbreviateNames(listedEntries.map(({ row }) => rowTableName(row))) })];
  return {
    rows: entries.filter((entry) => !sums.has(entry) && !nameless.has(entry)).map(({ row }) => row),
    warnings: [
      ...warn(messages.sums, [...sums]),
      // A row without figures is a heading, and needs no warning.
      ...warn(messages.nameless, [...nameless].filter(sizeOf)),
      ...warn(messages.countedAsTable, possibleTotals),
    ],
  };
}

function entryOf(row: TerminalRow): Entry {
  const [schema, name] = [cellOf(row, 'table_schema'), cellOf(row, 'table_name')];
  const counts = summedColumns.map((column) => parseCount(cellOf(row, column)));
  return {
    row,
    schema,
    counts,
    isNamedLikeTotal: name === undefined || sumWord.test(name) || sumWord.test(schema ?? ''),
  };
}

/** Returns the bytes of a row's data, or else its row count. It is 0 for a row without figures. */
function sizeOf({ counts: [rows, data] }: Entry): number {
  return data || rows || 0;
}

function totalOf(entries: readonly Entry[]): number[] {
  return summedColumns.map((_, index) =>
    entries.reduce((total, { counts }) => total + (counts[index] || 0), 0),
  );
}

function equalsTotal(entry: Entry, total: readonly number[] = []): boolean {
  const isNear = (count: number | undefined, index: number) =>
    count === undefined || Math.abs(count - (total[index] ?? 0)) <= count * tolerance;
  return sizeOf(entry) > 0 && entry.counts.every(isNear);
}

/**
 * Returns the rows that are totals by both their name and their figures. The figures may be the sum of all tables, of
 * the row's schema, or of the consecutive ordinary rows directly above or below.
 */
function sumsNamedLikeTotal(entries: readonly Entry[], tables: readonly Entry[]): Entry[] {
  const totalRowIndexes = entries.flatMap(({ isNamedLikeTotal }, index) => (isNamedLikeTotal ? [index] : []));
  if (totalRowIndexes.length === 0) return [];
  const totalBySchema = new Map(
    [...groupBy(tables, ({ schema }) => schema)].map(([schema, schemaTables]) => [
      schema,
      totalOf(schemaTables),
    ]),
  );
  const grandTotal = totalOf(tables);
  // The rows that are named like a total split the list into runs. Run `i` is above the i-th such row.
  const runTotals = [...totalRowIndexes, entries.length].map((end, index) =>
    totalOf(entries.slice((totalRowIndexes[index - 1] ?? -1) + 1, end)),
  );
  return entries
    .filter(({ isNamedLikeTotal }) => isNamedLikeTotal)
    .filter((entry, index) =>
      [grandTotal, totalBySchema.get(entry.schema), runTotals[index], runTotals[index + 1]].some((total) =>
        equalsTotal(entry, total),
      ),
    );
}

/** Returns the totals that have an ordinary name. Such a row must be first or last in its schema or in the whole list. */
function sumsWithOrdinaryName(ordinaryEntries: readonly Entry[]): Set<Entry> {
  const sums = new Set([...groupBy(ordinaryEntries, ({ schema }) => schema).values()].flatMap(sumAtAnEnd));
  return new Set([...sums, ...sumAtAnEnd(ordinaryEntries.filter((entry) => !sums.has(entry)))]);
}

/** Returns the first or last row of a group if it is the sum of the others. */
function sumAtAnEnd(group: readonly Entry[]): Entry[] {
  // With only one other table, an equal row may be a copy of that table.
  if (group.filter(sizeOf).length < 3) return [];
  return [...group.slice(-1), ...group.slice(0, 1)].filter((entry) => {
    const others = group.filter((other) => other !== entry);
    // Small or round figures can add up by chance. So more evidence is needed: a large, precise figure, or a missing
    // schema.
    const hasPreciseFigure = entry.counts.some(
      (count = 0) => count >= 1e6 && `${count}`.replace(/0+$/, '').length >= 4,
    );
    const lacksSchema = entry.schema === undefined && others.every(({ schema }) => schema !== undefined);
    // If one table dwarfs the rest, a duplicate of it would pass for the total.
    const isCopy = others.some(({ counts }) => `${counts}` === `${entry.counts}`);
    return (hasPreciseFigure || lacksSchema) && !isCopy && equalsTotal(entry, totalOf(others));
  });
}
