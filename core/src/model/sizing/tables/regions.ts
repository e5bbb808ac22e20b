/** Computes the keys and Regions of each table's rows and indexes. */

import { sum } from '../../../base/collections/sum';
import type { PlannedTable } from '../../../input/formats/plan/plan';
import { indexCount, indexEntryBytes, tableBytes, typicalRowBytes, withRowsOfSize } from './bytes';

export interface RegionSizing {
  readonly regionBytes: number;
  /** The number of keys at which a Region is split, even if it is smaller than `regionBytes`. */
  readonly regionKeys: number;
  /** The size up to which PD merges Regions of different tables. Undefined if PD does not merge them. */
  readonly mergeBytes: number | undefined;
}

/** The rows of a table, or all of its indexes, as one copy before compression. */
export interface TablePart {
  readonly bytes: number;
  /** The size of one row or one index entry. */
  readonly entryBytes: number | undefined;
  readonly keys: number | undefined;
  /** The number of full Regions. It is a fraction if the part shares a Region with adjacent tables. */
  readonly regions: number;
}

export interface SizedTable {
  readonly table: PlannedTable;
  /** The table's name, or its position in the list if the plan gives no name. */
  readonly name: string;
  readonly rows: TablePart;
  readonly indexes: TablePart;
}

/**
 * The mean size of a Region after merging, as a multiple of `mergeBytes`. A merged Region seldom reaches three times
 * `mergeBytes`. Source: tikv/pd pkg/schedule/checker/merge_checker.go, simulated on partitions of equal size.
 */
export const mergedSizeFactor = 1.6;

/**
 * Returns the tables with their sizes. `dataBytes` is the whole cluster's data. If the tables exceed it, they are
 * scaled down. Any remainder is divided among the tables whose size is unknown.
 */
export function sizedTables(
  tables: readonly PlannedTable[],
  dataBytes: number | undefined,
  limits: RegionSizing,
): SizedTable[] {
  const sizes = tables.map((table) => tableBytes(table)?.mid);
  const knownBytes = sum(sizes.map((size) => size ?? 0));
  const totalBytes = dataBytes ?? knownBytes;
  const scale = knownBytes > totalBytes ? totalBytes / knownBytes : 1;
  // Each partition has one key range for its rows, and one for each index.
  const rangeCountOf = (table: PlannedTable) => (table.partitions?.value ?? 1) * (1 + indexCount(table));
  const unsizedRanges = sum(tables.filter((_, index) => sizes[index] === undefined).map(rangeCountOf));
  const bytesPerUnsizedRange = Math.max(0, totalBytes - knownBytes) / Math.max(1, unsizedRanges);
  return tables.map(withRowsOfSize).map((table, index) => {
    const part = (
      entriesPerRow: number,
      entryBytes: number | undefined,
      partLimits: RegionSizing,
    ): TablePart => {
      const ranges = entriesPerRow * (table.partitions?.value ?? 1);
      const keys = table.rows === undefined ? undefined : entriesPerRow * table.rows.value.mid * scale;
      const bytes =
        sizes[index] === undefined
          ? bytesPerUnsizedRange * ranges
          : (keys ?? 0) * (entryBytes ?? typicalRowBytes.mid);
      return { bytes, entryBytes, keys, regions: regionsOf(ranges, bytes, keys ?? 0, partLimits) };
    };
    // TiFlash has a placement rule for the rows of each partition. PD does not merge across the boundary of a rule,
    // so these Regions are never merged.
    const hasTiflashRules = (table.tiflash?.value ?? 0) > 0;
    return {
      table,
      name: table.name?.value ?? `tables[${index}]`,
      rows: part(1, table.row?.value.mid, hasTiflashRules ? { ...limits, mergeBytes: undefined } : limits),
      indexes: part(indexCount(table), indexEntryBytes.mid, limits),
    };
  });
}

/**
 * Returns the number of Regions in `ranges` key ranges. Each range starts with one Region, which is split by bytes or
 * keys. PD merges small Regions, also across tables.
 */
function regionsOf(ranges: number, bytes: number, keys: number, limits: RegionSizing): number {
  const { regionBytes, regionKeys, mergeBytes } = limits;
  const fullRegions = Math.max(bytes / regionBytes, keys / regionKeys);
  const isMerged =
    mergeBytes !== undefined && mergeBytes > 0 && fullRegions * regionBytes <= mergeBytes * ranges;
  return Math.max(
    fullRegions,
    isMerged ? (fullRegions * regionBytes) / (mergeBytes * mergedSizeFactor) : ranges,
  );
}
