/** Models how RocksDB, Titan and Raft Engine amplify writes and space, given the settings of the cluster's TiKV. */

import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { fastCodecLoss } from '../../base/facts/compression';
import { atLeast } from '../../base/facts/versions';
import { booleanOf } from '../../base/text/tree/scalar';
import type { Values } from '../../engines/formula/sheet';
import { defaultSettings, type InstanceSettings } from '../../input/config/instance-settings';
import { hasRaftEngine, isPartitionedEngine } from '../../input/config/storage-engine';
import type { Storing } from '../results/proposal/space-ratio';
import { leastSpaceFactor, type SpaceSettings } from '../results/size/space-settings';
import type { LsmSettings } from './lsm/levels';
import { steadyLsm } from './lsm/steady';
import type { Subject } from './subject';
import { typicalStoreSettings } from './typical-settings';

/** Amplification factors: the bytes written or stored for each byte of one copy before compression. */
interface Amplification {
  readonly flushBytes: number;
  /** The bytes that compaction reads and writes, with random keys. */
  readonly compactionBytes: number;
  /** The space amplification: the bytes on disk for each live byte. */
  readonly space: number;
  /** How much less space the last level's codec saves than Zstandard, from 0 (saves as much) to 1 (saves nothing). */
  readonly codecLoss: number;
}

export interface EngineSettings extends Amplification {
  /** The bytes written to Raft's log and RocksDB's write-ahead log. */
  readonly logBytes: number;
  /** The size of Raft's log at which Raft Engine starts to purge old files. */
  readonly purgeBytes: number;
  /** The size of a Raft Engine file. 0 if RocksDB holds the log. */
  readonly logFileBytes: number;
  /** The fraction of the data that Titan holds. */
  readonly titanShare: number;
}

/** Values up to this size stay in the column family `write`. Source: TiKV, SHORT_VALUE_MAX_LEN. */
const shortValueBytes = 255;
/** The bytes on a store before compression, assumed if the amount of data is unknown. */
const typicalStoreBytes = 1e12;

/** Returns the model for the settings that most stores have. */
export const engineOf = remembered((subject: Subject): EngineSettings => {
  const settings = typicalStoreSettings(subject.cluster);
  const shares = sharesOf(subject, minBlobBytesOf(settings));
  // Raft Engine writes each entry once. Without it, Raft's log is in a second RocksDB, which writes each entry three
  // times: to its own log, in a flush, and in one compaction. Most entries are deleted before a second compaction.
  const raftLogWrites = hasRaftEngine(settings) ? 1 : 3;
  return {
    ...amplificationOf(subject, settings, shares),
    // The partitioned engine has no write-ahead log in RocksDB.
    logBytes: raftLogWrites + (isPartitionedEngine(settings.stated('storage.engine')) ? 0 : 1),
    purgeBytes: settings.amount('raft-engine.purge-threshold') ?? 10 * 2 ** 30,
    logFileBytes: hasRaftEngine(settings)
      ? settings.amount('raft-engine.target-file-size') || 128 * 2 ** 20
      : 0,
    titanShare: shares.blobs,
  };
});

/** Returns the mean amplification of the data, which is divided as `shares` says. */
function amplificationOf(
  { workload, copies, stores }: Subject,
  settings: InstanceSettings,
  { short, long, blobs }: Shares,
  growthFactor = 1,
): Amplification {
  const data = workload.given.get('data')?.value.mid;
  const storeBytes = growthFactor * (data === undefined ? typicalStoreBytes : (data * copies) / stores);
  const parts = [
    { share: short, ...columnFamilyAmplification(settings, 'writecf', short * storeBytes) },
    { share: long, ...columnFamilyAmplification(settings, 'defaultcf', long * storeBytes) },
    { share: blobs, ...titanAmplification(settings) },
  ];
  // Round to two decimals, because the model is accurate only to a few percent.
  const weightedMean = (field: keyof Amplification) =>
    Number(sum(parts.map((part) => part.share * part[field])).toFixed(2));
  return {
    flushBytes: weightedMean('flushBytes'),
    compactionBytes: weightedMean('compactionBytes'),
    space: weightedMean('space'),
    codecLoss: weightedMean('codecLoss'),
  };
}

/** The settings on which the space of a stored byte depends. */
const spaceKeys = [
  ...['defaultcf', 'writecf'].flatMap((family) =>
    [
      'compression-per-level',
      'bottommost-level-compression',
      'dynamic-level-bytes',
      'max-bytes-for-level-multiplier',
    ].map((key) => `rocksdb.${family}.${key}`),
  ),
  ...['min-blob-size', 'blob-file-compression', 'discardable-ratio'].map(
    (key) => `rocksdb.defaultcf.titan.${key}`,
  ),
];

/** Without dynamic levels, the space of a byte rises and falls once while the data grows tenfold. */
const growthFactors = [1, 1.3, 1.7, 2.2, 2.8, 3.6, 4.6, 6, 7.7];

/** Returns the settings with which a stored byte takes more space than by default, or undefined if there are none. */
export const spaceSettingsOf = remembered((subject: Subject): SpaceSettings | undefined => {
  const settings = typicalStoreSettings(subject.cluster);
  const defaults = defaultSettings('tikv', settings.version);
  const changed = spaceKeys.filter(
    (key) =>
      settings.word(key) !== defaults.word(key) || `${settings.words(key)}` !== `${defaults.words(key)}`,
  );
  if (changed.length === 0) return undefined;
  const bytesWithout = (keys: readonly string[], growthFactor: number, shares?: Shares) => {
    const sourceOf = (key: string) => (keys.includes(key) ? defaults : settings);
    const reset: InstanceSettings = {
      ...settings,
      word: (key) => sourceOf(key).word(key),
      words: (key) => sourceOf(key).words(key),
      amount: (key) => sourceOf(key).amount(key),
    };
    const { space, codecLoss } = amplificationOf(
      subject,
      reset,
      shares ?? sharesOf(subject, minBlobBytesOf(reset)),
      growthFactor,
    );
    return space * compressionRatioAt(codecLoss);
  };
  // Indexes and short rows are in `writecf` even if the plan lists no table, so its keys are judged on their own.
  const keys = changed.filter((key) => {
    const shares = key.includes('.writecf.') ? { short: 1, long: 0, blobs: 0 } : undefined;
    return growthFactors.some(
      (grown) => bytesWithout([key], grown, shares) < bytesWithout([], grown, shares),
    );
  });
  const factors = growthFactors.map((grown) =>
    Number((bytesWithout([], grown) / bytesWithout(keys, grown)).toFixed(2)),
  );
  const [factor = 1, peakFactor] = [factors[0], Math.max(...factors)];
  return peakFactor >= leastSpaceFactor ? { factor, peakFactor, keys } : undefined;
});

/** Returns the setting that turns off the compression of Titan or of RocksDB's last level, which holds most of the data. */
export function compressionOffKeyOf({ cluster }: Subject): string | undefined {
  const settings = typicalStoreSettings(cluster);
  const hasBlobs = Number.isFinite(minBlobBytesOf(settings));
  const lastLevelKeys = ['defaultcf', 'writecf'].map((family) => {
    const bottommost = `rocksdb.${family}.bottommost-level-compression`;
    return settings.word(bottommost) === 'disable' ? `rocksdb.${family}.compression-per-level` : bottommost;
  });
  return [...(hasBlobs ? ['rocksdb.defaultcf.titan.blob-file-compression'] : []), ...lastLevelKeys].find(
    (key) => (key.endsWith('per-level') ? settings.words(key).at(-1) : settings.word(key)) === 'no',
  );
}

/** Returns the space that a byte takes, with the settings that enlarge it. */
export function storingOf({
  subject,
  sheet,
}: {
  readonly subject: Subject;
  readonly sheet: Values;
}): Storing {
  const [diskPerByte, spaceSettings] = [sheet.value('disk_per_byte')?.mid, spaceSettingsOf(subject)];
  return { ...(diskPerByte && { diskPerByte }), ...(spaceSettings && { spaceSettings }) };
}

type Shares = Readonly<Record<'short' | 'long' | 'blobs', number>>;

/**
 * Returns the fractions of the data in short values (column family `write`), long values (column family `default`)
 * and blobs (Titan). Data that no table describes counts as long values.
 */
function sharesOf({ workload }: Subject, minBlobBytes: number): Shares {
  const parts = workload.tables.flatMap(({ rows, indexes }) => [rows, indexes]);
  const totalBytes = Math.max(1, workload.given.get('data')?.value.mid ?? 0);
  const share = (matches: (bytes: number) => boolean) =>
    sum(parts.map(({ bytes, entryBytes }) => (entryBytes !== undefined && matches(entryBytes) ? bytes : 0))) /
    totalBytes;
  const short = share((bytes) => bytes <= shortValueBytes);
  const blobs = share((bytes) => bytes > shortValueBytes && bytes >= minBlobBytes);
  return { short, blobs, long: Math.max(0, 1 - short - blobs) };
}

/**
 * Returns the size of the smallest value that Titan stores, or infinity if Titan stores none. Clusters created with
 * v7.6.0 or later use Titan for values from 32 KiB.
 */
function minBlobBytesOf({ word, amount, version }: InstanceSettings): number {
  const isEnabled = booleanOf(word('rocksdb.titan.enabled'), 'tiup') ?? atLeast(version, 'v7.6.0');
  const writesBlobs = isEnabled && word('rocksdb.defaultcf.titan.blob-run-mode') === 'normal';
  return writesBlobs
    ? (amount('rocksdb.defaultcf.titan.min-blob-size') ?? 32 * 1024)
    : Number.POSITIVE_INFINITY;
}

/** Returns the amplification of the column family `name`, which holds `dataBytes` before compression. */
function columnFamilyAmplification(
  settings: InstanceSettings,
  name: string,
  dataBytes: number,
): Amplification {
  const lsm = lsmSettings(settings, name);
  const codecs = settings.words(`rocksdb.${name}.compression-per-level`);
  const bottommost = settings.word(`rocksdb.${name}.bottommost-level-compression`);
  const lastLevelCodec = bottommost === 'disable' ? undefined : bottommost;
  const compression = {
    byLevel: codecs.map(compressionRatioOf),
    bottommost: lastLevelCodec === undefined ? undefined : compressionRatioOf(lastLevelCodec),
  };
  const { flush, compaction, space, lastLevel } = steadyLsm(lsm, dataBytes, compression);
  return {
    flushBytes: flush,
    // `compaction` is the bytes written. Compaction reads about as many, so they count twice.
    compactionBytes: 2 * compaction,
    // With dynamic levels, use the space amplification of a typical full store. Disks are sized for the time when
    // they are full, and the amplification of a full store hardly depends on its size.
    space: lsm.dynamicLevelBytes ? steadyLsm(lsm, typicalStoreBytes, compression).space : space,
    codecLoss: codecLossOf(lastLevelCodec ?? codecs[lastLevel] ?? codecs.at(-1)),
  };
}

function lsmSettings({ amount, word }: InstanceSettings, name: string): LsmSettings {
  const settingAtLeast = (min: number, key: string) => Math.max(min, amount(`rocksdb.${name}.${key}`) ?? min);
  return {
    writeBufferBytes: settingAtLeast(2 ** 16, 'write-buffer-size'),
    l0Trigger: settingAtLeast(1, 'level0-file-num-compaction-trigger'),
    levelBaseBytes: settingAtLeast(2 ** 16, 'max-bytes-for-level-base'),
    multiplier: settingAtLeast(2, 'max-bytes-for-level-multiplier'),
    // The minimum is 8 MiB, because TiKV's compaction guard does not create smaller files.
    targetFileBytes: settingAtLeast(8 * 2 ** 20, 'target-file-size-base'),
    levels: settingAtLeast(2, 'num-levels'),
    dynamicLevelBytes: booleanOf(word(`rocksdb.${name}.dynamic-level-bytes`), 'tiup') ?? true,
  };
}

/**
 * Returns Titan's amplification. Once `discardable-ratio` of a blob file is dead, the file is read whole and its live
 * values are rewritten. Source: titan-overview.
 */
function titanAmplification({ word, amount }: InstanceSettings): Amplification {
  const codec = word('rocksdb.defaultcf.titan.blob-file-compression');
  const discardableRatio = Math.min(
    0.99,
    Math.max(0.01, amount('rocksdb.defaultcf.titan.discardable-ratio') ?? 0.5),
  );
  return {
    flushBytes: compressionRatioOf(codec),
    compactionBytes: (compressionRatioOf(codec) * (2 - discardableRatio)) / discardableRatio,
    // The mean over the life of a file whose values die at random.
    space: -Math.log(1 - discardableRatio) / discardableRatio,
    codecLoss: codecLossOf(codec),
  };
}

/** Returns the fraction of Zstandard's saving that a codec loses. */
function codecLossOf(codec: string | undefined): number {
  if (codec === 'no') return 1;
  return codec === 'snappy' || codec?.startsWith('lz4') === true ? fastCodecLoss : 0;
}

/** Returns the middle estimate of the formula `compression_ratio` for a codec. */
function compressionRatioOf(codec: string | undefined): number {
  return compressionRatioAt(codecLossOf(codec));
}

function compressionRatioAt(codecLoss: number): number {
  return 0.4 + 0.6 * codecLoss;
}
