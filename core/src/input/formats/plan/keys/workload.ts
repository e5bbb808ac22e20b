/** `workload`: what the cluster has to hold and to answer. */
import { costsPerQuery } from '../../../../base/facts/query-costs';
import type { KeySpec } from '../../schema/key-spec';
import { count, share, size } from './types';

const load: readonly KeySpec[] = [
  {
    path: 'workload',
    type: { kind: 'map' },
    description: {
      en: 'What the cluster has to hold and to answer.',
      'zh-cn': '集群需要存储的数据和承载的负载。',
    },
  },
  {
    path: 'workload.data',
    type: size(),
    description: {
      en: 'Data with its indexes: logical, one copy, before compression.',
      'zh-cn': '数据量（含索引）：逻辑大小，单副本，压缩前。',
    },
    example: '500 GB',
  },
  {
    path: 'workload.innodbSize',
    type: size(),
    description: {
      en: 'In place of `data`: the size in MySQL, DATA_LENGTH + INDEX_LENGTH of uncompressed tables. The data is assumed to be 0.5–1.3 times that.',
      'zh-cn': '可代替 `data`：MySQL 中未压缩表的 DATA_LENGTH + INDEX_LENGTH。假定数据量为其 0.5–1.3 倍。',
    },
    example: '600 GB',
  },
  {
    path: 'workload.exportSize',
    type: size(),
    description: {
      en: 'In place of `data`: the size of an export as uncompressed SQL or CSV. The data is assumed to be 0.8–2 times that.',
      'zh-cn': '可代替 `data`：未压缩的 SQL 或 CSV 导出文件的大小。假定数据量为其 0.8–2 倍。',
    },
    example: '400 GB',
  },
  {
    path: 'workload.sizeOnDisk',
    type: size(),
    description: {
      en: 'In place of `data`: what all TiKV stores of a cluster with three replicas use together. The data is assumed to be 0.46–1 times that.',
      'zh-cn': '可代替 `data`：三副本集群中所有 TiKV 节点的磁盘占用合计。假定数据量为其 0.46–1 倍。',
    },
    example: '700 GB',
  },
  {
    path: 'workload.hotData',
    type: { ...share, or: 'bytes' },
    description: {
      en: 'The data that is read often: a share of all data, or bytes of one copy before compression. `regionwise size` says how much of it the caches hold.',
      'zh-cn':
        '经常读取的热数据：占总数据量的比例，或单副本压缩前的字节数。`regionwise size` 会给出缓存能容纳其中多少。',
    },
    example: '10 %',
  },
  {
    path: 'workload.growth',
    type: {
      kind: 'quantity',
      dimension: 'growth',
      or: 'byteRate',
      min: '0 %/year',
      max: '100000 %/year',
      interval: true,
    },
    description: {
      en: 'Growth of the data: a share a year, compounded, or bytes a day.',
      'zh-cn': '数据增长：每年的比例（复利），或每天的字节数。',
    },
    example: '20 %/year',
  },
  {
    path: 'workload.qps',
    type: { kind: 'quantity', dimension: 'rate', min: '0', max: '1000000000', interval: true },
    description: { en: 'Peak QPS.', 'zh-cn': '峰值每秒查询数。' },
    example: '10000',
  },
  {
    path: 'workload.qpsGrowth',
    type: {
      kind: 'quantity',
      dimension: 'growth',
      min: '0 %/year',
      max: '100000 %/year',
      interval: true,
    },
    description: {
      en: 'Growth of the queries: a share a year, compounded.',
      'zh-cn': '查询量的增长：每年的比例（复利）。',
    },
    fallback: '0 %/year',
    example: '30 %/year',
  },
  {
    path: 'workload.connections',
    type: count('1e9'),
    description: {
      en: 'Open connections to all TiDB servers at the peak. They grow with the queries and count against `instance.max_connections`.',
      'zh-cn': '峰值时全部 TiDB 节点的连接总数。随查询量增长，受 `instance.max_connections` 限制。',
    },
    example: '3000',
  },
  {
    path: 'workload.cdc',
    type: {
      kind: 'quantity',
      dimension: 'rate',
      min: '0',
      max: '1000000000',
      interval: true,
      words: ['all'],
    },
    description: {
      en: 'Changed rows a second that TiCDC reads, or `all` for one row for each write. They grow with the queries. `size` and `design` then count TiCDC nodes.',
      'zh-cn':
        'TiCDC 每秒读取的变更行数；`all` 表示每条写入语句计一行。随查询量增长。填写后 `size` 和 `design` 会计算 TiCDC 节点数。',
    },
    example: '20000',
  },
  {
    path: 'workload.reads',
    type: share,
    description: { en: 'Share of reads among the queries.', 'zh-cn': '查询中读的占比。' },
    fallback: '80 %',
    example: '70 %',
  },
  {
    path: 'workload.statements',
    type: { kind: 'map' },
    description: {
      en: 'Shares of statements, finer than `reads`; together 100 %.',
      'zh-cn': '各类语句的占比，比 `reads` 更细；合计 100 %。',
    },
  },
  {
    path: 'workload.statements.pointGet',
    type: share,
    description: { en: 'Share of reads by primary or unique key.', 'zh-cn': '按主键或唯一键读取的占比。' },
    example: '60 %',
  },
  {
    path: 'workload.statements.rangeScan',
    type: share,
    description: { en: 'Share of scans over ranges of rows.', 'zh-cn': '范围扫描的占比。' },
    example: '10 %',
  },
  {
    path: 'workload.statements.write',
    type: share,
    description: { en: 'Share of writes.', 'zh-cn': '写的占比。' },
    example: '30 %',
  },
  {
    path: 'workload.costPerQuery',
    type: { kind: 'word', words: costsPerQuery },
    description: {
      en: 'How much CPU a query takes. `simple` is like sysbench. `typical` is an application whose prepared statements hit the plan cache. `heavy` is one whose statements are planned or prepared anew each time. Without it, the range covers all three.',
      'zh-cn':
        '单个查询的 CPU 开销。`simple` 与 sysbench 相当；`typical` 指使用预处理语句且命中执行计划缓存的业务；`heavy` 指每次都重新生成执行计划或重新预处理的业务。未给出时，范围涵盖这三种情况。',
    },
    example: 'typical',
  },
  {
    path: 'workload.autocommit',
    type: share,
    description: {
      en: 'Share of the writes that are a transaction of their own. Such a write takes about twice the CPU. Without it, the middle is 0 % and the range goes up to 100 %.',
      'zh-cn':
        '以自动提交方式执行的写语句占比，这类语句的 CPU 开销约为两倍。未给出时，中间值取 0 %，范围上限为 100 %。',
    },
    example: '50 %',
  },
  {
    path: 'workload.replicaRead',
    type: {
      kind: 'word',
      words: [
        'leader',
        'follower',
        'leader-and-follower',
        'prefer-leader',
        'closest-replicas',
        'closest-adaptive',
        'learner',
      ],
    },
    description: {
      en: 'Where reads go, as tidb_replica_read has it.',
      'zh-cn': '读取的位置，取值同 tidb_replica_read。',
    },
    fallback: 'leader',
    example: 'closest-replicas',
  },
  {
    path: 'workload.zone',
    type: { kind: 'text', pattern: /^[A-Za-z0-9][-A-Za-z0-9_.]*$/ },
    description: {
      en: 'The zone in which the application runs. It uses the TiDB servers there while any is up, and `regionwise design` keeps the leaders there.',
      'zh-cn':
        '应用所在的可用区。只要该可用区还有可用的 TiDB，应用就只连接它们；`regionwise design` 会将 leader 固定在此。',
    },
    example: 'z1',
  },
];

const tables: readonly KeySpec[] = [
  {
    path: 'workload.tables',
    type: { kind: 'list' },
    description: {
      en: 'The large tables; their sum is used if `data` is not given.',
      'zh-cn': '主要的大表；未给出 `data` 时取其合计。',
    },
  },
  {
    path: 'workload.tables[]',
    type: { kind: 'map' },
    description: { en: 'A table.', 'zh-cn': '一张表。' },
  },
  {
    path: 'workload.tables[].name',
    type: { kind: 'text' },
    description: { en: 'Name of the table.', 'zh-cn': '表名。' },
    example: 'orders',
  },
  {
    path: 'workload.tables[].rows',
    type: count('1e15'),
    description: { en: 'Rows of the table.', 'zh-cn': '行数。' },
    example: '2e9',
  },
  {
    path: 'workload.tables[].row',
    type: size('120 MiB'),
    description: { en: 'Mean size of a row.', 'zh-cn': '平均行大小。' },
    example: '220 B',
  },
  {
    path: 'workload.tables[].primary',
    type: { kind: 'word', words: ['auto_random', 'auto_increment', 'random', 'sequential', 'shard_row_id'] },
    description: {
      en: 'How primary keys are generated, which determines where inserts go.',
      'zh-cn': '主键的生成方式，决定插入落在何处。',
    },
    example: 'auto_random',
  },
  {
    path: 'workload.tables[].clustered',
    type: { kind: 'boolean' },
    description: {
      en: 'Whether rows are stored by their primary key. If not, the key is one more index, and rows get rising IDs.',
      'zh-cn': '是否为聚簇索引表。非聚簇表的主键是一个额外的索引，行按递增的隐式 ID 存储。',
    },
    fallback: 'true',
    example: 'false',
  },
  {
    path: 'workload.tables[].indexes',
    type: { kind: 'integer', min: 0, max: 512 },
    description: { en: 'Secondary indexes of the table.', 'zh-cn': '二级索引数。' },
    fallback: '0',
    example: '2',
  },
  {
    path: 'workload.tables[].partitions',
    type: { kind: 'integer', min: 1, max: 8192 },
    description: { en: 'Partitions of the table.', 'zh-cn': '分区数。' },
    fallback: '1',
    example: '16',
  },
  {
    path: 'workload.tables[].tiflash',
    type: { kind: 'integer', min: 0, max: 32 },
    description: { en: 'TiFlash replicas of the table.', 'zh-cn': 'TiFlash 副本数。' },
    fallback: '0',
    example: '1',
  },
];

export const workload: readonly KeySpec[] = [...load, ...tables];
