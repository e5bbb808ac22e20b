/** The memory of TiDB, PD, TiFlash, TiCDC, TiProxy and monitoring, each for one process. */
import { assumed, derived, type Formula } from '../formula';

export const serverMemory: readonly Formula[] = [
  {
    name: 'tidb_memory_limit',
    unit: 'B',
    expression: '80 % * memory_seen',
    title: { en: 'TiDB’s memory limit', 'zh-cn': 'TiDB 的内存上限' },
    explanation: {
      en: 'TiDB cancels its largest statement there. A limit that is set by SQL is in no file.',
      'zh-cn': '达到上限时 TiDB 终止占用最大的语句；通过 SQL 设置的上限不在任何文件中。',
    },
    source: 'TiDB: tidb_server_memory_limit',
  },
  {
    name: 'tidb_query_share',
    unit: 'share',
    expression: { low: '8 %', mid: '20 %', high: '50 %' },
    title: { en: 'Part of TiDB’s limit that statements take', 'zh-cn': '语句占 TiDB 内存上限的比例' },
    explanation: {
      en: 'Each statement may take 1 GiB, and Go frees memory late. Short transactions take far less than reports.',
      'zh-cn': '每条语句最多可用 1 GiB，且 Go 延迟回收内存；短事务远少于分析型查询。',
    },
    source: 'TiDB: tidb_mem_quota_query; the size is an estimate of Regionwise',
  },
  {
    name: 'tidb_queries',
    unit: 'B',
    expression: 'tidb_query_share * tidb_memory_limit',
    title: { en: 'Statements in TiDB', 'zh-cn': 'TiDB 中的语句' },
    explanation: {
      en: 'Joins, sorts and open transactions.',
      'zh-cn': 'Join、排序与未提交的事务。',
    },
    source: assumed,
  },
  {
    name: 'connection_memory',
    unit: 'B',
    expression: { low: '128 KiB', mid: '157 KiB', high: '400 KiB' },
    title: { en: 'Memory of a connection to TiDB', 'zh-cn': '每个 TiDB 连接的内存' },
    explanation: {
      en: '200,000 idle connections take 30 GiB. Cached plans add to that.',
      'zh-cn': '20 万个空闲连接占用 30 GiB；执行计划缓存会再增加。',
    },
    source: 'TiDB documentation: saas-best-practices',
  },
  {
    name: 'tidb_connections',
    unit: 'B',
    expression: 'open_connections * connection_memory',
    title: { en: 'Connections to TiDB', 'zh-cn': 'TiDB 的连接' },
    explanation: {
      en: 'Idle connections count too.',
      'zh-cn': '空闲连接同样占用内存。',
    },
    source: derived,
  },
  {
    name: 'all_connections_memory',
    unit: 'B',
    expression: 'connections * connection_memory',
    title: { en: 'Memory of all connections to TiDB', 'zh-cn': '全部 TiDB 连接占用的内存' },
    explanation: { en: 'The servers that are up share them evenly.', 'zh-cn': '由在线的节点平均分担。' },
    source: derived,
  },
  {
    name: 'coprocessor_cache',
    unit: 'B',
    expression: '1000 MiB',
    title: { en: 'Coprocessor cache', 'zh-cn': 'Coprocessor 缓存' },
    explanation: {
      en: 'The default of the setting.',
      'zh-cn': '该配置项的默认值。',
    },
    source: 'TiDB: tikv-client.copr-cache.capacity-mb',
  },
  {
    name: 'schema_memory',
    unit: 'B',
    expression: { low: '128 MiB', mid: '384 MiB', high: '2 GiB' },
    title: { en: 'Schemas and statistics', 'zh-cn': 'schema 与统计信息' },
    explanation: {
      en: 'They grow with the number of tables.',
      'zh-cn': '随表的数量增长。',
    },
    source: 'TiDB: tidb_schema_cache_size, tidb_stats_cache_mem_quota; the size is an estimate of Regionwise',
  },
  {
    name: 'tidb_caches',
    unit: 'B',
    expression: 'coprocessor_cache + schema_memory',
    title: { en: 'Caches of TiDB', 'zh-cn': 'TiDB 的缓存' },
    explanation: {
      en: 'Each server has its own.',
      'zh-cn': '每个节点各有一份。',
    },
    source: derived,
  },
  {
    name: 'pd_caches',
    unit: 'B',
    expression: { low: '200 MiB', mid: '500 MiB', high: '1.5 GiB' },
    title: { en: 'PD without its Regions', 'zh-cn': 'PD 除 Region 外的内存' },
    explanation: {
      en: 'The embedded etcd, statistics of hot Regions and TiDB Dashboard.',
      'zh-cn': '内嵌 etcd、热点统计与 TiDB Dashboard。',
    },
    source: assumed,
  },
  {
    name: 'tiflash_limit_share',
    unit: 'share',
    expression: '80 %',
    title: { en: 'Part of the memory for TiFlash’s queries', 'zh-cn': 'TiFlash 查询可用的内存比例' },
    explanation: {
      en: 'The default since v6.6.0. Earlier versions have no limit.',
      'zh-cn': 'v6.6.0 起的默认值；更早的版本不限制。',
    },
    source: 'TiFlash: profiles.default.max_memory_usage_for_all_queries',
  },
  {
    name: 'tiflash_memory_limit',
    unit: 'B',
    expression: 'tiflash_limit_share * memory_seen',
    title: { en: 'TiFlash’s memory limit', 'zh-cn': 'TiFlash 的内存上限' },
    explanation: {
      en: 'TiFlash cancels queries there.',
      'zh-cn': '达到上限时 TiFlash 终止查询。',
    },
    source: 'TiFlash: profiles.default.max_memory_usage_for_all_queries',
  },
  {
    name: 'tiflash_query_share',
    unit: 'share',
    expression: { low: '10 %', mid: '25 %', high: '70 %' },
    title: { en: 'Part of TiFlash’s limit that queries take', 'zh-cn': '查询占 TiFlash 内存上限的比例' },
    explanation: {
      en: 'Joins and aggregations do not spill to disk by default, so one large query can take much more.',
      'zh-cn': 'Join 与聚合默认不落盘，单个大查询可能远超此值。',
    },
    source: assumed,
  },
  {
    name: 'tiflash_queries',
    unit: 'B',
    expression: 'tiflash_query_share * tiflash_memory_limit',
    title: { en: 'Queries in TiFlash', 'zh-cn': 'TiFlash 中的查询' },
    explanation: {
      en: 'A Write Node runs none.',
      'zh-cn': 'Write Node 不执行查询。',
    },
    source: assumed,
  },
  {
    name: 'mark_cache',
    unit: 'B',
    expression: '1 GiB',
    title: { en: 'Cache of marks', 'zh-cn': 'mark 缓存' },
    explanation: {
      en: 'The default since v7.0.0. Earlier versions have 5 GiB.',
      'zh-cn': 'v7.0.0 起的默认值；更早的版本为 5 GiB。',
    },
    source: 'TiFlash: mark_cache_size',
  },
  {
    name: 'minmax_cache',
    unit: 'B',
    expression: 'mark_cache',
    title: { en: 'Cache of min-max indexes', 'zh-cn': 'min-max 索引缓存' },
    explanation: {
      en: 'By default it is as large as the cache of marks.',
      'zh-cn': '默认与 mark 缓存大小相同。',
    },
    source: 'TiFlash: minmax_index_cache_size',
  },
  {
    name: 'tiflash_other_caches',
    unit: 'B',
    expression: { low: '256 MiB', mid: '768 MiB', high: '3 GiB' },
    title: { en: 'Other caches of TiFlash', 'zh-cn': 'TiFlash 的其他缓存' },
    explanation: {
      en: 'Delta indexes, shared columns and the block caches of its proxy.',
      'zh-cn': 'delta 索引、共享列数据与 proxy 的 block cache。',
    },
    source:
      'TiFlash: delta_index_cache_size, dt_max_sharing_column_bytes_for_all; the size is an estimate of Regionwise',
  },
  {
    name: 'tiflash_caches',
    unit: 'B',
    expression: 'mark_cache + minmax_cache + tiflash_other_caches',
    title: { en: 'Caches of TiFlash', 'zh-cn': 'TiFlash 的缓存' },
    explanation: {
      en: 'The limit of the queries does not cover them.',
      'zh-cn': '不受查询内存上限的约束。',
    },
    source: derived,
  },
  {
    name: 'tiflash_memtables',
    unit: 'B',
    expression: { low: '256 MiB', mid: '1 GiB', high: '3 GiB' },
    title: { en: 'Rows that TiFlash has not flushed', 'zh-cn': 'TiFlash 尚未落盘的数据' },
    explanation: {
      en: 'Each Region that takes writes keeps up to 32 MiB.',
      'zh-cn': '每个有写入的 Region 最多缓存 32 MiB。',
    },
    source: 'TiFlash: flash.compact_log_min_bytes; the size is an estimate of Regionwise',
  },
  {
    name: 'tiflash_peers',
    unit: 'count',
    expression: 'regions_count * tiflash_data / data',
    title: { en: 'Peers on all TiFlash stores', 'zh-cn': '全部 TiFlash 节点的 peer 数' },
    explanation: {
      en: 'Each replica of a table has a learner for each of its Regions.',
      'zh-cn': '表的每个 TiFlash 副本对其每个 Region 各有一个 learner。',
    },
    source: derived,
  },
  {
    name: 'tiflash_peers_memory',
    unit: 'B',
    expression: 'tiflash_peers * peer_memory',
    title: { en: 'Memory of all peers on TiFlash', 'zh-cn': '全部 TiFlash peer 占用的内存' },
    explanation: {
      en: 'Its proxy is a TiKV without RocksDB’s data.',
      'zh-cn': '其 proxy 是不存行数据的 TiKV。',
    },
    source: derived,
  },
  {
    name: 'ticdc_caches',
    unit: 'B',
    expression: { low: '1 GiB', mid: '2.2 GiB', high: '8 GiB' },
    title: { en: 'Buffers of TiCDC', 'zh-cn': 'TiCDC 的缓冲区' },
    explanation: {
      en: 'The middle is one changefeed with 1 GiB, the puller with 1 GiB, and the sorter. Each further changefeed adds 1 GiB.',
      'zh-cn':
        '中值按一个 changefeed（1 GiB）、puller（1 GiB）与 sorter 计；每多一个 changefeed 增加 1 GiB。',
    },
    source: 'TiCDC: memory-quota, sorter.cache-size-in-mb',
  },
  {
    name: 'proxy_buffer',
    unit: 'B',
    expression: '32 KiB',
    title: { en: 'Buffer of a connection to TiProxy', 'zh-cn': 'TiProxy 每个连接的缓冲区' },
    explanation: {
      en: 'The default of the setting.',
      'zh-cn': '该配置项的默认值。',
    },
    source: 'TiProxy: proxy.conn-buffer-size',
  },
  {
    name: 'tiproxy_connections',
    unit: 'B',
    expression: 'open_connections * 4 * proxy_buffer',
    title: { en: 'Connections to TiProxy', 'zh-cn': 'TiProxy 的连接' },
    explanation: {
      en: 'A connection has a buffer for each direction, to the client and to TiDB.',
      'zh-cn': '每个连接在客户端与 TiDB 两侧各有收、发两个缓冲区。',
    },
    source: 'TiProxy: proxy.conn-buffer-size',
  },
  {
    name: 'tiproxy_caches',
    unit: 'B',
    expression: { low: '50 MiB', mid: '100 MiB', high: '300 MiB' },
    title: { en: 'TiProxy without connections', 'zh-cn': 'TiProxy 除连接外的内存' },
    explanation: {
      en: 'The program and its metrics of the TiDB servers.',
      'zh-cn': '程序本身及其保存的 TiDB 指标。',
    },
    source: assumed,
  },
  {
    name: 'scraped_memory',
    unit: 'B',
    expression: { low: '20 MiB', mid: '60 MiB', high: '200 MiB' },
    title: { en: 'Prometheus’ memory for one instance', 'zh-cn': 'Prometheus 为每个实例占用的内存' },
    explanation: {
      en: 'An instance has some ten thousand series, and each takes a few KiB.',
      'zh-cn': '每个实例约有上万条时间序列，每条占用数 KiB。',
    },
    source: assumed,
  },
  {
    name: 'prometheus_caches',
    unit: 'B',
    expression: '512 MiB + monitored_instances * scraped_memory',
    title: { en: 'Prometheus', 'zh-cn': 'Prometheus' },
    explanation: {
      en: 'It keeps the last two hours of all series in memory.',
      'zh-cn': '所有时间序列最近两小时的数据保存在内存中。',
    },
    source: 'Prometheus documentation: storage; the size is an estimate of Regionwise',
  },
  {
    name: 'grafana_caches',
    unit: 'B',
    expression: { low: '128 MiB', mid: '256 MiB', high: '512 MiB' },
    title: { en: 'Grafana', 'zh-cn': 'Grafana' },
    explanation: {
      en: 'It keeps no metrics of its own.',
      'zh-cn': '自身不保存指标。',
    },
    source: assumed,
  },
  {
    name: 'alertmanager_caches',
    unit: 'B',
    expression: { low: '32 MiB', mid: '64 MiB', high: '128 MiB' },
    title: { en: 'Alertmanager', 'zh-cn': 'Alertmanager' },
    explanation: {
      en: 'It keeps only the alerts that are firing.',
      'zh-cn': '只保存正在触发的告警。',
    },
    source: assumed,
  },
];
