/** Defines the keys of `workload` in a plan: the data that the cluster holds and the queries that it serves. */

import { costsPerQuery } from '../../../../base/facts/query-costs';
import { tr } from '../../../../base/messages/message';
import type { KeySpec } from '../../schema/key-spec';
import { sizeKeys } from '../other-sizes';
import { bytesUpTo, countUpTo, durationUpTo, growthType, quantityUpTo, shareType } from './types';

/** The fields of a key that gives the amount of data. It outranks those that follow it in `sizeKeys`. */
const amountAt = (path: string) => ({
  path,
  type: bytesUpTo(),
  outranks: sizeKeys.slice(sizeKeys.indexOf(path) + 1),
  moves: ['storage.replicated', 'storage.provisioned', 'storage.perStore', 'regions.count'],
});

/** The fields of a key that says what kind of queries there are. */
const ofQueryMix = { needs: ['workload.qps'], moves: ['tidb.use', 'tikv.cpuUse'] };

const dataAndQueryKeys: readonly KeySpec[] = [
  {
    path: 'workload',
    type: { kind: 'map' },
    description: tr('The data that the cluster must store and the queries that it must serve.'),
    decides: 'capacity',
  },
  {
    ...amountAt('workload.data'),
    description: tr(
      'The size of the keys and values of all rows and indexes, for one replica before compression. For a running cluster, give `sizeOnDisk` instead.',
    ),
    example: '500 GB',
  },
  {
    ...amountAt('workload.innodbSize'),
    description: tr(
      'In place of `data`: the size in MySQL, DATA_LENGTH + INDEX_LENGTH of uncompressed tables. The data is assumed to be 0.5–1.3 times that.',
    ),
    example: '600 GB',
  },
  {
    ...amountAt('workload.exportSize'),
    description: tr(
      'In place of `data`: the size of an export as uncompressed SQL or CSV. The data is assumed to be 0.8–2 times that.',
    ),
    example: '400 GB',
  },
  {
    ...amountAt('workload.sizeOnDisk'),
    description: tr(
      'In place of `data`: the total used disk space of all TiKV stores, in a cluster with three replicas. Before compression, the data is assumed to be 0.48–1.5 times that. Grafana’s `used` leaves out other files on the disks, so give those as `observed.otherFiles`.',
    ),
    example: '700 GB',
  },
  {
    path: 'workload.hotData',
    // `or` names a second accepted dimension.
    type: { ...shareType, or: 'bytes' },
    description: tr(
      'The data that is read often: a percentage of all data, or bytes of one replica before compression. It counts in whole blocks, so scattered hot rows make all data hot.',
    ),
    example: '10 %',
    decides: 'memory',
  },
  {
    path: 'workload.growth',
    type: { ...growthType, or: 'byteRate' },
    description: tr(
      'How fast the data grows: a compound rate such as `20 %/year`, or bytes per day for one replica before compression.',
    ),
    example: '20 %/year',
    outranks: ['workload.growthOnDisk'],
    needs: ['workload.data'],
    moves: ['growth'],
    decides: 'future',
    // A growth in bytes is converted from the size on disk, so it would not fit another measure.
    tiedTo: sizeKeys.filter((key) => key !== 'workload.sizeOnDisk'),
  },
  {
    path: 'workload.qps',
    type: quantityUpTo('rate', '1000000000'),
    description: tr('Peak QPS.'),
    example: '10000',
    moves: ['tidb.count', 'tidb.use', 'tikv.cpuUse', 'pd.timestamps'],
    decides: 'load',
  },
  {
    path: 'workload.qpsGrowth',
    type: growthType,
    description: tr('How fast the QPS grows, as a compound rate such as `30 %/year`.'),
    fallback: '0 %/year',
    example: '30 %/year',
    moves: ['tidb.count'],
    decides: 'future',
  },
  {
    path: 'workload.connections',
    type: countUpTo('1e9'),
    description: tr(
      'Open connections to all TiDB servers at the peak. They grow with the queries and count against `instance.max_connections`.',
    ),
    example: '3000',
    decides: 'load',
  },
  {
    path: 'workload.tableCount',
    type: countUpTo('1e8'),
    description: tr('The number of all tables. Each TiDB server caches their schemas and statistics.'),
    example: '100000',
    decides: 'memory',
  },
  {
    path: 'workload.cdc',
    type: { ...quantityUpTo('rate', '1000000000'), words: ['all'] },
    description: tr(
      'Row changes per second that TiCDC reads. `all` means one row per write. The rate grows with the queries. `size` and `design` then compute how many TiCDC nodes are needed.',
    ),
    example: '20000',
  },
  {
    path: 'workload.reads',
    type: shareType,
    description: tr('Share of reads among the queries.'),
    fallback: '80 %',
    example: '70 %',
    ...ofQueryMix,
    panel: 'TiDB › Query Summary › QPS',
  },
  {
    path: 'workload.statements',
    type: { kind: 'map' },
    description: tr(
      'The mix of point gets, range scans and writes, in more detail than `reads`. The shares must add up to 100 %.',
    ),
    ...ofQueryMix,
    outranks: ['workload.reads'],
    requiredKeys: ['pointGet', 'rangeScan', 'write'],
  },
  {
    path: 'workload.statements.pointGet',
    type: shareType,
    description: tr('Share of the queries that read by primary or unique key.'),
    example: '60 %',
  },
  {
    path: 'workload.statements.rangeScan',
    type: shareType,
    description: tr('Share of the queries that scan a range of rows.'),
    example: '10 %',
  },
  {
    path: 'workload.statements.write',
    type: shareType,
    description: tr('Share of the queries that write.'),
    example: '30 %',
  },
  {
    path: 'workload.costPerQuery',
    type: { kind: 'word', words: costsPerQuery },
    description: tr(
      'How much CPU a query takes. `typical` is an application that reuses prepared statements, such as JDBC with cachePrepStmts. `heavy` is one that sends SQL as text or prepares it each time, such as Django, Rails or WordPress. `simple` is a benchmark like sysbench. If this key is not set, an application is assumed, and the range covers all three.',
    ),
    example: 'typical',
    ...ofQueryMix,
  },
  {
    path: 'workload.autocommit',
    type: shareType,
    description: tr(
      'Share of the writes that run in autocommit, each as its own transaction. Such a write takes about twice the CPU. If this key is not set, the estimate assumes 0 %, and its range covers up to 100 %.',
    ),
    example: '50 %',
    ...ofQueryMix,
    formula: 'autocommit_share',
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
    description: tr('Which replicas serve reads. Use the value of the system variable tidb_replica_read.'),
    fallback: 'leader',
    example: 'closest-replicas',
  },
  {
    path: 'workload.zone',
    type: { kind: 'text', pattern: /^[A-Za-z0-9][-A-Za-z0-9_./]*$/ },
    description: tr(
      'The zone, data center or region in which the application runs. It uses the TiDB servers there while any is up, and `design` keeps the leaders there.',
    ),
    example: 'z1',
  },
];

const tableKeys: readonly KeySpec[] = [
  {
    path: 'workload.tables',
    type: { kind: 'list' },
    description: tr(
      'The large tables. Their total size is used if `data` is not given, unless the stores are measured to hold more.',
    ),
  },
  {
    path: 'workload.tables[]',
    type: { kind: 'map' },
    description: tr('One large table, with its size, primary key and TiFlash replicas.'),
    requiredKeys: ['name', 'rows|size', 'row|size'],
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
    description: tr(
      'In place of `rows` and `row`: the size of the table with its indexes, for one replica before compression.',
    ),
    example: '2 TB',
  },
  {
    path: 'workload.tables[].rows',
    type: countUpTo('1e15'),
    description: tr('The number of rows in the table.'),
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
    description: tr(
      'The type of the primary key. A key of the type `other` cannot be changed to AUTO_RANDOM.',
    ),
    fallback: 'bigint',
    example: 'other',
  },
  {
    path: 'workload.tables[].clustered',
    type: { kind: 'boolean' },
    description: tr(
      'Whether the primary key is a clustered index. If not, it is one more index, and rows get increasing hidden IDs.',
    ),
    fallback: 'true',
    example: 'false',
  },
  {
    path: 'workload.tables[].indexes',
    type: { kind: 'integer', min: 0, max: 512 },
    description: tr('The number of secondary indexes of the table.'),
    fallback: '0',
    example: '2',
  },
  {
    path: 'workload.tables[].partitions',
    type: { kind: 'integer', min: 1, max: 8192 },
    description: tr('The number of partitions of the table.'),
    fallback: '1',
    example: '16',
  },
  {
    path: 'workload.tables[].tiflash',
    type: { kind: 'integer', min: 0, max: 32 },
    description: tr('The number of TiFlash replicas of the table.'),
    fallback: '0',
    example: '1',
  },
];

const analyticsKeys: readonly KeySpec[] = [
  {
    path: 'workload.analytics',
    type: { kind: 'list' },
    description: tr(
      'The queries that run in TiFlash, one entry for each kind. They determine how many TiFlash nodes are needed.',
    ),
  },
  {
    path: 'workload.analytics[]',
    type: { kind: 'map' },
    description: tr('One kind of query that runs in TiFlash.'),
    requiredKeys: ['rows|cpuTime', 'perHour|within'],
  },
  {
    path: 'workload.analytics[].rows',
    type: countUpTo('1e15'),
    description: tr(
      'The number of rows that one query scans, in all its tables. The CPU time estimated from it may be off by a factor of 3.5.',
    ),
    example: '1e9',
  },
  {
    path: 'workload.analytics[].costPerQuery',
    type: { kind: 'word', words: costsPerQuery },
    description: tr(
      'How much CPU the query takes per row. `simple` is a filter with sums. `typical` has joins or many groups. `heavy` joins several large tables, or has millions of groups.',
    ),
    fallback: 'typical',
    example: 'simple',
  },
  {
    path: 'workload.analytics[].cpuTime',
    type: durationUpTo('10000 h'),
    description: tr(
      'In place of `rows`: the CPU time of one query. Run it alone, and multiply its duration by the cores of all nodes that ran it.',
    ),
    example: '120 s',
  },
  {
    path: 'workload.analytics[].perHour',
    type: countUpTo('1e9'),
    description: tr('The number of queries of this kind in the busiest hour. It grows with `qpsGrowth`.'),
    example: '600',
  },
  {
    path: 'workload.analytics[].atOnce',
    type: { kind: 'integer', min: 1, max: 100_000 },
    description: tr(
      'How many queries of this kind run at once. All must finish in the time that `within` gives.',
    ),
    fallback: '1',
    example: '2',
  },
  {
    path: 'workload.analytics[].within',
    type: { ...durationUpTo('1000 h'), interval: false },
    description: tr(
      'The time in which queries of this kind must finish, even after the failure that `objectives.survive` names.',
    ),
    example: '30 s',
  },
];

export const workloadKeySpecs: readonly KeySpec[] = [...dataAndQueryKeys, ...tableKeys, ...analyticsKeys];
