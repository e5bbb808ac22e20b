/** Models when space is reclaimed: old versions, deleted rows and dropped tables wait for TiDB's garbage collection. */

import type { Costs } from './costs';
import type { Merges } from './merges';
import type { Pieces, Range } from './pieces';

/** The interval of garbage collection. Source: TiDB, tidb_gc_run_interval. */
const roundMs = 10 * 60_000;

/** The assumed size of a delete mark, which is a key with its timestamp. */
const markBytes = 30;

/**
 * TiKV checks 100 Regions of a store every 5 minutes, and compacts those with 20 % dead rows. Source: tikv/tikv
 * store/config.rs.
 */
export const compactCheck = { regionMs: (5 * 60_000) / 100, share: 0.2 };

interface Removal {
  readonly range: Range;
  readonly atMs: number;
  /**
   * The bytes still to be freed, and the bytes freed per ms after the safe point has passed. Both are infinite for a
   * drop.
   */
  bytes: number;
  readonly perMs: number;
}

export class Garbage {
  /** The time at which the space of each table was reclaimed. */
  readonly freed: { readonly table: string; readonly tMs: number }[] = [];
  /** The bytes of delete marks, minus all bytes that were freed. */
  addedBytes = 0;
  /** The peak size of old versions beyond the initial amount, and the GC life time at that peak. */
  mostOldVersions = { bytes: 0, lifeMs: 0 };
  private removals: Removal[] = [];
  /** The cumulative overwritten bytes over time, starting at the oldest point that is still needed. */
  private readonly overwritten = [{ tMs: 0, bytes: 0 }];
  private safePointMs = Number.NEGATIVE_INFINITY;

  constructor(
    private readonly pieces: Pieces,
    private readonly merges: Merges,
    private readonly costs: Costs,
  ) {}

  /** Returns the next time at which space is reclaimed, or infinity if there is none. */
  nextMs(nowMs: number, lifeMs: number): number {
    const times = this.removals.map(({ atMs, bytes, perMs }) =>
      atMs < this.safePointMs
        ? nowMs + Math.max(60_000, Math.min(bytes / perMs, 6 * roundMs))
        : Math.max(roundAfter(nowMs), roundAfter(atMs + lifeMs)),
    );
    return Math.min(...times);
  }

  /** Drops a table's ranges, which stops their writes. Their files are deleted in the first GC round after the life time. */
  drop(ranges: readonly Range[], atMs: number): void {
    const all = Number.POSITIVE_INFINITY;
    for (const range of ranges) {
      range.isDropped = true;
      this.removals.push({ range, atMs, bytes: all, perMs: all });
    }
  }

  /** Deletes a share of the rows, which at first takes more space. A store's `peers` decide how long compaction takes. */
  delete(ranges: readonly Range[], share: number, atMs: number, peers: number): void {
    for (const range of ranges) {
      const waiting = this.removals.reduce((all, one) => (one.range === range ? all + one.bytes : all), 0);
      const rows = (range.bytes - range.deadBytes) * share;
      const marks = (rows / range.part.entryBytes) * Math.min(markBytes, range.part.entryBytes);
      this.resize(range, marks);
      range.deadBytes += rows + marks;
      const bytes = range.deadBytes - waiting;
      if (bytes > 0 && range.deadBytes >= compactCheck.share * range.bytes)
        this.removals.push({
          range,
          atMs,
          bytes,
          perMs: bytes / Math.max(roundMs, peers * compactCheck.regionMs),
        });
    }
  }

  /** Discards the data of a piece whose Regions an unsafe recovery has recreated empty. */
  lose(id: number): void {
    for (const piece of this.pieces.ranges.flatMap(({ pieces }) => pieces.filter((one) => one.id === id))) {
      this.addedBytes -= piece.bytes;
      this.pieces.add(piece, -piece.bytes);
    }
  }

  /** Runs garbage collection from `sinceMs` to `nowMs`. `bytes` were overwritten in that time. */
  collect(sinceMs: number, nowMs: number, lifeMs: number, bytes: number): void {
    const before = this.safePointMs;
    this.safePointMs = Math.max(before, roundAfter(nowMs) - roundMs - lifeMs);
    for (const removal of this.removals) {
      const { range, atMs, perMs } = removal;
      if (atMs >= (perMs === Number.POSITIVE_INFINITY ? this.safePointMs : before)) continue;
      const freed = Math.min(range.bytes, removal.bytes, perMs * Math.max(1, nowMs - sinceMs));
      this.resize(range, -freed);
      range.deadBytes = Math.max(0, range.deadBytes - freed);
      removal.bytes = range.bytes < 1 ? 0 : removal.bytes - freed;
      // Deleted rows are freed gradually, so PD can merge during that time.
      this.merges.allow(range.pieces, perMs === Number.POSITIVE_INFINITY ? nowMs : sinceMs);
      if (removal.bytes < 1 && range.part.isRows)
        this.freed.push({ table: range.part.table ?? '', tMs: nowMs });
    }
    this.removals = this.removals.filter((removal) => removal.bytes >= 1);
    const old = this.oldVersions(nowMs, lifeMs, bytes);
    if (old > this.mostOldVersions.bytes) this.mostOldVersions = { bytes: old, lifeMs };
    this.pieces.setGarbage(old);
  }

  /** Returns the bytes overwritten within the life time and the lag, as in `mvcc_garbage`, minus the initial amount. */
  private oldVersions(nowMs: number, lifeMs: number, bytes: number): number {
    const { overwritten, costs } = this;
    const all = (overwritten.at(-1)?.bytes ?? 0) + bytes;
    overwritten.push({ tMs: nowMs, bytes: all });
    const cutMs = nowMs - lifeMs - 1000 * costs.figure('gc_lag');
    while ((overwritten[1]?.tMs ?? nowMs) < cutMs) overwritten.shift();
    const [first = { tMs: 0, bytes: 0 }, second = first] = overwritten;
    if (cutMs > first.tMs) {
      first.bytes += ((second.bytes - first.bytes) * (cutMs - first.tMs)) / (second.tMs - first.tMs);
      first.tMs = cutMs;
    }
    return Math.max(0, all - first.bytes - costs.figure('mvcc_garbage'));
  }

  private resize(range: Range, bytes: number): void {
    const part = bytes / (range.bytes || 1);
    this.addedBytes += bytes;
    for (const piece of range.pieces) {
      this.pieces.add(piece, piece.bytes * part);
      this.pieces.recount(piece, piece.regions);
    }
  }
}

function roundAfter(tMs: number): number {
  return (Math.floor(tMs / roundMs) + 1) * roundMs;
}
