/** A RocksDB that starts empty and takes writes to random keys, one compaction of level 0 after the other. */
import {
  type LsmSettings,
  levelBytes,
  outgoingBatch,
  rewritesPerWrite,
  sizeAfterMerge,
} from '#core/model/sizing/lsm/levels';

export interface Entries {
  /** Different keys that a write may have. */
  readonly keys: number;
  /** Of key and value. */
  readonly bytes: number;
  /** Of one entry in a file, after compression. */
  readonly storedBytes: number;
}

export interface Amplification {
  /** Bytes that compaction writes for each flushed byte. */
  readonly write: number;
  /** Bytes of all files for each byte that a full compaction would leave. */
  readonly space: number;
}

interface Level {
  size: number;
  /** All that it ever took. */
  writes: number;
  /** The share of the key range in which it has files. Elsewhere files are moved in, not rewritten. */
  covered: number;
}

/** Sequence number, lengths and the node of the skip list. Source: RocksDB, db/memtable.cc. */
const memtableEntryBytes = 29;

/** The amplification in each of `stages`, given by its number of writes. The database is reopened between them. */
export function fillLsm(settings: LsmSettings, entries: Entries, stages: readonly number[]): Amplification[] {
  const { writeBufferBytes, l0Trigger } = settings;
  // A memtable is full with a quarter of its last arena block left.
  const usedBytes = writeBufferBytes - Math.min(writeBufferBytes / 8, 2 ** 20) / 4;
  const flush = usedBytes / (entries.bytes + memtableEntryBytes) / entries.keys;
  const levels: Level[] = [{ size: 0, writes: 0, covered: 1 }];
  let [files, waiting, all] = [0, 0, 0];
  return stages.map((count) => {
    const writes = count / entries.keys;
    const flushes = Math.floor(writes / flush);
    let written = 0;
    for (let done = 0; done < flushes; done++) {
      waiting += flush;
      if (++files < l0Trigger) continue;
      written += compact(settings, levels, waiting, entries.keys * entries.storedBytes);
      [files, waiting] = [0, 0];
    }
    all += writes;
    const held = levels.reduce((sum, { size }) => sum + size, files * sizeAfterMerge(0, flush));
    // Opening makes a file of the last memtable.
    files++;
    waiting += writes - flushes * flush;
    return {
      write: written / (Math.max(1, flushes) * sizeAfterMerge(0, flush)),
      space: held / sizeAfterMerge(0, all),
    };
  });
}

/** Takes `batch` from level 0 down through the levels, and returns what is written on the way. */
function compact(settings: LsmSettings, levels: Level[], batch: number, allBytes: number): number {
  const { dynamicLevelBytes } = settings;
  const targets = levelBytes(settings, allBytes * (dynamicLevelBytes ? (levels.at(-1)?.size ?? 0) : 1));
  while (levels.length <= targets.length) {
    if (dynamicLevelBytes) levels.unshift({ size: 0, writes: 0, covered: 1 });
    else levels.push({ size: 0, writes: 0, covered: 0 });
  }
  let [flow, lot, spilled, written] = [batch, batch, 0, 0];
  for (const [at, level] of levels.entries()) {
    const before = level.size;
    level.writes += flow;
    if (level.covered < 1) {
      level.size += spilled;
      level.covered += spilled / sizeAfterMerge(0, levels[at - 1]?.writes ?? flow);
    } else {
      written += flow * rewritesPerWrite(before, lot, at === 0);
      level.size = sizeAfterMerge(before, flow);
    }
    spilled = level.size - (targets[at] ?? Number.POSITIVE_INFINITY) / allBytes;
    if (spilled <= 0) break;
    flow *= spilled / (level.size - before);
    level.size -= spilled;
    lot = outgoingBatch(level.size, lot);
  }
  return written;
}
