/** Lists what each setting of RocksDB, Titan and Raft Engine bears on. Source: TiKV Configuration File. */

import { tr } from '../../../base/messages/message';
import {
  always,
  counted,
  type EffectRows,
  higher,
  inert,
  lower,
  never,
  off,
  on,
  oneOf,
  tighter,
  uncounted,
} from './effect';
import * as family from './families';

/** Returns patterns for these keys in the column families that hold rows and indexes. */
const inData = (keys: string) => keys.replace(/\S+/g, 'rocksdb.defaultcf.$& rocksdb.writecf.$&');

const countedRows = (): EffectRows => [
  [
    `${inData('compression-per-level bottommost-level-compression')} rocksdb.titan.enabled
    rocksdb.defaultcf.titan.min-blob-size rocksdb.defaultcf.titan.blob-file-compression
    rocksdb.defaultcf.titan.discardable-ratio rocksdb.defaultcf.titan.blob-run-mode
    raft-engine.enable raft-engine.purge-threshold raft-engine.target-file-size`,
    counted('disk'),
  ],
  [
    `${inData('write-buffer-size block-cache-size')} rocksdb.lockcf.write-buffer-size rocksdb.lockcf.block-cache-size
    raftdb.defaultcf.block-cache-size rocksdb.write-buffer-limit rocksdb.defaultcf.titan.*blob-cache*`,
    counted('memory'),
  ],
  [
    `${inData(`dynamic-level-bytes num-levels target-file-size-base level0-file-num-compaction-trigger
    max-bytes-for-level-*`)} rocksdb.rate-bytes-per-sec raft-engine.batch-compression-threshold`,
    counted('latency'),
  ],
];

function safetyRows(): EffectRows {
  const recovery = tr(
    'It decides whether a store with a damaged log starts, and so whether it can lose writes.',
  );
  const compaction = tr(
    'Without compaction, old versions keep their disk space, and writes stall in the end.',
  );
  return [
    [
      '*.wal-recovery-mode raft-engine.recovery-mode',
      uncounted(['safety'], never, recovery, { rules: ['tikv/skips-damage'] }),
    ],
    [
      '**.disable-auto-compactions *.titan.disable-gc',
      uncounted(['disk', 'latency'], on, compaction, { rules: ['tikv/no-compaction'] }),
    ],
    ['*.enable-unordered-write', family.forDevelopers(on)],
    [
      `*.track-and-verify-wals-in-manifest **.checksum **.force-consistency-checks *.enable-snapshot-sequence-number-check
      *.create-if-missing`,
      uncounted(['safety'], never, tr('It decides which damage to its files a store notices.')),
    ],
    [
      'raft-engine.recovery-* raft-engine.prefill-*',
      uncounted(['availability'], never, tr('It changes how long a store takes to restart.')),
    ],
  ];
}

function diskRows(): EffectRows {
  const log = tr('Write-ahead logs that are kept longer take more disk space.');
  const compaction = tr(
    'It changes how RocksDB compacts its files, which trades disk space against CPU and write speed.',
  );
  const falls = tr('If compaction gets too few threads, it falls behind, and TiKV throttles the writes.');
  return [
    ['*.wal-ttl-seconds *.wal-size-limit', uncounted(['disk'], on, log)],
    ['*.max-total-wal-size', uncounted(['disk'], higher, log)],
    ['**.info-log-level', family.logLevel()],
    ['**.info-log-max-size **.info-log-roll-time **.info-log-keep-log-file-num', family.logRetention()],
    [
      '**.compaction-style',
      uncounted(['disk', 'latency'], always, compaction, { rules: ['tikv/fifo-compaction'] }),
    ],
    ['rocksdb.max-background-jobs', uncounted(['latency', 'cpu'], lower, falls)],
    ['rocksdb.*.max-compactions', uncounted(['latency', 'cpu'], oneOf('1'), falls)],
    [
      '**.max-background-* *.max-sub-compactions **.max-compactions',
      uncounted(['latency', 'cpu'], never, falls),
    ],
    ['**.*compression* **.zstd-dict-size', family.diskCompression()],
    [
      `**.*compaction* **.titan.* **.max-bytes-for-level-* **.dynamic-level-bytes **.num-levels **.target-file-size-base
      **.ttl raft-engine.purge-* raft-engine.enable-log-recycle`,
      uncounted(['disk', 'latency'], never, compaction),
    ],
  ];
}

function readRows(): EffectRows {
  const filters = tr('Index and filter blocks outside the block cache take memory that grows with the data.');
  const reads = tr('Without this cache or filter, more reads go to the disk, which slows them.');
  const memtables = tr('More or larger memtables take more memory, and absorb longer bursts of writes.');
  return [
    ['**.cache-index-and-filter-blocks', uncounted(['memory'], off, filters)],
    ['**.disable-block-cache', uncounted(['latency'], on, reads)],
    ['**.use-bloom-filter **.pin-l0-filter-and-index-blocks', uncounted(['latency'], off, reads)],
    [
      '**.*filter* **.block-size **.prepopulate-block-cache',
      uncounted(
        ['latency', 'memory'],
        never,
        tr('It changes the blocks and filters that reads use, which trades memory against latency.'),
      ),
    ],
    [
      'rocksdb.max-open-files',
      uncounted(
        ['latency'],
        tighter,
        tr('If a store has more files than it may keep open, reads must open them again, and slow down.'),
      ),
    ],
    ['rocksdb.*.max-write-buffer-number', uncounted(['memory'], higher, memtables)],
    ['**.*write-buffer-*', uncounted(['memory'], never, memtables)],
    ['**.block-cache-size raft-engine.cache-limit', family.cacheSize(never)],
    ['raft-engine.memory-limit', family.memoryUse(higher)],
  ];
}

/** Matches the keys for which these rows are meant. */
export const storageEngineKey = /^(?:rocksdb|raftdb|raft-engine)\./;

export const storageEngineRows = (): EffectRows => [
  ...countedRows(),
  [
    `*.*dir *.titan.dirname *.enable-statistics *.stats-dump-period *.max-manifest-file-size **.format-version
    **.read-amp-bytes-per-bit **.prop-*-index-distance raftdb.max-open-files rocksdb.ver-defaultcf`,
    inert,
  ],
  ['**.level0-s*-writes-trigger', family.writeStall(lower)],
  ['**.*-pending-compaction-bytes-limit **.disable-write-stall', family.writeStall(never)],
  ...safetyRows(),
  ...diskRows(),
  ...readRows(),
  [
    '**',
    uncounted(
      ['latency'],
      never,
      tr('It changes how a store writes to its disk, and so the latency of writes.'),
    ),
  ],
];
