/** For each counted setting, field and system variable: a value, and a figure that it must move. */
import type { Facts, Layout, Settings } from './cluster';
import type { Gauge } from './gauges';

export interface Circumstances {
  readonly facts?: Facts;
  readonly beside?: Settings;
  readonly layout?: Layout;
}

/** With `moves`, the direction follows from no source, as with another formula for PD's scores. */
export type SettingRow = readonly [value: unknown, way: 'raises' | 'lowers' | 'moves', Gauge, Circumstances?];

const withoutRules = { beside: { 'pd replication.enable-placement-rules': false } };
const orders = {
  'workload.tables[].name': 'orders',
  'workload.tables[].rows': 2e8,
  'workload.tables[].row': '250 B',
};
const table = { facts: orders };
const bigTable = { facts: { ...orders, 'workload.tables[].rows': 4e9, 'observed.regions': undefined } };
const longRows = { facts: { ...orders, 'workload.tables[].rows': 5e8, 'workload.tables[].row': '4 kB' } };
const blobs = { ...longRows, beside: { 'tikv rocksdb.defaultcf.titan.min-blob-size': '1KB' } };
const tiflash = { facts: { ...orders, 'workload.tables[].tiflash': 2 } };
const connections = { facts: { 'workload.connections': 9000 } };
const changefeeds = { facts: { 'workload.cdc': 'all' } };
const inMemory = { beside: { 'tikv in-memory-engine.enable': true } };
const fullDisks = { facts: { 'workload.data': '6 TB', 'hosts.*.disk': '4 TB' } };
const caches = Object.fromEntries(
  ['defaultcf', 'writecf', 'lockcf'].map((name) => [`tikv rocksdb.${name}.block-cache-size`, '4GiB']),
);
const slowDisks = {
  facts: {
    ...orders,
    'workload.tables[].primary': 'auto_random',
    'hardware.tikv.disks[].size': '2 TB',
    'hardware.tikv.disks[].bandwidth': '60 MB/s',
  },
};
const none = ['no', 'no', 'no', 'no', 'no', 'no', 'no'];
const lz4 = ['no', 'no', 'lz4', 'lz4', 'lz4', 'lz4', 'lz4'];
const data = 'size.figure:storage.perStore';
const regions = 'size.figure:regions.count';
const written = 'size.figure:tikv.diskTraffic';

/** The rows for one column family. Only long rows are stored in `defaultcf`. */
function familyRows(name: string, rows: Circumstances): Record<string, SettingRow> {
  const key = (leaf: string) => `tikv rocksdb.${name}.${leaf}`;
  const facts = rows.facts ?? {};
  return {
    [key('compression-per-level')]: [
      none,
      'raises',
      data,
      { facts, beside: { [key('bottommost-level-compression')]: 'disable' } },
    ],
    [key('bottommost-level-compression')]: [
      'disable',
      'raises',
      data,
      { facts, beside: { [key('compression-per-level')]: lz4 } },
    ],
    [key('write-buffer-size')]: ['1GiB', 'raises', 'size.peak:tikv'],
    [key('block-cache-size')]: ['8GiB', 'raises', 'size.figure:memory.blockCache', { beside: caches }],
    [key('max-bytes-for-level-base')]: ['16GiB', 'moves', written, { facts }],
    [key('max-bytes-for-level-multiplier')]: [30, 'moves', written, { facts }],
    [key('dynamic-level-bytes')]: [false, 'moves', written, { facts }],
    [key('num-levels')]: [3, 'moves', written, { facts }],
    [key('target-file-size-base')]: ['1GiB', 'moves', written, { facts }],
    [key('level0-file-num-compaction-trigger')]: [16, 'moves', written, { facts }],
  };
}

const pdRows: Record<string, SettingRow> = {
  lease: [20, 'raises', 'simulate.pdDowntime'],
  'election-interval': ['15s', 'raises', 'simulate.pdDowntime'],
  'tick-interval': ['100ms', 'moves', 'simulate.pdDowntime'],
  'replication.max-replicas': [5, 'raises', data],
  'replication.isolation-level': ['zone', 'lowers', 'scenario.replicas:more'],
  'replication.enable-placement-rules': [
    false,
    'raises',
    'simulate.repairEnd',
    { beside: { 'pd schedule.enable-remove-down-replica': false } },
  ],
  'label-property': [{ 'reject-leader': [{ key: 'zone', value: 'z1' }] }, 'lowers', 'simulate.leadersBack'],
  'schedule.max-store-down-time': ['2h', 'raises', 'simulate.repairEnd'],
  'schedule.replica-schedule-limit': [0, 'raises', 'simulate.repairEnd'],
  'schedule.halt-scheduling': [true, 'raises', 'simulate.repairEnd'],
  'schedule.store-limit': [
    Object.fromEntries([1, 2, 3, 4, 5, 6].map((id) => [id, { 'add-peer': 1, 'remove-peer': 1 }])),
    'raises',
    'simulate.repairEnd',
  ],
  'schedule.enable-remove-down-replica': [false, 'raises', 'simulate.repairEnd', withoutRules],
  'schedule.enable-replace-offline-replica': [false, 'lowers', 'scenario.moved:in', withoutRules],
  'schedule.enable-make-up-replica': [false, 'lowers', 'scenario.replicas:more', withoutRules],
  'schedule.enable-remove-extra-replica': [false, 'raises', 'scenario.replicas:fewer', withoutRules],
  'schedule.region-schedule-limit': [0, 'lowers', 'scenario.moved:out'],
  'schedule.tolerant-size-ratio': [1000, 'lowers', 'scenario.moved:settled'],
  'schedule.low-space-ratio': [0.9, 'raises', 'size.lowSpace', { facts: { 'workload.growth': '50 %/year' } }],
  'schedule.leader-schedule-limit': [0, 'lowers', 'simulate.leadersBack'],
  'schedule.leader-schedule-policy': ['size', 'moves', 'simulate.leadersBack'],
  'schedule.region-score-formula-version': [
    'v1',
    'moves',
    'scenario.moved:settled',
    { ...fullDisks, beside: { 'pd schedule.high-space-ratio': 0.05 } },
  ],
  'schedule.high-space-ratio': [
    0.05,
    'moves',
    'scenario.moved:settled',
    { ...fullDisks, beside: { 'pd schedule.region-score-formula-version': 'v1' } },
  ],
  'schedule.max-merge-region-size': [0, 'raises', 'scenario.replicas:drop', bigTable],
  'schedule.merge-schedule-limit': [0, 'raises', 'scenario.replicas:drop', bigTable],
  'schedule.split-merge-interval': [
    '100h',
    'raises',
    'scenario.replicas:split',
    { facts: { ...orders, 'workload.tables[].rows': 1000 } },
  ],
  'schedule.enable-cross-table-merge': [
    false,
    'raises',
    regions,
    { facts: { 'workload.tableCount': 100_000 } },
  ],
};

const tikvRows: Record<string, SettingRow> = {
  'memory-usage-limit': ['40GiB', 'lowers', 'size.limit:tikv'],
  'storage.block-cache.capacity': ['8GiB', 'lowers', 'size.figure:memory.blockCache'],
  'storage.engine': ['partitioned-raft-kv', 'lowers', 'size.figure:memory.blockCache'],
  'storage.txn-status-cache-capacity': [51_200_000, 'raises', 'size.peak:tikv'],
  'cdc.old-value-cache-memory-quota': ['8GiB', 'raises', 'size.peak:tikv', changefeeds],
  'in-memory-engine.enable': [true, 'raises', 'size.peak:tikv'],
  'in-memory-engine.capacity': ['10GiB', 'raises', 'size.peak:tikv', inMemory],
  'rocksdb.write-buffer-limit': [
    '1GiB',
    'lowers',
    'size.peak:tikv',
    { beside: { 'tikv storage.engine': 'partitioned-raft-kv' } },
  ],
  'rocksdb.lockcf.write-buffer-size': ['1GiB', 'raises', 'size.peak:tikv'],
  'rocksdb.lockcf.block-cache-size': ['8GiB', 'raises', 'size.figure:memory.blockCache', { beside: caches }],
  'raftdb.defaultcf.block-cache-size': [
    '8GiB',
    'raises',
    'size.figure:memory.blockCache',
    { beside: caches },
  ],
  'rocksdb.defaultcf.titan.shared-blob-cache': [
    false,
    'raises',
    'size.peak:tikv',
    { ...blobs, beside: { ...blobs.beside, 'tikv rocksdb.defaultcf.titan.blob-cache-size': '8GiB' } },
  ],
  'rocksdb.defaultcf.titan.blob-cache-size': [
    '8GiB',
    'raises',
    'size.peak:tikv',
    { ...blobs, beside: { ...blobs.beside, 'tikv rocksdb.defaultcf.titan.shared-blob-cache': false } },
  ],
  'coprocessor.region-split-size': ['96MiB', 'raises', regions],
  'coprocessor.region-max-size': [
    '20GiB',
    'lowers',
    'scenario.replicas:burst',
    {
      facts: { 'observed.regions': undefined, 'workload.data': '100 GB' },
      beside: { 'tikv coprocessor.region-max-keys': 1e9 },
    },
  ],
  'coprocessor.region-split-keys': [100_000, 'raises', regions, table],
  'raftstore.capacity': ['1TB', 'raises', 'size.use:tikv/disk-space'],
  'storage.reserve-space': ['900GiB', 'lowers', 'size.holds'],
  'raft-engine.enable': [false, 'raises', written],
  'raft-engine.purge-threshold': ['100GiB', 'raises', 'size.disk:tikv'],
  'raft-engine.target-file-size': ['64GiB', 'raises', 'size.disk:tikv'],
  'raft-engine.batch-compression-threshold': [0, 'raises', 'scenario.keptLog:away'],
  'rocksdb.titan.enabled': [false, 'lowers', data, blobs],
  'rocksdb.defaultcf.titan.min-blob-size': ['1KB', 'raises', data, longRows],
  'rocksdb.defaultcf.titan.blob-file-compression': ['no', 'raises', data, blobs],
  'rocksdb.defaultcf.titan.discardable-ratio': [0.8, 'raises', data, blobs],
  'rocksdb.defaultcf.titan.blob-run-mode': ['fallback', 'lowers', data, blobs],
  'storage.io-rate-limit.max-bytes-per-sec': ['5MiB', 'raises', 'size.use:tikv/disk-bandwidth'],
  'rocksdb.rate-bytes-per-sec': ['5MiB', 'raises', 'size.use:tikv/disk-bandwidth'],
  'storage.flow-control.soft-pending-compaction-bytes-limit': [
    '8GiB',
    'lowers',
    'scenario.backlog:spread',
    slowDisks,
  ],
  'storage.flow-control.hard-pending-compaction-bytes-limit': [
    '16GiB',
    'lowers',
    'scenario.backlog:spread',
    { ...slowDisks, beside: { 'tikv storage.flow-control.soft-pending-compaction-bytes-limit': '8GiB' } },
  ],
  'quota.foreground-cpu-time': [1200, 'raises', 'size.use:tikv/cpu'],
  'server.snap-io-max-bytes-per-sec': ['1MiB', 'raises', 'simulate.repairEnd'],
  'server.snap-max-write-bytes-per-sec': ['1MiB', 'raises', 'simulate.repairEnd'],
  'raftstore.max-peer-down-duration': ['2h', 'raises', 'simulate.repairEnd'],
  'raftstore.raft-base-tick-interval': ['2s', 'raises', 'simulate.leaderless'],
  'raftstore.raft-election-timeout-ticks': [30, 'raises', 'simulate.leaderless'],
  'raftstore.raft-min-election-timeout-ticks': [
    50,
    'raises',
    'simulate.downtime',
    { beside: { 'tikv raftstore.raft-max-election-timeout-ticks': 60 } },
  ],
  'raftstore.raft-max-election-timeout-ticks': [60, 'raises', 'simulate.leaderless'],
  'raftstore.hibernate-regions': [false, 'lowers', 'simulate.leaderless'],
  'server.grpc-keepalive-time': ['60s', 'raises', 'simulate.leaderless'],
  'server.grpc-keepalive-timeout': ['30s', 'raises', 'simulate.leaderless'],
  // A single replica cannot hand over its leader, so the store waits for the whole time.
  'server.graceful-shutdown-timeout': [
    '60s',
    'raises',
    'scenario.ends:restart',
    { facts: { version: 'v8.5.5' }, beside: { 'pd replication.max-replicas': 1 } },
  ],
  'pd.enable-forwarding': [true, 'lowers', 'scenario.rebuilds:cut'],
};

const owned = (owner: string, rows: Record<string, SettingRow>) =>
  Object.fromEntries(Object.entries(rows).map(([key, row]) => [`${owner} ${key}`, row]));

export const settingRows: Readonly<Record<string, SettingRow>> = {
  ...owned('pd', pdRows),
  ...owned('tikv', tikvRows),
  ...familyRows('defaultcf', longRows),
  ...familyRows('writecf', table),
  'tidb enable-forwarding': [true, 'lowers', 'survive.cut'],
  'tidb performance.max-procs': [8, 'raises', 'size.use:tidb/cpu'],
  'tidb instance.max_connections': [1000, 'raises', 'size.nodes:tidb', connections],
  'tidb max-server-connections': [
    1000,
    'raises',
    'size.nodes:tidb',
    { ...connections, beside: { 'tidb instance.max_connections': undefined } },
  ],
  'tidb performance.server-memory-quota': [
    2 ** 34,
    'lowers',
    'size.limit:tidb',
    { facts: { version: 'v6.1.7' } },
  ],
  'tidb tikv-client.copr-cache.capacity-mb': [8000, 'raises', 'size.peak:tidb'],
  'tiflash mark_cache_size': [2 ** 34, 'raises', 'size.peak:tiflash', tiflash],
  'tiflash minmax_index_cache_size': [2 ** 34, 'raises', 'size.peak:tiflash', tiflash],
  'tiflash profiles.default.max_memory_usage_for_all_queries': [0.2, 'lowers', 'size.peak:tiflash', tiflash],
  'tiflash storage.main.capacity': [
    [2 ** 38],
    'raises',
    'size.use:tiflash/disk-space',
    { ...tiflash, beside: { 'tiflash storage.main.dir': ['/data1/tiflash'] } },
  ],
  'tiflash storage.remote.cache.capacity': [
    2 ** 36,
    'moves',
    'size.disk:tiflash-compute',
    { ...tiflash, layout: 'on S3' },
  ],
  'tiproxy proxy.conn-buffer-size': [2 ** 20, 'raises', 'size.peak:tiproxy', connections],
  'tiproxy proxy.max-connections': [1000, 'raises', 'size.nodes:tiproxy', connections],
  'tidb_servers numa_node': ['0', 'raises', 'size.use:tidb/cpu', { facts: { 'hardware.default.numa': 2 } }],
  'tidb_servers numa_cores': ['0-3', 'raises', 'size.use:tidb/cpu', { layout: 'pinned to NUMA' }],
  'tidb_servers resource_control.cpu_quota': ['400%', 'raises', 'size.use:tidb/cpu'],
  'tidb_servers resource_control.memory_limit': ['16G', 'lowers', 'size.limit:tidb'],
  'tikv_servers resource_control.io_write_bandwidth_max': ['/dev/sda 1M', 'raises', 'simulate.repairEnd'],
  'tikv_servers resource_control.io_read_bandwidth_max': [
    '/dev/sda 1M',
    'raises',
    'size.use:tikv/disk-bandwidth',
  ],
  'monitoring_servers storage_retention': ['365d', 'raises', 'size.disk:monitoring'],
  'monitoring_servers storage_retention_time': ['365d', 'raises', 'size.disk:monitoring'],
  'monitoring_servers storage_retention_size': ['1GB', 'lowers', 'size.disk:monitoring'],
  'variable tidb_replica_read': ['closest-replicas', 'lowers', 'network.traffic'],
  'variable tidb_server_memory_limit': ['16GB', 'lowers', 'size.limit:tidb'],
  'variable tidb_enable_prepared_plan_cache': ['OFF', 'raises', 'size.use:tidb/cpu'],
  'variable tidb_gc_life_time': ['72h', 'raises', 'size.disk:tikv'],
};

/** These say where the nodes are and which roles they have. They make another cluster, which the tests of each answer do. */
export const shapingKeys =
  /labels$|^tiup host$|replication-mode\.|flash\.disaggregated_mode$|storage\.s3\.bucket$/;

/** The settings whose rows a landing runs: a cheap one for most of the models that read settings. */
export const landingSettings: readonly string[] = [
  'pd lease',
  'pd label-property',
  'pd replication.isolation-level',
  'pd schedule.enable-replace-offline-replica',
  'pd schedule.split-merge-interval',
  'pd schedule.enable-cross-table-merge',
  'tikv in-memory-engine.enable',
  'tikv raft-engine.purge-threshold',
  'tikv rocksdb.defaultcf.titan.discardable-ratio',
  'tikv rocksdb.writecf.block-cache-size',
  'tikv rocksdb.writecf.dynamic-level-bytes',
  'tikv rocksdb.rate-bytes-per-sec',
  'tikv quota.foreground-cpu-time',
  'tikv server.snap-io-max-bytes-per-sec',
  'tikv server.grpc-keepalive-time',
  'tikv server.graceful-shutdown-timeout',
  'tidb instance.max_connections',
  'tiflash profiles.default.max_memory_usage_for_all_queries',
  'tiproxy proxy.conn-buffer-size',
  'tidb_servers resource_control.cpu_quota',
  'monitoring_servers storage_retention_size',
  'variable tidb_enable_prepared_plan_cache',
];
