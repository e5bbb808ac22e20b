/** How much of the data that is read often the caches hold. */
import { assumed, derived, type Formula, type Input } from '../formula';

export const hotDataInputs: readonly Input[] = [
  {
    name: 'hot_data',
    unit: 'B',
    title: { en: 'Hot data, one copy before compression', 'zh-cn': '热数据量（单副本，压缩前）' },
  },
  {
    name: 'hot_data_share',
    unit: 'share',
    title: { en: 'Share of the data that is hot', 'zh-cn': '热数据占比' },
  },
  {
    name: 'read_copies',
    unit: 'factor',
    title: { en: 'Copies of a Region that are read', 'zh-cn': '每个 Region 被读取的副本数' },
  },
  {
    name: 'read_stores',
    unit: 'count',
    title: { en: 'TiKV stores that serve reads', 'zh-cn': '承担读请求的 TiKV 节点数' },
  },
  {
    name: 'read_caches',
    unit: 'B',
    title: {
      en: 'Block caches of the stores that serve reads',
      'zh-cn': '承担读请求的节点的 block cache 合计',
    },
  },
];

export const hotData: readonly Formula[] = [
  {
    name: 'data_block_share',
    unit: 'share',
    expression: { low: '67 %', mid: '85 %', high: '95 %' },
    title: { en: 'Part of a block cache that holds data', 'zh-cn': 'block cache 中数据块的占比' },
    explanation: { en: 'Index and filter blocks take the rest.', 'zh-cn': '其余用于索引块和过滤器块。' },
    source: assumed,
  },
  {
    name: 'hot_data_cache',
    unit: 'B',
    expression: 'hot_data * read_copies / data_block_share',
    title: { en: 'Block caches that would hold all hot data', 'zh-cn': '容纳全部热数据所需的 block cache' },
    explanation: {
      en: 'All stores together. Blocks are cached uncompressed, on each store that reads them.',
      'zh-cn': '全部节点合计。数据块解压后缓存在每个读取它的节点上。',
    },
    source: 'RocksDB wiki: Block Cache',
  },
  {
    name: 'hot_cache_share',
    unit: 'share',
    expression: 'min(read_caches / hot_data_cache, 1)',
    title: { en: 'Hot data that the block caches hold', 'zh-cn': 'block cache 可容纳的热数据占比' },
    explanation: {
      en: 'The rest is read from the page cache or the disk.',
      'zh-cn': '其余热数据从 page cache 或磁盘读取。',
    },
    source: derived,
  },
  {
    name: 'hot_data_memory',
    unit: 'B',
    expression: 'hot_data_cache / read_stores / block_cache_share',
    title: { en: 'Memory of a TiKV to hold all hot data', 'zh-cn': '容纳全部热数据所需的单个 TiKV 内存' },
    explanation: {
      en: 'With today’s number of stores, and the usual share of the memory for the block cache.',
      'zh-cn': '按现有节点数及 block cache 的常规内存占比计算。',
    },
    source: derived,
  },
  {
    name: 'tiflash_hot_cache_share',
    unit: 'share',
    expression: 'min(80 % * compute_caches / (tiflash_replica_storage * hot_data_share), 1)',
    title: { en: 'Hot data that the Compute Nodes can cache', 'zh-cn': 'Compute Node 可缓存的热数据占比' },
    explanation: {
      en: 'Of one compressed replica, if the tables in TiFlash are as hot as the rest. Data files get 80 % of a cache.',
      'zh-cn':
        '按压缩后的单副本计，假定 TiFlash 中的表与其他数据的热数据占比相同。缓存的 80 % 用于数据文件。',
    },
    source: 'TiFlash: storage.remote.cache.capacity, delta_rate, reserved_rate',
  },
];
