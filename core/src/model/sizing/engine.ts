/** Models how RocksDB, Titan and Raft Engine amplify writes and space, given the settings of the cluster's TiKV. */

import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { atLeast } from '../../base/facts/versions';
import { booleanOf } from '../../base/text/tree/scalar';
import type { InstanceSettings } from '../../input/config/instance-settings';
import { isPartitionedEngine } from '../../input/config/storage-engine';
import type { LsmSettings } from './lsm/levels';
import { steadyLsm } from './lsm/steady';
import type { Subject } from './subject';
import { usualStoreSettings } from './usual-settings';

/** Amplification factors, for each byte of one copy before compression. */
interface Amplified {
  readonly flushBytes: number;
  /** The bytes that compaction reads and writes, with random keys. */
  readonly compactionBytes: number;
  readonly space: number;
  /** The part of Zstandard's saving that the compression of the last level does not reach. */
  readonly codecLoss: number;
}

export interface Engine extends Amplified {
  /** The bytes written to Raft's log and RocksDB's write-ahead log. */
  readonly logBytes: number;
  readonly purgeBytes: number;
  /** The size of a Raft Engine file. 0 if RocksDB holds the log. */
  readonly logFileBytes: number;
  /** The fraction of the data that Titan holds. */
  readonly titanShare: number;
}

/** Values up to this size stay in the column family `write`. Source: TiKV, SHORT_VALUE_MAX_LEN. */
const shortValueBytes = 255;
/** The assumed data of a store whose amount is unknown, before compression. */
const usualStoreBytes = 1e12;

/** Returns the model for the settings that most stores have. */
export const engineOf = remembered((subject: Subject): Engine => {
  const { cluster, workload, copies, stores } = subject;
  const settings = usualStoreSettings(cluster);
  const data = workload.given.get('data')?.value.mid;
  const storeBytes = data === undefined ? usualStoreBytes : (data * copies) / stores;
  const { short, long, blobs } = sharesOf(subject, smallestBlob(settings));
  const parts = [
    { share: short, ...family(settings, 'writecf', short * storeBytes) },
    { share: long, ...family(settings, 'defaultcf', long * storeBytes) },
    { share: blobs, ...titan(settings) },
  ];
  // The model is accurate to a few percent, so more digits would be meaningless.
  const mean = (what: keyof Amplified) =>
    Number(sum(parts.map((part) => part.share * part[what])).toFixed(2));
  // RaftDB has its own log and flushes. Most entries are deleted before a second compaction.
  const hasRaftEngine = booleanOf(settings.word('raft-engine.enable'), 'tiup') === true;
  const raft = hasRaftEngine ? 1 : 3;
  return {
    flushBytes: mean('flushBytes'),
    compactionBytes: mean('compactionBytes'),
    space: mean('space'),
    codecLoss: mean('codecLoss'),
    logBytes: raft + (isPartitionedEngine(settings.stated('storage.engine')) ? 0 : 1),
    purgeBytes: settings.amount('raft-engine.purge-threshold') ?? 10 * 2 ** 30,
    logFileBytes: hasRaftEngine ? settings.amount('raft-engine.target-file-size') || 128 * 2 ** 20 : 0,
    titanShare: blobs,
  };
});

/**
 * Returns the fractions of the data in short values, long values and blobs. Data that no table describes counts as
 * long values.
 */
function sharesOf({ workload }: Subject, blobBytes: number): Record<'short' | 'long' | 'blobs', number> {
  const parts = workload.tables.flatMap(({ rows, indexes }) => [rows, indexes]);
  const all = Math.max(1, workload.given.get('data')?.value.mid ?? 0);
  const share = (has: (bytes: number) => boolean) =>
    sum(parts.map(({ bytes, entryBytes }) => (entryBytes !== undefined && has(entryBytes) ? bytes : 0))) /
    all;
  const short = share((bytes) => bytes <= shortValueBytes);
  const blobs = share((bytes) => bytes > shortValueBytes && bytes >= blobBytes);
  return { short, blobs, long: Math.max(0, 1 - short - blobs) };
}

/** Returns the smallest value that Titan stores. Clusters created with v7.6.0 or later use Titan for values from 32 KiB. */
function smallestBlob({ word, amount, version }: InstanceSettings): number {
  const isOn = booleanOf(word('rocksdb.titan.enabled'), 'tiup') ?? atLeast(version, 'v7.6.0');
  const isWriting = isOn && word('rocksdb.defaultcf.titan.blob-run-mode') === 'normal';
  return isWriting
    ? (amount('rocksdb.defaultcf.titan.min-blob-size') ?? 32 * 1024)
    : Number.POSITIVE_INFINITY;
}

function family(settings: InstanceSettings, name: string, dataBytes: number): Amplified {
  const lsm = lsmSettings(settings, name);
  const codecs = settings.words(`rocksdb.${name}.compression-per-level`);
  const bottommost = settings.word(`rocksdb.${name}.bottommost-level-compression`);
  const own = bottommost === 'disable' ? undefined : bottommost;
  const compression = {
    byLevel: codecs.map(ratioOf),
    bottommost: own === undefined ? undefined : ratioOf(own),
  };
  const { flush, compaction, space, lastLevel } = steadyLsm(lsm, dataBytes, compression);
  return {
    flushBytes: flush,
    compactionBytes: 2 * compaction,
    // Disks are sized for when they are full, and dynamic levels then keep a fixed proportion.
    space: lsm.dynamicLevelBytes ? steadyLsm(lsm, usualStoreBytes, compression).space : space,
    codecLoss: lossOf(own ?? codecs[lastLevel] ?? codecs.at(-1)),
  };
}

function lsmSettings({ amount, word }: InstanceSettings, name: string): LsmSettings {
  const from = (least: number, key: string) => Math.max(least, amount(`rocksdb.${name}.${key}`) ?? least);
  return {
    writeBufferBytes: from(2 ** 16, 'write-buffer-size'),
    l0Trigger: from(1, 'level0-file-num-compaction-trigger'),
    levelBaseBytes: from(2 ** 16, 'max-bytes-for-level-base'),
    multiplier: from(2, 'max-bytes-for-level-multiplier'),
    // The compaction guard does not create smaller files.
    targetFileBytes: from(8 * 2 ** 20, 'target-file-size-base'),
    levels: from(2, 'num-levels'),
    dynamicLevelBytes: booleanOf(word(`rocksdb.${name}.dynamic-level-bytes`), 'tiup') ?? true,
  };
}

/**
 * Returns Titan's amplification. Once `discardable-ratio` of a blob file is dead, the file is read whole and its live
 * values are rewritten. Source: titan-overview.
 */
function titan({ word, amount }: InstanceSettings): Amplified {
  const codec = word('rocksdb.defaultcf.titan.blob-file-compression');
  const dead = Math.min(0.99, Math.max(0.01, amount('rocksdb.defaultcf.titan.discardable-ratio') ?? 0.5));
  return {
    flushBytes: ratioOf(codec),
    compactionBytes: (ratioOf(codec) * (2 - dead)) / dead,
    // The mean over the life of a file whose values die at random.
    space: -Math.log(1 - dead) / dead,
    codecLoss: lossOf(codec),
  };
}

/**
 * Returns the fraction of Zstandard's saving that a codec loses. The output of LZ4 and Snappy is assumed to be 1.4
 * times as large, after pingcap/tiflash#3671.
 */
function lossOf(codec: string | undefined): number {
  if (codec === 'no') return 1;
  return codec === 'snappy' || codec?.startsWith('lz4') === true ? 0.25 : 0;
}

/** Returns the middle estimate of the formula `compression_ratio` for a codec. */
function ratioOf(codec: string | undefined): number {
  return 0.4 + 0.6 * lossOf(codec);
}
