/** Keys that a catalogue left out, most of them of old releases: unknown to it, they would count as misspelt. */
import type { SourceKey } from '../compile';

type Missing = Pick<SourceKey, 'component' | 'key' | 'type' | 'default'> &
  Partial<Pick<SourceKey, 'removed' | 'since' | 'summary' | 'replacedBy'>>;

/** Settings that TiFlash had from ClickHouse (dbms/src/Interpreters/Settings.h, v5.0.0 to v6.0.0): name, type, default. */
const tillV53: readonly (readonly [string, SourceKey['type'], SourceKey['default']])[] = [
  ['allow_distributed_ddl', 'bool', true],
  ['distributed_connections_pool_size', 'int', 1024],
  ['distributed_ddl_task_timeout', 'int', 180],
  ['distributed_directory_monitor_batch_inserts', 'bool', false],
  ['distributed_directory_monitor_sleep_time_ms', 'int', 100],
  ['distributed_group_by_no_merge', 'bool', false],
  ['distributed_product_mode', 'string', 'deny'],
  ['force_index_by_date', 'bool', false],
  ['force_primary_key', 'bool', false],
  ['format_schema', 'string', ''],
  ['insert_distributed_timeout', 'int', 0],
  ['merge_tree_coarse_index_granularity', 'int', 8],
  ['merge_tree_max_rows_to_use_cache', 'int', 1_048_576],
  ['merge_tree_min_rows_for_concurrent_read', 'int', 163_840],
  ['merge_tree_min_rows_for_seek', 'int', 0],
  ['merge_tree_uniform_read_distribution', 'bool', true],
  ['optimize_throw_if_noop', 'bool', false],
  ['replication_alter_columns_timeout', 'int', 60],
  ['replication_alter_partitions_sync', 'int', 1],
  ['stream_flush_interval_ms', 'int', 7500],
];

const found: readonly Missing[] = [
  ...tillV53.map(([name, type, value]) => setting(name, type, value, 'v5.4.0')),
  setting('odbc_max_field_size', 'int', 1024, 'v5.1.0'),
  ...['data', 'log', 'meta'].map((part) => ({
    ...setting(`dt_storage_pool_${part}_gc_force_hardlink_rate`, 'float', 2, 'v6.0.0'),
    since: 'v5.3.0',
  })),
  // No setting, but another profile that this one starts from: dbms/src/Interpreters/Settings.cpp, setProfile.
  { component: 'tiflash', key: 'profiles.default.profile', type: 'string', default: '' },
  // pingcap/log: config.go, Config.Sampling.
  {
    component: 'pd',
    key: 'log.sampling.initial',
    type: 'int',
    default: null,
    summary: 'equal log lines kept each second',
  },
  {
    component: 'pd',
    key: 'log.sampling.thereafter',
    type: 'int',
    default: null,
    summary: 'beyond those, keep one in this many',
  },
  // tikv: src/config.rs, v5.0.6 and v5.1.0.
  {
    component: 'tikv',
    key: 'rocksdb.ver-defaultcf',
    type: 'object',
    default: null,
    removed: 'v5.1.0',
    summary: 'column family of an experiment',
  },
  // tikv: components/resource_metering/src/lib.rs, v5.1.0 to v5.2.2.
  {
    component: 'tikv',
    key: 'resource-metering.agent-address',
    type: 'string',
    default: '',
    since: 'v5.1.0',
    removed: 'v5.3.0',
    replacedBy: 'resource-metering.receiver-address',
    summary: 'Top SQL receiver address',
  },
  {
    component: 'tikv',
    key: 'resource-metering.report-agent-interval',
    type: 'duration',
    default: '1m',
    since: 'v5.1.0',
    removed: 'v5.3.0',
    replacedBy: 'resource-metering.report-receiver-interval',
    summary: 'Top SQL report period',
  },
];

function setting(
  name: string,
  type: SourceKey['type'],
  value: SourceKey['default'],
  removed: string,
): Missing {
  return { component: 'tiflash', key: `profiles.default.${name}`, type, default: value, removed };
}

export const missing: readonly SourceKey[] = found.map((key) => ({
  summary: '', // Of hidden settings of TiFlash none is kept.
  ...key,
  scope: 'instance',
  dynamic: false,
  hidden: true,
}));
