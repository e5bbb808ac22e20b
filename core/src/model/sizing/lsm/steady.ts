/** A RocksDB that holds its data and takes writes to random keys for ever. */
import { type LsmSettings, levelBytes, lotOut, rewrites } from './levels';

/** Sizes after compression, as shares of the size before. */
export interface LevelCompression {
  /** Level 0, then the levels that are in use; the last entry holds for the rest. */
  readonly byLevel: readonly number[];
  /** Of the last level, where it has a setting of its own. */
  readonly bottommost: number | undefined;
}

export interface SteadyLsm {
  /** Bytes that flushes write for each byte written. */
  readonly flush: number;
  /** Bytes that compaction writes for each byte written. It reads about as much. */
  readonly compaction: number;
  /** Bytes of all levels below level 0 for each byte of the last one. */
  readonly space: number;
  /** Counted over the levels that are in use. */
  readonly lastLevel: number;
}

/** `dataBytes`: live data before compression. */
export function steadyLsm(
  settings: LsmSettings,
  dataBytes: number,
  compression: LevelCompression,
): SteadyLsm {
  const ratioAt = (level: number) => compression.byLevel[level] ?? compression.byLevel.at(-1) ?? 1;
  const batchBytes = settings.writeBufferBytes * settings.l0Trigger;
  const allBytes = Math.max(dataBytes, batchBytes);
  const lastLevel =
    levelBytes(settings, allBytes * (compression.bottommost ?? ratioAt(settings.levels - 1))).length + 1;
  const lastRatio = compression.bottommost ?? ratioAt(lastLevel);
  let [lot, compaction, upperBytes] = [batchBytes / allBytes, 0, 0];
  for (const [at, bytes] of levelBytes(settings, allBytes * lastRatio).entries()) {
    const size = bytes / ratioAt(at + 1) / allBytes;
    if (size >= 1) break;
    compaction += rewrites(size, lot, at === 0) * ratioAt(at + 1);
    upperBytes += bytes;
    lot = lotOut(size, lot);
  }
  return {
    lastLevel,
    flush: ratioAt(0),
    compaction: compaction + rewrites(1, lot, upperBytes === 0) * lastRatio,
    space: 1 + upperBytes / (allBytes * lastRatio),
  };
}
