/**
 * Defines the formulas for the space that data takes on TiKV's disks. A plan chooses one of two profiles, `textbook`
 * or `physical`. Expressions also use the names of formulas and inputs from the other files in this folder.
 */

import { compressedShare, compressionExpression } from '../../../base/facts/compression';
import { tr } from '../../../base/messages/message';
import { derivedSource, type Formula, type Input } from '../formula';

/** The inputs that follow from the settings of TiKV's storage engines. */
export const engineInputs: readonly Input[] = [
  {
    name: 'steady_space',
    unit: 'factor',
    title: tr('Size of all files relative to the live data, at steady state'),
  },
  {
    name: 'codec_loss',
    unit: 'share',
    title: tr('Compression savings lost, compared with Zstandard'),
  },
  {
    name: 'log_file_size',
    unit: 'B',
    title: tr('raft-engine.target-file-size'),
  },
  {
    name: 'purge_setting',
    unit: 'B',
    title: tr('raft-engine.purge-threshold'),
  },
];

/**
 * The disk sizes to choose from. Source: TiDB's capacity-planning text. TiDB's documentation advises at most 4 TB for
 * one store.
 */
const diskClasses = ['500 GB', '750 GB', '1 TB', '1.5 TB', '2 TB', '3 TB', '4 TB'] as const;

/** Returns an expression that rounds the value of `sizeFormula` up to the next disk class, or caps it at the largest. */
function smallestClassExpression(sizeFormula: string, [first = '', ...rest]: readonly string[]): string {
  return rest.length === 0
    ? first
    : `${sizeFormula} <= ${first} ? ${first} : ${smallestClassExpression(sizeFormula, rest)}`;
}

/** The formulas that both profiles share. */
export const sharedStorageFormulas: readonly Formula[] = [
  {
    name: 'storage_replicated',
    unit: 'B',
    expression: 'data * replicas',
    title: tr('Data in all replicas'),
    explanation: tr('Every Region has as many replicas as replication.max-replicas says.'),
    source: 'PD: replication.max-replicas',
  },
  {
    name: 'storage_per_store',
    unit: 'B',
    expression: 'storage_provisioned / stores',
    title: tr('On each TiKV store'),
    explanation: tr('PD spreads Regions evenly over stores of equal disks.'),
    source: 'PD: balance-region-scheduler',
  },
  {
    name: 'disk_class',
    unit: 'B',
    expression: smallestClassExpression('storage_per_store_with_headroom', diskClasses),
    title: tr('Disk class of a TiKV store'),
    explanation: tr(
      'The next of 500, 750, 1,000, 1,500, 2,000, 3,000 and 4,000 GB. TiKV’s documentation advises no more than 4 TB on one NVMe store (1.5 TB on SATA); beyond it, more stores are needed.',
    ),
    source: 'TiDB documentation: hardware-and-software-requirements',
  },
  {
    name: 'store_disk',
    unit: 'B',
    expression: 'disk_class',
    title: tr('Disk of a TiKV store'),
    explanation: tr(
      'Neither the plan file nor the topology gives the disk size, so the smallest class that fits is assumed.',
    ),
    source: derivedSource,
  },
];

/** The `textbook` profile uses the fixed factors of "the text", TiDB's guidance on capacity planning. */
export const textbookStorageFormulas: readonly Formula[] = [
  {
    name: 'tuned_space',
    unit: 'factor',
    expression: '1',
    title: tr('TiKV’s disk space relative to the default settings'),
    explanation: tr('The textbook profile ignores the settings.'),
    source: derivedSource,
  },
  {
    name: 'textbook_space_factor',
    unit: 'factor',
    expression: '1.5',
    title: tr('Space amplification in the textbook profile'),
    explanation: tr(
      'Compaction and old versions of rows, as TiDB’s capacity-planning text counts them; compression is left out.',
    ),
    source: 'TiDB capacity-planning text: raw × replicas × 1.5 × 1.2',
  },
  {
    name: 'textbook_reserve_factor',
    unit: 'factor',
    expression: '1.2',
    title: tr('Reserve in the textbook profile'),
    explanation: tr('A fifth more for what is not planned.'),
    source: 'TiDB capacity-planning text: raw × replicas × 1.5 × 1.2',
  },
  {
    name: 'disk_per_byte',
    unit: 'factor',
    expression: 'textbook_space_factor * textbook_reserve_factor',
    title: tr('Disk for each byte of a replica'),
    explanation: tr('The product of the two factors of the textbook profile.'),
    source: 'TiDB capacity-planning text',
  },
  {
    name: 'storage_provisioned',
    unit: 'B',
    expression: 'storage_replicated * textbook_space_factor * textbook_reserve_factor',
    title: tr('Storage to provide'),
    explanation: tr('Raw data times replicas times 1.5 times 1.2.'),
    source: 'TiDB capacity-planning text',
  },
  {
    name: 'storage_per_store_with_headroom',
    unit: 'B',
    expression: 'storage_per_store * (1 + headroom)',
    title: tr('Disk of a store, with headroom'),
    explanation: tr('Headroom on top of what is stored.'),
    source: 'TiDB capacity-planning text: 20 % headroom',
  },
  {
    name: 'usable_share',
    unit: 'share',
    expression: '1 / (1 + headroom)',
    title: tr('Part of a disk that data may take'),
    explanation: tr('The rest is headroom.'),
    source: 'TiDB capacity-planning text: 20 % headroom',
  },
];

/** With TiKV's default settings, `codec_loss` is 0 and `steady_space` is 1.11, so this factor is 1. */
export const tunedSpaceExpression = '(1 + 1.5 * codec_loss) * steady_space / 1.11';

/** The `physical` profile models the effects of RocksDB, Raft Engine and PD on disk space. */
export const physicalStorageFormulas: readonly Formula[] = [
  {
    name: 'tuned_space',
    unit: 'factor',
    expression: tunedSpaceExpression,
    title: tr('TiKV’s disk space relative to the default settings'),
    explanation: tr('TiKV’s compression, levels and Titan do not apply to TiFlash.'),
    source: derivedSource,
  },
  {
    name: 'compression_ratio',
    unit: 'factor',
    expression: {
      low: compressionExpression(compressedShare.low),
      mid: compressionExpression(compressedShare.mid),
      high: compressionExpression(compressedShare.high),
    },
    title: tr('Size after compression'),
    explanation: tr(
      'The compression of the last level, Zstandard by default. It depends on the data.<cli> To measure it, give a sample of rows to regionwise import.</cli> On a running cluster, give the used space as workload.sizeOnDisk instead. Do not divide used_size by region_size: the disks would be a third too small.',
    ),
    source: 'TiDB Cloud, size-your-cluster (0.40); tikv/pd#5417 (0.25 on disk); pingcap/tidb#58800 (0.74)',
  },
  {
    name: 'space_amplification',
    unit: 'factor',
    expression: { low: '1', mid: 'steady_space', high: 'steady_space + 0.29' },
    title: tr('Space amplification'),
    explanation: tr(
      'Obsolete entries that compaction has not removed yet: 1 + 1/10 + 1/100 … with levels ten times as large as the one before; more while writes outrun compaction.',
    ),
    source:
      'RocksDB wiki, leveled compaction with dynamic levels (1.11); facebook/rocksdb#9561 (peaks of 1.2–1.4)',
  },
  {
    name: 'gc_life_time',
    unit: 's',
    expression: '10 min',
    title: tr('Life time of old versions'),
    explanation: tr('The default of tidb_gc_life_time.'),
    source: 'TiDB: tidb_gc_life_time',
  },
  {
    name: 'gc_lag',
    unit: 's',
    expression: { low: '0 s', mid: '10 min', high: '1 h' },
    title: tr('Lag of garbage collection'),
    explanation: tr(
      'GC runs every 10 minutes, and the compaction filter removes versions only as compaction comes by. A long transaction or TiCDC’s gc-ttl adds to it.',
    ),
    source: 'TiDB: tidb_gc_run_interval; the bounds are an assumption of Regionwise',
  },
  {
    name: 'mvcc_garbage',
    unit: 'B',
    expression: 'write_rate * (gc_life_time + gc_lag)',
    title: tr('Old versions kept'),
    explanation: tr('Data that was overwritten and not yet removed by GC, in one replica.'),
    source: 'TiDB documentation: garbage-collection',
  },
  {
    name: 'disk_per_byte',
    unit: 'factor',
    expression: 'compression_ratio * space_amplification',
    title: tr('Disk for each byte of a replica'),
    explanation: tr('Compressed, with what compaction leaves behind.'),
    source: derivedSource,
  },
  {
    name: 'raft_engine_purge_threshold',
    unit: 'B',
    expression: 'purge_setting',
    title: tr('Raft log at which Raft Engine purges'),
    explanation: tr('10 GiB unless the topology sets it.'),
    source: 'TiKV: raft-engine.purge-threshold',
  },
  {
    name: 'raft_log',
    unit: 'B',
    expression:
      'max(min(peers_per_store * 0.75 * region_size, raft_engine_purge_threshold), 2 * log_file_size)',
    title: tr('Raft log of a store'),
    explanation: tr(
      'Each peer keeps at most three quarters of a Region’s size, and Raft Engine limits the total. The open files of its two queues count as full.',
    ),
    source:
      'TiKV: raftstore.raft-log-gc-size-limit, raft-engine.purge-threshold; raft-engine: pipe.rs, total_size',
  },
  {
    name: 'storage_provisioned',
    unit: 'B',
    expression: '(data + mvcc_garbage) * disk_per_byte * replicas + raft_log * stores',
    title: tr('Storage taken on disk'),
    explanation: tr('All replicas, compressed, with old versions, compaction’s leftovers and the Raft logs.'),
    source: derivedSource,
  },
  {
    name: 'placeholder_share',
    unit: 'share',
    expression: 'reserve_share / 5',
    title: tr('Placeholder file'),
    explanation: tr('TiKV puts a fifth of its reserve aside as a file.'),
    source: 'TiKV: storage.reserve-space',
  },
  {
    name: 'placeholder_least',
    unit: 'B',
    expression: '1 GiB',
    title: tr('Placeholder file, at least'),
    explanation: tr('A fifth of 5 GiB, the minimum of storage.reserve-space.'),
    source: 'TiKV: storage.reserve-space',
  },
  {
    name: 'fill_limit',
    unit: 'share',
    expression: 'min(1 - headroom, low_space_ratio, 1 - reserve_share)',
    title: tr('Disk usage to plan for'),
    explanation: tr(
      'It leaves the headroom free, and never exceeds the disk usage at which PD stops placing replicas.',
    ),
    source: 'PD: schedule.low-space-ratio',
  },
  {
    name: 'usable_share',
    unit: 'share',
    expression: 'fill_limit - placeholder_share - file_system_share',
    title: tr('Part of a disk that data may take'),
    explanation: tr('The disk usage to plan for, minus the placeholder file and the file system’s reserve.'),
    source: 'PD: schedule.low-space-ratio; TiKV: storage.reserve-space',
  },
  {
    name: 'large_usable_share',
    unit: 'share',
    expression: 'min(1 - headroom, low_space_ratio, 0.95) - min(placeholder_share, 0.01)',
    title: tr('Part of a large disk that data may take'),
    explanation: tr('On a large disk, the reserve is 5 %. This share also applies to TiFlash.'),
    source: 'PD: schedule.low-space-ratio; TiKV: storage.reserve-space',
  },
  {
    name: 'storage_per_store_with_headroom',
    unit: 'B',
    expression:
      'max(storage_per_store / usable_share, (storage_per_store + placeholder_least) / (fill_limit - file_system_share))',
    title: tr('Disk of a store, with headroom'),
    explanation: tr('Large enough to keep the data and the placeholder file below the limit of disk usage.'),
    source: 'PD: schedule.low-space-ratio; TiKV: storage.reserve-space',
  },
];
