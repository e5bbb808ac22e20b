/**
 * Defines the map sections of a TiUP topology, such as `global`, `monitored` and `server_configs`.
 *
 * A field is declared as `editable`, `immutable` or `uncheckedField`, depending on whether `tiup cluster edit-config`
 * allows, refuses or does not check a change. The arguments are the name, the type, the first TiUP version with the
 * field (undefined for all versions), and options. The option `fallback` is the default value.
 */
import type { MapSection, TopologyField } from './field';
import { editable, immutable, uncheckedField } from './rows';

export const global: MapSection = {
  name: 'global',
  fields: [
    immutable('user', 'string', undefined, { fallback: 'tidb' }),
    immutable('group', 'string', 'v1.1.0'),
    editable('ssh_port', 'port', undefined, { fallback: 22 }),
    immutable('ssh_type', 'string', 'v1.2.0', { fallback: 'builtin' }),
    immutable('enable_tls', 'bool', 'v1.2.0'),
    editable('listen_host', 'string', 'v1.14.0'),
    immutable('deploy_dir', 'string', undefined, { fallback: 'deploy' }),
    immutable('data_dir', 'string', undefined, { fallback: 'data' }),
    immutable('log_dir', 'string'),
    editable('resource_control', 'resource-control'),
    immutable('os', 'string', undefined, { fallback: 'linux' }),
    immutable('arch', 'string'),
    uncheckedField('custom', 'any', 'v1.4.0'),
    immutable('systemd_mode', 'string', 'v1.15.0', { fallback: 'system' }),
    editable('pd_mode', 'string', 'v1.16.0'),
  ],
};

export const monitored: MapSection = {
  name: 'monitored',
  fields: [
    immutable('node_exporter_port', 'port', undefined, { fallback: 9100 }),
    immutable('blackbox_exporter_port', 'port', undefined, { fallback: 9115 }),
    immutable('node_exporter_version', 'string', 'v1.14.0'),
    immutable('blackbox_exporter_version', 'string', 'v1.14.0'),
    immutable('deploy_dir', 'string'),
    immutable('data_dir', 'string'),
    immutable('log_dir', 'string'),
    editable('numa_node', 'string'),
    editable('resource_control', 'resource-control'),
  ],
};

/** The keys of `server_configs`, each with its first TiUP version. The mix of hyphens and underscores is TiUP's own. */
const configKeys: readonly (readonly [string, string?])[] = [
  ['tidb'],
  ['tikv'],
  ['tikv_worker', 'v1.17.0'],
  ['pd'],
  ['tso', 'v1.16.0'],
  ['scheduling', 'v1.16.0'],
  ['resource_manager', 'v1.16.5'],
  ['router', 'v1.16.5'],
  ['tidb_dashboard', 'v1.11.0'],
  ['tiflash'],
  ['tiproxy', 'v1.14.0'],
  ['tiflash-learner'],
  ['pump'],
  ['drainer'],
  ['cdc'],
  ['kvcdc', 'v1.11.0'],
];

/** The configuration for all instances of each component. `edit-config` allows any change in it. */
export const serverConfigs: MapSection = {
  name: 'server_configs',
  fields: [
    ...configKeys.map(([name, since]) => uncheckedField(name, 'map', since)),
    uncheckedField('grafana', 'string-map', 'v1.9.0'),
    uncheckedField('ng_monitoring', 'map', 'v1.16.5'),
  ],
};

/** The components whose version can be set separately, each with the first TiUP version that allows it. */
const componentsWithVersion: readonly (readonly [string, string])[] = [
  ['tidb', 'v1.14.0'],
  ['tikv', 'v1.14.0'],
  ['tikv_worker', 'v1.17.0'],
  ['tiflash', 'v1.14.0'],
  ['pd', 'v1.14.0'],
  ['tso', 'v1.16.0'],
  ['scheduling', 'v1.16.0'],
  ['resource_manager', 'v1.16.5'],
  ['router', 'v1.16.5'],
  ['tidb_dashboard', 'v1.14.0'],
  ['pump', 'v1.14.0'],
  ['drainer', 'v1.14.0'],
  ['cdc', 'v1.14.0'],
  ['kvcdc', 'v1.14.0'],
  ['tiproxy', 'v1.14.0'],
  ['prometheus', 'v1.14.0'],
  ['grafana', 'v1.14.0'],
  ['alertmanager', 'v1.14.0'],
];

export const componentVersions: MapSection = {
  name: 'component_versions',
  fields: componentsWithVersion.map(([name, since]) => immutable(name, 'string', since)),
};

/** The components that can be installed from another package. */
const componentsWithSource = [
  'tidb',
  'tikv',
  'tiflash',
  'pd',
  'tidb_dashboard',
  'pump',
  'drainer',
  'cdc',
  'kvcdc',
];

export const componentSources: MapSection = {
  name: 'component_sources',
  fields: [
    ...componentsWithSource.map((name) => editable(name, 'string', 'v1.14.0')),
    editable('tikv_worker', 'string', 'v1.17.0'),
  ],
};

/** The fields of `resource_control`, which are settings of the systemd unit. TiUP passes on any text. */
export const resourceControl: readonly TopologyField[] = [
  editable('memory_limit', 'string'),
  editable('cpu_quota', 'string'),
  editable('io_read_bandwidth_max', 'string'),
  editable('io_write_bandwidth_max', 'string'),
  editable('limit_core', 'string', 'v1.2.0'),
  editable('timeout_stop_sec', 'string', 'v1.16.3'),
  editable('timeout_start_sec', 'string', 'v1.16.3'),
];

/** The fields of Prometheus's `remote_config`. */
export const remoteConfig: readonly TopologyField[] = [
  uncheckedField('remote_write', 'map-list', 'v1.4.0'),
  uncheckedField('remote_read', 'map-list', 'v1.4.0'),
];
