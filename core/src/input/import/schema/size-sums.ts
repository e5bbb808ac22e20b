/** Removes rows of totals from a list of table sizes. They come from spreadsheets and from `WITH ROLLUP`. */

import { groupBy } from '../../../base/collections/maps';
import { type Message, message, type Template, tr } from '../../../base/messages/message';
import { cellOf } from '../tables/table';
import type { Row } from '../terminal/block';
import { countOf, listOf, nameOf } from './size-cells';

const messages = {
  sums: tr('Rows that are the sum of other rows are left out: {names}.'),
  nameless: tr(
    'Rows that name no table are left out: {names}. They are not the sum of the other rows, so tables may be missing.',
  ),
  kept: tr(
    '{names} is counted as a table, because it is not the sum of the other rows. Delete its row if it is a total.',
  ),
};

const summedColumns = ['table_rows', 'data_length', 'index_length'];
/** Matches a word for a total. It must be a separate word, so `order_total` is still a table. */
const sumWord =
  /(?:^|[\s(*<[-])(?:(?:sub|grand)?totals?|sums?|all)(?:$|[\s):*>\]-])|[合总小共][计計]|汇总|总和|總計/i;
/** The relative tolerance of a sum. A spreadsheet shows only six digits of a long number. */
const tolerance = 2e-5;

interface Entry {
  readonly row: Row;
  readonly schema: string | undefined;
  /** The values of `summedColumns`. A value is undefined if its cell is empty. */
  readonly counts: readonly (number | undefined)[];
  /** True if the row's name is missing or is a word for a total. */
  readonly isMarked: boolean;
}

/** Returns the rows that are tables, and warnings that name the other rows. */
export function withoutSums(rows: readonly Row[]): { rows: Row[]; warnings: Message[] } {
  const entries = rows.map(entryOf);
  const plain = entries.filter(({ isMarked }) => !isMarked);
  const unmarked = unmarkedSums(plain);
  const tables = plain.filter((entry) => !unmarked.has(entry));
  const sums = new Set([...unmarked, ...markedSums(entries, tables)]);
  const hasSchemas = tables.some(({ schema }) => schema !== undefined);
  const others = entries.filter((entry) => entry.isMarked && !sums.has(entry));
  const nameless = new Set(
    others.filter(({ row, schema }) => cellOf(row, 'table_name') === undefined || (hasSchemas && !schema)),
  );
  const largest = tables.reduce((most, entry) => Math.max(most, sizeOf(entry)), 0);
  const doubtful = others.filter((entry) => !nameless.has(entry) && largest > 0 && sizeOf(entry) > largest);
  const warn = (template: Template, some: readonly Entry[]) =>
    some.length === 0 ? [] : [message(template, { names: listOf(some.map(({ row }) => nameOf(row))) })];
  return {
    rows: entries.filter((entry) => !sums.has(entry) && !nameless.has(entry)).map(({ row }) => row),
    warnings: [
      ...warn(messages.sums, [...sums]),
      // A row without figures is a heading, and needs no warning.
      ...warn(messages.nameless, [...nameless].filter(sizeOf)),
      ...warn(messages.kept, doubtful),
    ],
  };
}

function entryOf(row: Row): Entry {
  const [schema, name] = [cellOf(row, 'table_schema'), cellOf(row, 'table_name')];
  const counts = summedColumns.map((column) => countOf(cellOf(row, column)));
  return {
    row,
    schema,
    counts,
    isMarked: name === undefined || sumWord.test(name) || sumWord.test(schema ?? ''),
  };
}

function sizeOf({ counts: [rows, data] }: Entry): number {
  return data || rows || 0;
}

function totalOf(entries: readonly Entry[]): number[] {
  return summedColumns.map((_, at) => entries.reduce((all, { counts }) => all + (counts[at] || 0), 0));
}

function hasTotal(entry: Entry, total: readonly number[] = []): boolean {
  const isNear = (count: number | undefined, at: number) =>
    count === undefined || Math.abs(count - (total[at] ?? 0)) <= count * tolerance;
  return sizeOf(entry) > 0 && entry.counts.every(isNear);
}

/** Returns the marked rows that equal the total of all tables, of their schema, or of the rows directly above or below. */
function markedSums(entries: readonly Entry[], tables: readonly Entry[]): Entry[] {
  const marks = entries.flatMap(({ isMarked }, index) => (isMarked ? [index] : []));
  if (marks.length === 0) return [];
  const ofSchema = new Map(
    [...groupBy(tables, ({ schema }) => schema)].map(([schema, own]) => [schema, totalOf(own)]),
  );
  const ofAll = totalOf(tables);
  const above = [...marks, entries.length].map((end, at) =>
    totalOf(entries.slice((marks[at - 1] ?? -1) + 1, end)),
  );
  return entries
    .filter(({ isMarked }) => isMarked)
    .filter((entry, at) =>
      [ofAll, ofSchema.get(entry.schema), above[at], above[at + 1]].some((total) => hasTotal(entry, total)),
    );
}

/** Returns the totals that have an ordinary name. Such a row must be first or last in its schema or in the whole list. */
function unmarkedSums(plain: readonly Entry[]): Set<Entry> {
  const sums = new Set([...groupBy(plain, ({ schema }) => schema).values()].flatMap(sumAtAnEnd));
  return new Set([...sums, ...sumAtAnEnd(plain.filter((entry) => !sums.has(entry)))]);
}

function sumAtAnEnd(group: readonly Entry[]): Entry[] {
  // With only one other table, an equal row may be a copy of that table.
  if (group.filter(sizeOf).length < 3) return [];
  return [...group.slice(-1), ...group.slice(0, 1)].filter((entry) => {
    const others = group.filter((other) => other !== entry);
    // Small or round figures can add up by chance, and a copy of a large table resembles the total.
    const isExact = entry.counts.some(
      (count = 0) => count >= 1e6 && `${count}`.replace(/0+$/, '').length >= 4,
    );
    const lacksSchema = entry.schema === undefined && others.every(({ schema }) => schema !== undefined);
    const isCopy = others.some(({ counts }) => `${counts}` === `${entry.counts}`);
    return (isExact || lacksSchema) && !isCopy && hasTotal(entry, totalOf(others));
  });
}
