/** Models a RocksDB in its steady state: a constant amount of data, and endless writes to random keys. */
import { type LsmSettings, levelBytes, outgoingBatch, rewritesPerWrite } from './levels';

/** The sizes after compression, as fractions of the size before. */
export interface LevelCompression {
  /**
   * The ratio for level 0, followed by the ratios for the levels that hold data. The last entry applies to all further
   * levels.
   */
  readonly byLevel: readonly number[];
  /** The ratio of the last level, if it has its own setting. */
  readonly bottommost: number | undefined;
}

export interface SteadyLsm {
  /** The bytes that flushes write for each byte written. */
  readonly flush: number;
  /** The bytes that compaction writes for each byte written. It reads about as much. */
  readonly compaction: number;
  /** The space amplification: the bytes in all levels except level 0, divided by the bytes in the last level. */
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
  // A batch is the data that one compaction moves down a level. The first batch is all files of level 0.
  const batchBytes = settings.writeBufferBytes * settings.l0Trigger;
  const totalBytes = Math.max(dataBytes, batchBytes);
  // `levelBytes` lists the levels between level 0 and the last level. The last level's number is not known yet, so its
  // size is estimated with the compression of the deepest possible level.
  const lastLevel =
    levelBytes(settings, totalBytes * (compression.bottommost ?? ratioAt(settings.levels - 1))).length + 1;
  const lastRatio = compression.bottommost ?? ratioAt(lastLevel);
  // `size` and `batch` are fractions of all data. Each level receives its batch from the level above. `upperBytes` sums
  // the levels between level 0 and the last level.
  let [batch, compaction, upperBytes] = [batchBytes / totalBytes, 0, 0];
  for (const [index, bytes] of levelBytes(settings, totalBytes * lastRatio).entries()) {
    const size = bytes / ratioAt(index + 1) / totalBytes;
    if (size >= 1) break;
    compaction += rewritesPerWrite(size, batch, index === 0) * ratioAt(index + 1);
    upperBytes += bytes;
    batch = outgoingBatch(size, batch);
  }
  return {
    lastLevel,
    flush: ratioAt(0),
    compaction: compaction + rewritesPerWrite(1, batch, upperBytes === 0) * lastRatio,
    space: 1 + upperBytes / (totalBytes * lastRatio),
  };
}
