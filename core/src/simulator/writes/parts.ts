/**
 * Divides the data into key ranges, called parts, for the simulation of writes: the rows of each table in the plan, its
 * indexes, and all other data. A tail is a spot in a part where inserts concentrate, such as the end of an
 * AUTO_INCREMENT table.
 */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { classOfTable } from '../../model/description/classes';
import type { Description } from '../../model/description/describe';
import { indexCount, indexEntryBytes, isClustered } from '../../model/sizing/tables/bytes';
import { shardsOf } from '../../model/sizing/tables/hot-table';
import type { SizedTable } from '../../model/sizing/tables/regions';
import type { Costs } from './costs';

/** The tail count for a part with random keys. It is infinite because an insert can land anywhere. */
export const randomKeys = Number.POSITIVE_INFINITY;

/**
 * With more tails than this, each tail receives less than 0.4 % of the inserts, so the inserts count as spread
 * evenly.
 */
const maxTails = 256;

/**
 * Only this many tables, the largest ones, get their own parts. So does any table named in the scenario. The remaining
 * tables count as data with random keys.
 */
const maxTables = 24;

/** The initial state of a key range. Sizes are for one uncompressed copy. */
export interface KeyRangeStart {
  /** Undefined for the data that no table describes. */
  readonly table: string | undefined;
  readonly isRows: boolean;
  /** The index of the range's data class. */
  readonly dataClass: number;
  readonly entryBytes: number;
  /** The number of entries for each row of the table: 1 for the rows, or else the number of indexes in this part. */
  readonly entries: number;
  /** The number of tails: one for each shard of each partition, or `randomKeys`. */
  readonly tails: number;
  readonly partitions: number;
  readonly bytes: number;
  readonly regions: number;
}

/**
 * Returns the parts. `scenarioTables` has the names of the tables that the scenario uses. `hasClasses` is false for a
 * dump, which has no data classes.
 */
export function partsOf(
  described: Description,
  costs: Costs,
  scenarioTables: ReadonlySet<string>,
  hasClasses: boolean,
): KeyRangeStart[] {
  const { tables } = described.demand.subject.workload;
  const bytesOf = ({ rows, indexes }: SizedTable) => rows.bytes + indexes.bytes;
  const largest = new Set(tables.toSorted((a, b) => bytesOf(b) - bytesOf(a)).slice(0, maxTables));
  const rowBytes = costs.figure('row_bytes');
  const allTableParts = tables.flatMap((table, index) =>
    largest.has(table) || scenarioTables.has(table.name)
      ? tableParts(
          table,
          hasClasses ? classOfTable(described.classes, described.view.rules, index) : 0,
          rowBytes,
        )
      : [],
  );
  const byClass = groupBy(allTableParts, ({ dataClass }) => dataClass);
  // A scenario's `state` and the dumps may give another amount of data than the plan. That amount takes precedence,
  // so the plan's tables are scaled to match it.
  const bytesFactor = costs.dataBytes / (costs.figure('data') || costs.dataBytes || 1);
  const regionsFactor = described.data.regions / (costs.figure('regions_count') || described.data.regions);
  return (hasClasses ? described.classes : [{ share: 1 }]).flatMap(({ share }, dataClass) => {
    const classParts = byClass.get(dataClass) ?? [];
    const bytes = share * costs.dataBytes;
    // Tables that exceed the bytes of their data class are scaled down to fit.
    const shrinkFactor = Math.min(1, bytes / (bytesFactor * sum(classParts.map((part) => part.bytes)) || 1));
    const parts = classParts.map((part) => ({
      ...part,
      bytes: part.bytes * bytesFactor * shrinkFactor,
      regions: Math.max(1, Math.round(part.regions * regionsFactor * shrinkFactor)),
    }));
    // The data of this class that no table describes. It becomes one more part, with random keys.
    const rest = {
      bytes: Math.max(0, bytes - sum(parts.map((part) => part.bytes))),
      regions: Math.max(
        1,
        Math.round(share * described.data.regions - sum(parts.map((part) => part.regions))),
      ),
    };
    if (parts.length > 0 && rest.bytes <= 1e-9 * bytes) return parts;
    const keys = { entryBytes: rowBytes, entries: 1, tails: randomKeys, partitions: 1 };
    return [...parts, { table: undefined, isRows: true, dataClass, ...keys, ...rest }];
  });
}

/**
 * Returns a table's parts. Secondary indexes count as having random keys. A primary key that is not clustered is an
 * index too, and gets its own part if its keys rise.
 */
function tableParts(
  { table, name, rows, indexes }: SizedTable,
  dataClass: number,
  rowBytes: number,
): KeyRangeStart[] {
  const partitions = table.partitions?.value ?? 1;
  const tailsOf = (shards: number) => (shards * partitions > maxTails ? randomKeys : shards * partitions);
  const common = { table: name, dataClass, partitions };
  const indexTotal = indexCount(table);
  const primary = table.primary?.value;
  const risingIndexes =
    !isClustered(table) && (primary === 'auto_increment' || primary === 'sequential') ? 1 : 0;
  const indexPart = (entries: number, tails: number): KeyRangeStart => ({
    ...common,
    isRows: false,
    entryBytes: indexEntryBytes.mid,
    entries,
    tails,
    bytes: (indexes.bytes * entries) / indexTotal,
    regions: (indexes.regions * entries) / indexTotal,
  });
  return [
    {
      ...common,
      isRows: true,
      entryBytes: Math.max(1, rows.entryBytes ?? rowBytes),
      entries: 1,
      tails: tailsOf(shardsOf(table) ?? randomKeys),
      bytes: rows.bytes,
      regions: rows.regions,
    },
    ...(risingIndexes > 0 ? [indexPart(risingIndexes, tailsOf(1))] : []),
    ...(indexTotal > risingIndexes ? [indexPart(indexTotal - risingIndexes, randomKeys)] : []),
  ];
}
