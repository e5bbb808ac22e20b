/** The memory of a TiKV and of the system. Each process has a sheet of its own, with the values of its machine. */
import { tr } from '../../../base/messages/message';
import { assumed, type Formula, type Input } from '../formula';

export const memoryInputs: readonly Input[] = [
  {
    name: 'memory_seen',
    unit: 'B',
    title: tr('Memory that the process sees'),
  },
  {
    name: 'open_connections',
    unit: 'count',
    title: tr('Connections to this server'),
  },
  {
    name: 'monitored_instances',
    unit: 'count',
    title: tr('Instances that Prometheus scrapes'),
  },
  {
    name: 'storing_memory',
    unit: 'B',
    title: tr('Memory of the processes that keep data on disk'),
  },
];

export const memory: readonly Formula[] = [
  {
    name: 'block_cache_share',
    unit: 'share',
    expression: '45 %',
    title: tr('Part of the memory for the block cache'),
    explanation: tr(
      'The default where storage.block-cache.capacity is not set. It is 30 % with partitioned-raft-kv.',
    ),
    source: 'TiKV: storage.block-cache.capacity',
  },
  {
    name: 'block_cache',
    unit: 'B',
    expression: 'block_cache_share * memory_seen',
    title: tr('Block cache'),
    explanation: tr(
      'Each TiKV takes its share of the whole machine, or of its own limit: it does not know about the other processes.',
    ),
    source: 'TiKV: storage.block-cache.capacity',
  },
  {
    name: 'tikv_memory_limit',
    unit: 'B',
    expression: 'block_cache / 60 %',
    title: tr('TiKV’s memory limit'),
    explanation: tr(
      'Without memory-usage-limit, TiKV takes the cache ÷ 0.6 as its limit: 75 % of the memory by default.',
    ),
    source: 'TiKV: memory-usage-limit, src/config/mod.rs',
  },
  {
    name: 'default_write_buffer',
    unit: 'B',
    expression: '128 MiB',
    title: tr('Memtable of the column family default'),
    explanation: tr('The default of the setting.'),
    source: 'TiKV: rocksdb.defaultcf.write-buffer-size',
  },
  {
    name: 'write_write_buffer',
    unit: 'B',
    expression: '128 MiB',
    title: tr('Memtable of the column family write'),
    explanation: tr('The default of the setting.'),
    source: 'TiKV: rocksdb.writecf.write-buffer-size',
  },
  {
    name: 'lock_write_buffer',
    unit: 'B',
    expression: '32 MiB',
    title: tr('Memtable of the column family lock'),
    explanation: tr('The default of the setting.'),
    source: 'TiKV: rocksdb.lockcf.write-buffer-size',
  },
  {
    name: 'filled_memtables',
    unit: 'factor',
    expression: { low: '1.5', mid: '2.5', high: '4.5' },
    title: tr('Memtables of a column family in use'),
    explanation: tr('One takes writes while others wait for their flush. Flow control stops writes at five.'),
    source: 'TiKV: storage.flow-control.memtables-threshold; the size is an estimate of Regionwise',
  },
  {
    name: 'tikv_memtables',
    unit: 'B',
    expression: '(default_write_buffer + write_write_buffer + lock_write_buffer) * filled_memtables',
    title: tr('Memtables'),
    explanation: tr('RocksDB keeps new writes in memory, outside the block cache.'),
    source: 'TiDB documentation: tune-tikv-memory-performance',
  },
  {
    name: 'raft_buffers',
    unit: 'B',
    expression: { low: '64 MiB', mid: '256 MiB', high: '1 GiB' },
    title: tr('Raft’s entries and log index'),
    explanation: tr(
      'Entries stay in memory until all peers have them. Raft Engine keeps an index of its log.',
    ),
    source:
      'TiKV: raftstore.raft-entry-cache-life-time, raft-engine.memory-limit; the size is an estimate of Regionwise',
  },
  {
    name: 'raft_memory',
    unit: 'B',
    expression: 'raft_buffers + memory_peers',
    title: tr('Raft'),
    explanation: tr('The peers grow with the data.'),
    source: 'tikv/tikv#17072, #16243, #13042',
  },
  {
    name: 'tikv_query_share',
    unit: 'share',
    expression: { low: '3 %', mid: '8 %', high: '17 %' },
    title: tr('Part of TiKV’s limit that requests take'),
    explanation: tr(
      'The coprocessor refuses requests at an eighth of the memory, which is 17 % of the default limit.',
    ),
    source: 'TiKV: server.end-point-memory-quota; the size is an estimate of Regionwise',
  },
  {
    name: 'tikv_queries',
    unit: 'B',
    expression: 'tikv_query_share * tikv_memory_limit',
    title: tr('Requests in TiKV'),
    explanation: tr('Scans, transactions and their gRPC buffers.'),
    source: assumed,
  },
  {
    name: 'tikv_caches',
    unit: 'B',
    expression: { low: '100 MiB', mid: '300 MiB', high: '800 MiB' },
    title: tr('Other caches of TiKV'),
    explanation: tr('The status of transactions, pessimistic locks and resolved timestamps.'),
    source:
      'TiKV: storage.txn-status-cache-capacity, resolved-ts.memory-quota; the size is an estimate of Regionwise',
  },
  {
    name: 'operating_system',
    unit: 'B',
    expression: { low: '0.5 GiB', mid: '1 GiB', high: '2 GiB' },
    title: tr('Operating system'),
    explanation: tr('The kernel and the agents of a machine. A Pod does not pay for them.'),
    source: assumed,
  },
  {
    name: 'page_cache_share',
    unit: 'share',
    expression: { low: '4 %', mid: '8 %', high: '20 %' },
    title: tr('Page cache for each byte of a store'),
    explanation: tr(
      'The least for logs, flushes and compactions. The page cache also takes all that is free, and gives it back.',
    ),
    source: assumed,
  },
  {
    name: 'system_memory',
    unit: 'B',
    expression: 'operating_system + page_cache_share * storing_memory',
    title: tr('System'),
    explanation: tr('The operating system and the page cache that it needs.'),
    source: assumed,
  },
];
