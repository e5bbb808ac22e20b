/** What TiFlash keeps on its first disk and in the caches of Compute Nodes. */
import { tr } from '../../../base/messages/message';
import { derived, type Formula, type Input } from '../formula';

export const tiflashInputs: readonly Input[] = [
  {
    name: 'compute_caches',
    unit: 'B',
    title: tr('Caches of all Compute Nodes'),
  },
  {
    name: 'tiflash_replicas',
    unit: 'factor',
    title: tr('TiFlash replicas, the mean by data'),
  },
];

export const tiflash: readonly Formula[] = [
  {
    name: 'tiflash_core_writes',
    unit: 'B/s',
    expression: { low: '0.9 MB/s', mid: '2 MB/s', high: '6 MB/s' },
    title: tr('Writes that a core of TiFlash applies'),
    explanation: tr('No limit is published. Only the low end rests on a measurement.'),
    source: 'TiDB documentation: tiflash-performance-tuning-methods; the rest is an assumption of Regionwise',
  },
  {
    name: 'tiflash_replica_storage',
    unit: 'B',
    expression: 'tiflash_storage / tiflash_replicas',
    title: tr('One TiFlash replica, on disks or in S3'),
    explanation: tr('Of the tables to which the plan gives TiFlash replicas.'),
    source: derived,
  },
  {
    name: 'tiflash_first_disk',
    unit: 'B',
    expression: '10 % * tiflash_replica_storage * tiflash_replicas / tiflash_count',
    title: tr('First disk of a TiFlash node, at least'),
    explanation: tr('With several disks, the latest data goes to the first: about a tenth of all.'),
    source: 'TiDB documentation: tiflash-configuration',
  },
  {
    name: 'tiflash_cache_share',
    unit: 'share',
    expression: 'min(80 % * compute_caches / tiflash_replica_storage, 1)',
    title: tr('Data that the Compute Nodes can cache'),
    explanation: tr('Of one replica. Data files get 80 % of a cache; queries read the rest from S3.'),
    source: 'TiFlash: storage.remote.cache.capacity, delta_rate, reserved_rate',
  },
];
