/** The memory of a TiKV and of the system. Each process has a sheet of its own, with the values of its machine. */
import { assumed, type Formula, type Input } from '../formula';

export const memoryInputs: readonly Input[] = [
  {
    name: 'memory_seen',
    unit: 'B',
    title: { en: 'Memory that the process sees', 'zh-cn': '进程可见的内存' },
  },
  {
    name: 'open_connections',
    unit: 'count',
    title: { en: 'Connections to this server', 'zh-cn': '该节点的连接数' },
  },
  {
    name: 'monitored_instances',
    unit: 'count',
    title: { en: 'Instances that Prometheus scrapes', 'zh-cn': 'Prometheus 采集的实例数' },
  },
  {
    name: 'storing_memory',
    unit: 'B',
    title: { en: 'Memory of the processes that keep data on disk', 'zh-cn': '存储类进程占用的内存' },
  },
];

export const memory: readonly Formula[] = [
  {
    name: 'block_cache_share',
    unit: 'share',
    expression: '45 %',
    title: { en: 'Part of the memory for the block cache', 'zh-cn': 'block cache 占内存的比例' },
    explanation: {
      en: 'The default where storage.block-cache.capacity is not set. It is 30 % with partitioned-raft-kv.',
      'zh-cn': '未设置 storage.block-cache.capacity 时的默认值，partitioned-raft-kv 为 30%。',
    },
    source: 'TiKV: storage.block-cache.capacity',
  },
  {
    name: 'block_cache',
    unit: 'B',
    expression: 'block_cache_share * memory_seen',
    title: { en: 'Block cache', 'zh-cn': 'block cache' },
    explanation: {
      en: 'Each TiKV takes its share of the whole machine, or of its own limit: it does not know about the \
other processes.',
      'zh-cn': '每个 TiKV 按整机内存（或自身限额）取比例：它不知道同机的其他实例。',
    },
    source: 'TiKV: storage.block-cache.capacity',
  },
  {
    name: 'tikv_memory_limit',
    unit: 'B',
    expression: 'block_cache / 60 %',
    title: { en: 'TiKV’s memory limit', 'zh-cn': 'TiKV 的内存上限' },
    explanation: {
      en: 'Without memory-usage-limit, TiKV takes the cache ÷ 0.6 as its limit: 75 % of the memory by default.',
      'zh-cn': '未设置 memory-usage-limit 时，TiKV 以 block cache ÷ 0.6 为上限，默认即内存的 75%。',
    },
    source: 'TiKV: memory-usage-limit, src/config/mod.rs',
  },
  {
    name: 'default_write_buffer',
    unit: 'B',
    expression: '128 MiB',
    title: { en: 'Memtable of the column family default', 'zh-cn': 'default CF 的 memtable 大小' },
    explanation: {
      en: 'The default of the setting.',
      'zh-cn': '该配置项的默认值。',
    },
    source: 'TiKV: rocksdb.defaultcf.write-buffer-size',
  },
  {
    name: 'write_write_buffer',
    unit: 'B',
    expression: '128 MiB',
    title: { en: 'Memtable of the column family write', 'zh-cn': 'write CF 的 memtable 大小' },
    explanation: {
      en: 'The default of the setting.',
      'zh-cn': '该配置项的默认值。',
    },
    source: 'TiKV: rocksdb.writecf.write-buffer-size',
  },
  {
    name: 'lock_write_buffer',
    unit: 'B',
    expression: '32 MiB',
    title: { en: 'Memtable of the column family lock', 'zh-cn': 'lock CF 的 memtable 大小' },
    explanation: {
      en: 'The default of the setting.',
      'zh-cn': '该配置项的默认值。',
    },
    source: 'TiKV: rocksdb.lockcf.write-buffer-size',
  },
  {
    name: 'filled_memtables',
    unit: 'factor',
    expression: { low: '1.5', mid: '2.5', high: '4.5' },
    title: { en: 'Memtables of a column family in use', 'zh-cn': '每个 CF 占用的 memtable 个数' },
    explanation: {
      en: 'One takes writes while others wait for their flush. Flow control stops writes at five.',
      'zh-cn': '一个接收写入，其余等待 flush；达到 5 个时流控停止写入。',
    },
    source: 'TiKV: storage.flow-control.memtables-threshold; the size is an estimate of Regionwise',
  },
  {
    name: 'tikv_memtables',
    unit: 'B',
    expression: '(default_write_buffer + write_write_buffer + lock_write_buffer) * filled_memtables',
    title: { en: 'Memtables', 'zh-cn': 'memtable' },
    explanation: {
      en: 'RocksDB keeps new writes in memory, outside the block cache.',
      'zh-cn': 'RocksDB 把新写入的数据放在内存中，不计入 block cache。',
    },
    source: 'TiDB documentation: tune-tikv-memory-performance',
  },
  {
    name: 'raft_buffers',
    unit: 'B',
    expression: { low: '64 MiB', mid: '256 MiB', high: '1 GiB' },
    title: { en: 'Raft’s entries and log index', 'zh-cn': 'Raft 日志缓存与索引' },
    explanation: {
      en: 'Entries stay in memory until all peers have them. Raft Engine keeps an index of its log.',
      'zh-cn': '日志在复制到所有副本前留在内存中；Raft Engine 另有日志索引。',
    },
    source:
      'TiKV: raftstore.raft-entry-cache-life-time, raft-engine.memory-limit; the size is an estimate of Regionwise',
  },
  {
    name: 'raft_memory',
    unit: 'B',
    expression: 'raft_buffers + memory_peers',
    title: { en: 'Raft', 'zh-cn': 'Raft' },
    explanation: {
      en: 'The peers grow with the data.',
      'zh-cn': 'peer 数随数据量增长。',
    },
    source: 'tikv/tikv#17072, #16243, #13042',
  },
  {
    name: 'tikv_query_share',
    unit: 'share',
    expression: { low: '3 %', mid: '8 %', high: '17 %' },
    title: { en: 'Part of TiKV’s limit that requests take', 'zh-cn': '请求占 TiKV 内存上限的比例' },
    explanation: {
      en: 'The coprocessor refuses requests at an eighth of the memory, which is 17 % of the default limit.',
      'zh-cn': 'Coprocessor 在内存的 1/8（默认上限的 17%）处拒绝请求。',
    },
    source: 'TiKV: server.end-point-memory-quota; the size is an estimate of Regionwise',
  },
  {
    name: 'tikv_queries',
    unit: 'B',
    expression: 'tikv_query_share * tikv_memory_limit',
    title: { en: 'Requests in TiKV', 'zh-cn': 'TiKV 中的请求' },
    explanation: {
      en: 'Scans, transactions and their gRPC buffers.',
      'zh-cn': '扫描、事务及其 gRPC 缓冲区。',
    },
    source: assumed,
  },
  {
    name: 'tikv_caches',
    unit: 'B',
    expression: { low: '100 MiB', mid: '300 MiB', high: '800 MiB' },
    title: { en: 'Other caches of TiKV', 'zh-cn': 'TiKV 的其他缓存' },
    explanation: {
      en: 'The status of transactions, pessimistic locks and resolved timestamps.',
      'zh-cn': '事务状态缓存、内存悲观锁与 resolved ts。',
    },
    source:
      'TiKV: storage.txn-status-cache-capacity, resolved-ts.memory-quota; the size is an estimate of Regionwise',
  },
  {
    name: 'operating_system',
    unit: 'B',
    expression: { low: '0.5 GiB', mid: '1 GiB', high: '2 GiB' },
    title: { en: 'Operating system', 'zh-cn': '操作系统' },
    explanation: {
      en: 'The kernel and the agents of a machine. A Pod does not pay for them.',
      'zh-cn': '内核与机器上的各类 agent；Pod 不承担这部分。',
    },
    source: assumed,
  },
  {
    name: 'page_cache_share',
    unit: 'share',
    expression: { low: '4 %', mid: '8 %', high: '20 %' },
    title: { en: 'Page cache for each byte of a store', 'zh-cn': 'page cache 相对存储进程内存的比例' },
    explanation: {
      en: 'The least for logs, flushes and compactions. The page cache also takes all that is free, and gives it back.',
      'zh-cn': '日志、flush 与 compaction 所需的最小量；page cache 还会占用全部空闲内存，并可随时回收。',
    },
    source: assumed,
  },
  {
    name: 'system_memory',
    unit: 'B',
    expression: 'operating_system + page_cache_share * storing_memory',
    title: { en: 'System', 'zh-cn': '系统' },
    explanation: {
      en: 'The operating system and the page cache that it needs.',
      'zh-cn': '操作系统及其所需的 page cache。',
    },
    source: assumed,
  },
];
