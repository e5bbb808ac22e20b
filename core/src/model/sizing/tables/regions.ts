/** Computes the keys and Regions of each table's rows and indexes. */

import { sum } from '../../../base/collections/sum';
import type { Table } from '../../../input/formats/plan/plan';
import { indexCount, indexEntryBytes, tableBytes } from './bytes';

export interface RegionLimits {
  readonly regionBytes: number;
  /** The number of keys at which a Region is split, however small the entries are. */
  readonly regionKeys: number;
  /** The size up to which PD merges Regions of different tables. Undefined if PD does not merge them. */
  readonly mergeBytes: number | undefined;
}

/** The rows of a table, or all of its indexes, as one copy before compression. */
export interface TablePart {
  readonly bytes: number;
  readonly entryBytes: number | undefined;
  readonly keys: number | undefined;
  /** The number of full Regions. It is a fraction if the part shares a Region with adjacent tables. */
  readonly regions: number;
}

export interface SizedTable {
  readonly table: Table;
  /** The table's name, or its position in the list if the plan gives no name. */
  readonly name: string;
  readonly rows: TablePart;
  readonly indexes: TablePart;
}

/**
 * The mean size of a merged Region, as a multiple of the merge threshold; it seldom reaches 3. Source: tikv/pd
 * pkg/schedule/checker/merge_checker.go, simulated on partitions of equal size.
 */
export const mergedSizeFactor = 1.6;

/**
 * Returns the tables with their sizes. `dataBytes` is the whole cluster's data: tables without a size share the
 * remainder, and the sum never exceeds it.
 */
export function sizedTables(
  tables: readonly Table[],
  dataBytes: number | undefined,
  limits: RegionLimits,
): SizedTable[] {
  const sizes = tables.map((table) => tableBytes(table)?.mid);
  const known = sum(sizes.map((size) => size ?? 0));
  const all = dataBytes ?? known;
  const scale = known > all ? all / known : 1;
  const piecesOf = (table: Table) => (table.partitions?.value ?? 1) * (1 + indexCount(table));
  const unsized = sum(tables.filter((_, at) => sizes[at] === undefined).map(piecesOf));
  const restEach = Math.max(0, all - known) / Math.max(1, unsized);
  return tables.map((table, at) => {
    const part = (count: number, entryBytes: number | undefined, own: RegionLimits): TablePart => {
      const pieces = count * (table.partitions?.value ?? 1);
      const keys = table.rows === undefined ? undefined : count * table.rows.value.mid * scale;
      const bytes = sizes[at] === undefined ? restEach * pieces : (keys ?? 0) * (entryBytes ?? 0);
      return { bytes, entryBytes, keys, regions: regionsOf(pieces, bytes, keys ?? 0, own) };
    };
    // TiFlash has a rule for the rows of each partition, and PD does not merge across the boundary of a rule.
    const hasRules = (table.tiflash?.value ?? 0) > 0;
    return {
      table,
      name: table.name?.value ?? `tables[${at}]`,
      rows: part(1, table.row?.value.mid, hasRules ? { ...limits, mergeBytes: undefined } : limits),
      indexes: part(indexCount(table), indexEntryBytes.mid, limits),
    };
  });
}

/**
 * Returns the number of Regions. Each piece starts with one Region, which is split by bytes or keys. PD merges small
 * Regions, also across tables.
 */
function regionsOf(pieces: number, bytes: number, keys: number, limits: RegionLimits): number {
  const { regionBytes, regionKeys, mergeBytes } = limits;
  const full = Math.max(bytes / regionBytes, keys / regionKeys);
  const isMerged = mergeBytes !== undefined && mergeBytes > 0 && full * regionBytes <= mergeBytes * pieces;
  return Math.max(full, isMerged ? (full * regionBytes) / (mergeBytes * mergedSizeFactor) : pieces);
}
