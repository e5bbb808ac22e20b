/** The keys and Regions of each table's rows and of its indexes. */

import { sum } from '../../../base/collections/sum';
import type { Table } from '../../../input/formats/plan/plan';
import { indexCount, indexEntryBytes, tableBytes } from './bytes';

export interface RegionLimits {
  readonly regionBytes: number;
  /** At which a Region is split, however small they are. */
  readonly regionKeys: number;
  /** Up to which PD merges Regions of different tables; undefined where it does not. */
  readonly mergeBytes: number | undefined;
}

/** The rows of a table, or all its indexes. One copy before compression. */
export interface TablePart {
  readonly bytes: number;
  readonly entryBytes: number | undefined;
  readonly keys: number | undefined;
  /** Full ones; a fraction where it shares a Region with its neighbours. */
  readonly regions: number;
}

export interface SizedTable {
  readonly table: Table;
  /** Its place in the list where the plan gives it no name. */
  readonly name: string;
  readonly rows: TablePart;
  readonly indexes: TablePart;
}

/**
 * What PD merges grows beyond the size up to which it merges, and seldom to three times that. Source: tikv/pd
 * pkg/schedule/checker/merge_checker.go, played over partitions of one size.
 */
export const grownTo = 1.6;

/** `dataBytes` is of the whole cluster: tables without a size share what the others leave, and together they have no more. */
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
    // TiFlash has a rule for the rows of each partition, and PD does not merge across the edge of a rule.
    const hasRules = (table.tiflash?.value ?? 0) > 0;
    return {
      table,
      name: table.name?.value ?? `tables[${at}]`,
      rows: part(1, table.row?.value.mid, hasRules ? { ...limits, mergeBytes: undefined } : limits),
      indexes: part(indexCount(table), indexEntryBytes.mid, limits),
    };
  });
}

/** Each piece begins with a Region. It is split by bytes or by keys, and PD merges small ones, of other tables too. */
function regionsOf(pieces: number, bytes: number, keys: number, limits: RegionLimits): number {
  const { regionBytes, regionKeys, mergeBytes } = limits;
  const full = Math.max(bytes / regionBytes, keys / regionKeys);
  const isMerged = mergeBytes !== undefined && mergeBytes > 0 && full * regionBytes <= mergeBytes * pieces;
  return Math.max(full, isMerged ? (full * regionBytes) / (mergeBytes * grownTo) : pieces);
}
