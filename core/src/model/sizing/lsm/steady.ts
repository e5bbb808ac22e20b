/** Models a RocksDB in its steady state: a constant amount of data, and endless writes to random keys. */
import { type LsmSettings, levelBytes, lotOut, rewrites } from './levels';

/** The sizes after compression, as fractions of the size before. */
export interface LevelCompression {
  /** The ratios for level 0, then for the levels in use. The last entry applies to all further levels. */
  readonly byLevel: readonly number[];
  /** The ratio of the last level, if it has its own setting. */
  readonly bottommost: number | undefined;
}

export interface SteadyLsm {
  /** The bytes that flushes write for each byte written. */
  readonly flush: number;
  /** The bytes that compaction writes for each byte written. It reads about as much. */
  readonly compaction: number;
  /** The bytes in all levels below level 0 for each byte in the last level. */
  readonly space: number;
  /** The index of the last level, counting only the levels in use. */
  readonly lastLevel: number;
}

/** Returns the amplification in the steady state. `dataBytes` is the live data before compression. */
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
