/**
 * Makes the first column of an index repeat in a sample as it does in the whole table. A sample of orders has each
 * customer about once. The table's index has all orders of a customer side by side, where they take less space.
 */

import { groupBy } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';
import type { DataRow } from './entries';

/** Every 16th key of a block is stored whole, so longer runs of one value save little more. */
const longestRun = 16;
/** Fewer equal pairs than this are too uncertain to count. */
const minPairs = 10;

/**
 * Returns the rows with the column at `position` repeated as often as in a table of `tableRows` rows. Returns undefined
 * if the sample shows these repeats already.
 */
export function withTablesRepeats(
  rows: readonly DataRow[],
  position: number,
  tableRows: number,
): DataRow[] | undefined {
  const keyOf = (row: DataRow) => row[position]?.inKey(0);
  const middle = rows.length >> 1;
  const firstHalf = groupBy(rows.slice(0, middle), keyOf);
  // Only pairs across the two halves count. A value that repeats among neighbouring rows, such as the order of an
  // order line, does not occur again in the rest of the table.
  const pairs = sum(
    rows.slice(middle).map((row) => (row[position] && firstHalf.get(keyOf(row))?.length) ?? 0),
  );
  const run = Math.min(longestRun, Math.round(1 + (tableRows * pairs) / (middle * (rows.length - middle))));
  const groups = groupBy(rows, keyOf);
  if (pairs < minPairs || run < (2 * rows.length) / groups.size) return undefined;
  const filled = [...groups.values()].flat().filter((row) => row[position]);
  return [
    ...(groups.get(undefined) ?? []),
    ...filled.map((row, index) => row.with(position, filled[index - (index % run)]?.[position])),
  ];
}
