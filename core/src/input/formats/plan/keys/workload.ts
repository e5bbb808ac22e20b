/** Defines the keys of `workload` in a plan: the data that the cluster holds and the queries that it serves. */

import { costsPerQuery } from '../../../../base/facts/query-costs';
import { tr } from '../../../../base/messages/message';
import type { KeySpec } from '../../schema/key-spec';
import { bytesUpTo, countUpTo, durationUpTo, growthType, quantityUpTo, shareType } from './types';

const dataAndQueryKeys: readonly KeySpec[] = [
  {
    path: 'workload',
    type: { kind: 'map' },
    description: tr('What the cluster has to hold and to answer.'),
  },
  {
    path: 'workload.data',
    type: bytesUpTo(),
    description: tr(
      'Keys and values of rows and indexes: one replica, before compression. For a running cluster, give `sizeOnDisk` instead.',
    ),
    example: '500 GB',
  },
  {
    path: 'workload.innodbSize',
    type: bytesUpTo(),
    description: tr(
      'In place of `data`: the size in MySQL, DATA_LENGTH + INDEX_LENGTH of uncompressed tables. The data is assumed to be 0.5–1.3 times that.',
    ),
    example: '600 GB',
  },
  {
    path: 'workload.exportSize',
    type: bytesUpTo(),
    description: tr(
      'In place of `data`: the size of an export as uncompressed SQL or CSV. The data is assumed to be 0.8–2 times that.',
    ),
    example: '400 GB',
  },
  {
    path: 'workload.sizeOnDisk',
    type: bytesUpTo(),
    description: tr(
      'In place of `data`: what all TiKV stores of a cluster with three replicas use together. Before compression, the data is assumed to be 0.48–1.5 times that.',
    ),
    example: '700 GB',
  },
  {
    path: 'workload.hotData',
    // `or` names a second accepted dimension.
    type: { ...shareType, or: 'bytes' },
    description: tr(
      'The data that is read often: a share of all data, or bytes of one copy before compression. It counts in whole blocks, so scattered hot rows make all data hot.',
    ),
    example: '10 %',
  },
  {
    path: 'workload.growth',
    type: { ...growthType, or: 'byteRate' },
    description: tr(
      'Growth of the data: a share that compounds in its own period, or bytes a day of one copy before compression.',
    ),
    example: '20 %/year',
  },
  {
    path: 'workload.qps',
    type: quantityUpTo('rate', '1000000000'),
    description: tr('Peak QPS.'),
    example: '10000',
  },
  {
    path: 'workload.qpsGrowth',
    type: growthType,
    description: tr('Growth of the queries: a share that compounds in its own period.'),
    fallback: '0 %/year',
    example: '30 %/year',
  },
  {
    path: 'workload.connections',
    type: countUpTo('1e9'),
    description: tr(
      'Open connections to all TiDB servers at the peak. They grow with the queries and count against `instance.max_connections`.',
    ),
    example: '3000',
  },
  {
    path: 'workload.tableCount',
    type: countUpTo('1e8'),
    description: tr('The number of all tables. Each TiDB server caches their schemas and statistics.'),
    example: '100000',
  },
  {
    path: 'workload.cdc',
    type: { ...quantityUpTo('rate', '1000000000'), words: ['all'] },
    description: tr(
      'Row changes per second that TiCDC reads. `all` means one row per write. The rate grows with the queries. `size` and `design` then count TiCDC nodes.',
    ),
    example: '20000',
  },
  {
    path: 'workload.reads',
    type: shareType,
    description: tr('Share of reads among the queries.'),
    fallback: '80 %',
    example: '70 %',
  },
  {
    path: 'workload.statements',
    type: { kind: 'map' },
    description: tr('Shares of statements, finer than `reads`; together 100 %.'),
  },
  {
    path: 'workload.statements.pointGet',
    type: shareType,
    description: tr('Share of reads by primary or unique key.'),
    example: '60 %',
  },
  {
    path: 'workload.statements.rangeScan',
    type: shareType,
    description: tr('Share of scans over ranges of rows.'),
    example: '10 %',
  },
  {
    path: 'workload.statements.write',
    type: shareType,
    description: tr('Share of writes.'),
    example: '30 %',
  },
  {
    path: 'workload.costPerQuery',
    type: { kind: 'word', words: costsPerQuery },
    description: tr(
      'How much CPU a query takes. `simple` is like sysbench. `typical` is an application whose prepared statements hit the plan cache. `heavy` is one whose statements are planned or prepared anew each time. Without it, the range covers all three.',
    ),
    example: 'typical',
  },
  {
    path: 'workload.autocommit',
    type: shareType,
    description: tr(
      'Share of the writes that are a transaction of their own. Such a write takes about twice the CPU. Without it, the middle is 0 % and the range goes up to 100 %.',
    ),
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
    description: tr('Where reads go, as tidb_replica_read has it.'),
    fallback: 'leader',
    example: 'closest-replicas',
  },
  {
    path: 'workload.zone',
    type: { kind: 'text', pattern: /^[A-Za-z0-9][-A-Za-z0-9_.]*$/ },
    description: tr(
      'The zone in which the application runs. It uses the TiDB servers there while any is up, and a design keeps the leaders there.',
    ),
    example: 'z1',
  },
];

const tableKeys: readonly KeySpec[] = [
  {
    path: 'workload.tables',
    type: { kind: 'list' },
    description: tr(
      'The large tables. Their sum is used if `data` is not given, unless the stores are measured to hold more.',
    ),
  },
  {
    path: 'workload.tables[]',
    type: { kind: 'map' },
    description: tr('A table.'),
  },
  {
    path: 'workload.tables[].name',
    type: { kind: 'text' },
    description: tr('Name of the table.'),
    example: 'orders',
  },
  {
    path: 'workload.tables[].size',
    type: bytesUpTo(),
    description: tr('In place of `rows` and `row`: the table with its indexes, one copy before compression.'),
    example: '2 TB',
  },
  {
    path: 'workload.tables[].rows',
    type: countUpTo('1e15'),
    description: tr('Rows of the table.'),
    example: '2e9',
  },
  {
    path: 'workload.tables[].row',
    type: bytesUpTo('120 MiB'),
    description: tr('Mean size of a row.'),
    example: '220 B',
  },
  {
    path: 'workload.tables[].primary',
    type: { kind: 'word', words: ['auto_random', 'auto_increment', 'random', 'sequential', 'shard_row_id'] },
    description: tr('How primary keys are generated, which determines where inserts go.'),
    example: 'auto_random',
  },
  {
    path: 'workload.tables[].keyType',
    type: { kind: 'word', words: ['bigint', 'bigint_unsigned', 'other'] },
    description: tr('The type of the primary key. `other` cannot become AUTO_RANDOM.'),
    fallback: 'bigint',
    example: 'other',
  },
  {
    path: 'workload.tables[].clustered',
    type: { kind: 'boolean' },
    description: tr(
      'Whether rows are stored by their primary key. If not, the key is one more index, and rows get rising IDs.',
    ),
    fallback: 'true',
    example: 'false',
  },
  {
    path: 'workload.tables[].indexes',
    type: { kind: 'integer', min: 0, max: 512 },
    description: tr('Secondary indexes of the table.'),
    fallback: '0',
    example: '2',
  },
  {
    path: 'workload.tables[].partitions',
    type: { kind: 'integer', min: 1, max: 8192 },
    description: tr('Partitions of the table.'),
    fallback: '1',
    example: '16',
  },
  {
    path: 'workload.tables[].tiflash',
    type: { kind: 'integer', min: 0, max: 32 },
    description: tr('TiFlash replicas of the table.'),
    fallback: '0',
    example: '1',
  },
];

const analyticsKeys: readonly KeySpec[] = [
  {
    path: 'workload.analytics',
    type: { kind: 'list' },
    description: tr(
      'The queries that run in TiFlash, one entry for each kind. They give the count of its nodes.',
    ),
  },
  { path: 'workload.analytics[]', type: { kind: 'map' }, description: tr('One kind of query.') },
  {
    path: 'workload.analytics[].rows',
    type: countUpTo('1e15'),
    description: tr(
      'Rows that one query scans, in all its tables. Its CPU time is then known to a factor of 3.5.',
    ),
    example: '1e9',
  },
  {
    path: 'workload.analytics[].costPerQuery',
    type: { kind: 'word', words: costsPerQuery },
    description: tr(
      '`simple` is a filter with sums. `typical` has joins or many groups. `heavy` joins several large tables, or has millions of groups.',
    ),
    fallback: 'typical',
    example: 'simple',
  },
  {
    path: 'workload.analytics[].cpuTime',
    type: durationUpTo('10000 h'),
    description: tr(
      'In place of `rows`: the measured time of one query alone × the cores of all nodes that ran it.',
    ),
    example: '120 s',
  },
  {
    path: 'workload.analytics[].perHour',
    type: countUpTo('1e9'),
    description: tr('Queries in the busiest hour. They grow with `qpsGrowth`.'),
    example: '600',
  },
  {
    path: 'workload.analytics[].atOnce',
    type: { kind: 'integer', min: 1, max: 100_000 },
    description: tr('How many of these queries must finish together in `within`.'),
    fallback: '1',
    example: '2',
  },
  {
    path: 'workload.analytics[].within',
    type: { ...durationUpTo('1000 h'), interval: false },
    description: tr(
      'The time in which these queries must finish, also after the failure of `objectives.survive`.',
    ),
    example: '30 s',
  },
];

export const workloadKeySpecs: readonly KeySpec[] = [...dataAndQueryKeys, ...tableKeys, ...analyticsKeys];
