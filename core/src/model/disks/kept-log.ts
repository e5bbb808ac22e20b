/** Computes the disk space of the Raft log that Regions keep while one of their replicas is on an absent store. */

import { compressedShare, fastCodecLoss } from '../../base/facts/compression';
import { physicalSheetOf } from '../description/data';
import type { Description } from '../description/describe';
import type { IntervalEnd } from '../sizing/intervals';
import { typicalStoreSettings } from '../sizing/typical-settings';

/** What decides the size of a kept log. */
export interface LogRule {
  /** The values of `raft-log-gc-size-limit` and `raft-log-gc-count-limit`, which apply to each Region. */
  readonly maxBytes: number;
  readonly maxEntries: number;
  /** The bytes on a disk for each byte of the log. */
  readonly diskPerByte: number;
}

/** Writes that an absent store has missed. They went evenly to `regions` Regions. */
export interface MissedWrites {
  /** The bytes of one copy before compression. */
  readonly bytes: number;
  readonly regions: number;
  /** The size of a row or an index entry. Each counts as one entry of the log. */
  readonly entryBytes: number;
}

/** A log that takes more than 90 days to fill a disk is not worth a word, because no outage is left that long. */
export const longestOutageMinutes = 90 * 24 * 60;

/** Raft Engine rewrites old entries in batches of about this size. Source: tikv/raft-engine src/purge.rs, max_batch_bytes. */
const rewriteBatchBytes = 128 * 1024;

/** Returns the rule for a cluster's TiKV. `end` selects the estimate of the compression. */
export function logRuleOf(described: Description, end: IntervalEnd = 'mid'): LogRule {
  const { logGcBytesLimit: maxBytes, logGcCountLimit: maxEntries } = described.raftstore;
  return { maxBytes, maxEntries, diskPerByte: logDiskPerByte(described, end) };
}

/**
 * Returns the share of its size that the log takes on a disk. Raft Engine uses LZ4 for each batch that reaches
 * `batch-compression-threshold`, unless that is 0, and the lower levels of the older RocksDB for the log use it too.
 * Source: tikv/raft-engine src/log_batch.rs, finish_populate.
 */
function logDiskPerByte({ demand }: Description, end: IntervalEnd): number {
  const sheet = physicalSheetOf(demand);
  const figure = (name: string, at: IntervalEnd = 'mid') => sheet.value(name)?.[at] ?? 0;
  const threshold = typicalStoreSettings(demand.subject.cluster).amount(
    'raft-engine.batch-compression-threshold',
  );
  const skipsBatches = threshold !== undefined && (threshold === 0 || threshold > rewriteBatchBytes);
  if (skipsBatches && figure('log_file_size') > 0) return 1;
  // The SST files show how well the data compresses, unless they are not compressed at all.
  const storedShare = figure('disk_per_byte', end) / figure('space_amplification', end);
  const keptSaving = 1 - figure('codec_loss');
  const zstandardSaving =
    storedShare > 0 && keptSaving > 0 ? (1 - storedShare) / keptSaving : 1 - compressedShare[end];
  return 1 - Math.min(1, Math.max(0, zstandardSaving)) * (1 - fastCodecLoss);
}

/** Returns the bytes of log, before compression, at which a Region truncates its log without waiting for a follower. */
export function regionLogLimit({ maxBytes, maxEntries }: LogRule, entryBytes: number): number {
  return Math.min(maxBytes, maxEntries * entryBytes);
}

/**
 * Returns the disk space of the log that each remaining replica keeps for the missed writes.
 *
 * A leader truncates its log only up to its slowest peer, until the log reaches one of the two limits. Time does not
 * truncate it, and neither does Raft Engine's purge, which only moves such entries to other files. At a limit the leader
 * drops the older half, or all before v6.1, and the log then grows to the limit again. That peak counts here, because it
 * decides whether a disk fills. Source: tikv/tikv components/raftstore/src/store/fsm/peer.rs, on_raft_gc_log_tick, and
 * tikv/raft-engine src/purge.rs, rewrite_or_compact_append_queue.
 */
export function keptLogBytes(rule: LogRule, { bytes, regions, entryBytes }: MissedWrites): number {
  return Math.min(bytes, regions * regionLogLimit(rule, entryBytes)) * rule.diskPerByte;
}

/** Returns true if the kept log is to blame for a disk that has filled by `grownBytes`, which include that log. */
export function isMostlyLog(logBytes: number, grownBytes: number): boolean {
  return logBytes > 0 && logBytes >= grownBytes / 2;
}
