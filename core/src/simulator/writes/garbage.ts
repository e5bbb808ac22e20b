/**
 * Models when TiDB's garbage collection (GC) frees the space of old versions, deleted rows and dropped tables. GC
 * removes only what is older than the safe point. The safe point trails the current time by the GC life time
 * (`lifeMs`).
 */

import type { Costs } from './costs';
import type { Merges } from './merges';
import type { KeyRangeState, Pieces } from './pieces';

/** The interval of garbage collection. Source: TiDB, tidb_gc_run_interval. */
const roundMs = 10 * 60_000;

/** The assumed size of a tombstone, which marks a row as deleted. It is a key with its timestamp. */
const tombstoneBytes = 30;

/**
 * TiKV checks 100 Regions of a store every 5 minutes, and compacts those in which at least 20 % of the rows are dead.
 * `regionMs` is the resulting time per Region. Source: tikv/tikv store/config.rs.
 */
export const compactCheck = { regionMs: (5 * 60_000) / 100, share: 0.2 };

/** A drop or a delete whose space is not reclaimed yet. `atMs` is the time of the statement. */
interface Removal {
  readonly range: KeyRangeState;
  readonly atMs: number;
  /** The bytes still to be freed. Infinite for a drop. */
  bytes: number;
  /** The bytes freed per ms, once the safe point has passed `atMs`. Infinite for a drop. */
  readonly perMs: number;
}

export class Garbage {
  /** The time at which the space of each table was reclaimed. */
  readonly freed: { readonly table: string; readonly tMs: number }[] = [];
  /** The net bytes that this class has added: those of tombstones, minus all bytes that were freed. */
  addedBytes = 0;
  /** The peak size of old versions beyond the initial amount, and the GC life time at that peak. */
  peakOldVersions = { bytes: 0, lifeMs: 0 };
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
    // A removal older than the safe point is in progress, so use its finishing time, clamped to between one minute and
    // six GC rounds from now. A newer removal waits for the first round after the GC life time.
    const times = this.removals.map(({ atMs, bytes, perMs }) =>
      atMs < this.safePointMs
        ? nowMs + Math.max(60_000, Math.min(bytes / perMs, 6 * roundMs))
        : Math.max(roundAfter(nowMs), roundAfter(atMs + lifeMs)),
    );
    return Math.min(...times);
  }

  /** Drops a table's ranges, which stops their writes. Their files are deleted in the first GC round after the life time. */
  drop(ranges: readonly KeyRangeState[], atMs: number): void {
    const unlimited = Number.POSITIVE_INFINITY;
    for (const range of ranges) {
      range.isDropped = true;
      this.removals.push({ range, atMs, bytes: unlimited, perMs: unlimited });
    }
  }

  /**
   * Deletes a share of the rows, which at first takes more space because of the tombstones. `peers` is the number of
   * peers on a store, and decides how long compaction takes.
   */
  delete(ranges: readonly KeyRangeState[], share: number, atMs: number, peers: number): void {
    for (const range of ranges) {
      const scheduledBytes = this.removals.reduce(
        (total, removal) => (removal.range === range ? total + removal.bytes : total),
        0,
      );
      const rowBytes = (range.bytes - range.deadBytes) * share;
      const tombstones = (rowBytes / range.part.entryBytes) * Math.min(tombstoneBytes, range.part.entryBytes);
      this.resize(range, tombstones);
      range.deadBytes += rowBytes + tombstones;
      // Schedule the dead bytes that no earlier removal covers, if the range has enough of them to be compacted.
      const bytes = range.deadBytes - scheduledBytes;
      if (bytes > 0 && range.deadBytes >= compactCheck.share * range.bytes)
        this.removals.push({
          range,
          atMs,
          bytes,
          perMs: bytes / Math.max(roundMs, peers * compactCheck.regionMs),
        });
    }
  }

  /** Discards the data of a piece, after unsafe recovery has replaced its Regions with empty ones. */
  lose(id: number): void {
    for (const piece of this.pieces.ranges.flatMap(({ pieces }) => pieces.filter((one) => one.id === id))) {
      this.addedBytes -= piece.bytes;
      this.pieces.add(piece, -piece.bytes);
    }
  }

  /** Runs garbage collection for the time from `sinceMs` to `nowMs`. */
  collect(sinceMs: number, nowMs: number, lifeMs: number, overwrittenBytes: number): void {
    const previousSafePointMs = this.safePointMs;
    this.safePointMs = Math.max(previousSafePointMs, roundAfter(nowMs) - roundMs - lifeMs);
    for (const removal of this.removals) {
      const { range, atMs, perMs } = removal;
      // A drop, whose `perMs` is infinite, takes effect once the safe point passes it. Deleted rows wait for
      // compaction, which starts one call of `collect` later.
      if (atMs >= (perMs === Number.POSITIVE_INFINITY ? this.safePointMs : previousSafePointMs)) continue;
      const freed = Math.min(range.bytes, removal.bytes, perMs * Math.max(1, nowMs - sinceMs));
      this.resize(range, -freed);
      range.deadBytes = Math.max(0, range.deadBytes - freed);
      removal.bytes = range.bytes < 1 ? 0 : removal.bytes - freed;
      // Let PD merge the shrunken Regions. Deleted rows have been freed gradually since `sinceMs`, but a dropped range
      // is freed only now.
      this.merges.allow(range.pieces, perMs === Number.POSITIVE_INFINITY ? nowMs : sinceMs);
      if (removal.bytes < 1 && range.part.isRows)
        this.freed.push({ table: range.part.table ?? '', tMs: nowMs });
    }
    this.removals = this.removals.filter((removal) => removal.bytes >= 1);
    const oldVersionBytes = this.oldVersions(nowMs, lifeMs, overwrittenBytes);
    if (oldVersionBytes > this.peakOldVersions.bytes)
      this.peakOldVersions = { bytes: oldVersionBytes, lifeMs };
    this.pieces.setGarbage(oldVersionBytes);
  }

  /**
   * Records that `bytes` were overwritten, and returns the growth of the old versions since the start. As in the
   * formula `mvcc_garbage`, the old versions are the bytes overwritten within the life time plus the lag of GC.
   */
  private oldVersions(nowMs: number, lifeMs: number, bytes: number): number {
    const { overwritten, costs } = this;
    const totalBytes = (overwritten.at(-1)?.bytes ?? 0) + bytes;
    overwritten.push({ tMs: nowMs, bytes: totalBytes });
    const windowStartMs = nowMs - lifeMs - 1000 * costs.figure('gc_lag');
    // Drop the points before the window, and move the first point to the window's start by interpolation.
    while ((overwritten[1]?.tMs ?? nowMs) < windowStartMs) overwritten.shift();
    const [first = { tMs: 0, bytes: 0 }, second = first] = overwritten;
    if (windowStartMs > first.tMs) {
      first.bytes += ((second.bytes - first.bytes) * (windowStartMs - first.tMs)) / (second.tMs - first.tMs);
      first.tMs = windowStartMs;
    }
    // A measured size sets that formula to 0, because it includes the old versions of today's writes.
    const initialBytes =
      costs.figure('mvcc_garbage') ||
      costs.figure('write_rate') * (costs.figure('gc_life_time') + costs.figure('gc_lag'));
    return Math.max(0, totalBytes - first.bytes - initialBytes);
  }

  /** Adds `bytes` to a range, in proportion to the sizes of its pieces. A negative number removes them. */
  private resize(range: KeyRangeState, bytes: number): void {
    const fraction = bytes / (range.bytes || 1);
    this.addedBytes += bytes;
    for (const piece of range.pieces) {
      this.pieces.add(piece, piece.bytes * fraction);
      this.pieces.recount(piece, piece.regions);
    }
  }
}

/** Returns the time of the first GC round after `tMs`. */
function roundAfter(tMs: number): number {
  return (Math.floor(tMs / roundMs) + 1) * roundMs;
}
