/** What TiFlash keeps on its first disk and in the caches of Compute Nodes. */
import { derived, type Formula, type Input } from '../formula';

export const tiflashInputs: readonly Input[] = [
  {
    name: 'compute_caches',
    unit: 'B',
    title: { en: 'Caches of all Compute Nodes', 'zh-cn': '各 Compute Node 缓存合计' },
  },
  {
    name: 'tiflash_replicas',
    unit: 'factor',
    title: { en: 'TiFlash replicas, the mean by data', 'zh-cn': 'TiFlash 副本数（按数据量加权）' },
  },
];

export const tiflash: readonly Formula[] = [
  {
    name: 'tiflash_replica_storage',
    unit: 'B',
    expression: 'tiflash_storage / tiflash_replicas',
    title: { en: 'One TiFlash replica, on disks or in S3', 'zh-cn': '单个 TiFlash 副本在磁盘或 S3 中的大小' },
    explanation: {
      en: 'Of the tables to which the plan gives TiFlash replicas.',
      'zh-cn': '仅含规划文件中设有 TiFlash 副本的表。',
    },
    source: derived,
  },
  {
    name: 'tiflash_first_disk',
    unit: 'B',
    expression: '10 % * tiflash_replica_storage * tiflash_replicas / tiflash_count',
    title: { en: 'First disk of a TiFlash node, at least', 'zh-cn': 'TiFlash 节点首块磁盘的下限' },
    explanation: {
      en: 'With several disks, the latest data goes to the first: about a tenth of all.',
      'zh-cn': '多盘部署时最新数据写入首块磁盘，约占总量的十分之一。',
    },
    source: 'TiDB documentation: tiflash-configuration',
  },
  {
    name: 'tiflash_cache_share',
    unit: 'share',
    expression: 'min(80 % * compute_caches / tiflash_replica_storage, 1)',
    title: { en: 'Data that the Compute Nodes can cache', 'zh-cn': 'Compute Node 可缓存的数据占比' },
    explanation: {
      en: 'Of one replica. Data files get 80 % of a cache; queries read the rest from S3.',
      'zh-cn': '按单副本计。缓存的 80 % 用于数据文件，其余数据需从 S3 读取。',
    },
    source: 'TiFlash: storage.remote.cache.capacity, delta_rate, reserved_rate',
  },
];
