/**
 * Defines the sections of a TiUP topology for TiDB, TiProxy, TiDB Dashboard, Binlog, TiCDC, TiKV-CDC and TiSpark.
 *
 * `tiup cluster edit-config` may change an `editable` field but not an `immutable` one, and does not compare an
 * `uncheckedField`. A version argument is the first TiUP version that has the field.
 */
import type { ServerSection } from './field';
import {
  archAndOsFields,
  deployAndLogDirs,
  deployDataAndLogDirs,
  derivedField,
  editable,
  immutable,
  patchedAndExporterFlags,
  port,
  sshAddressFields,
  tiupManagedFlag,
  uncheckedField,
} from './rows';

export const tidbServers: ServerSection = {
  name: 'tidb_servers',
  component: 'tidb',
  prefix: 'tidb',
  role: 'tidb',
  // The port in this field identifies an instance.
  mainPort: 'port',
  ports: ['port', 'status_port'],
  // The component's key under `server_configs`.
  configKey: 'tidb',
  tls: true,
  fields: [
    ...sshAddressFields(),
    derivedField('listen_host', 'listen-host'),
    immutable('advertise_address', 'string', 'v1.5.0'),
    ...patchedAndExporterFlags(),
    port('port', 4000),
    port('status_port', 10080),
    ...deployAndLogDirs(),
    editable('source', 'string', 'v1.13.0'),
    editable('numa_node', 'string'),
    editable('numa_cores', 'string', 'v1.11.0'),
    uncheckedField('config', 'map'),
    editable('resource_control', 'resource-control'),
    ...archAndOsFields(),
  ],
};

export const tiproxyServers: ServerSection = {
  name: 'tiproxy_servers',
  component: 'tiproxy',
  prefix: 'tiproxy',
  role: 'tiproxy',
  mainPort: 'port',
  ports: ['port', 'status_port'],
  configKey: 'tiproxy',
  tls: true,
  fields: [
    ...sshAddressFields('v1.14.0'),
    port('port', 6000, 'v1.14.0'),
    port('status_port', 3080, 'v1.14.0'),
    derivedField('deploy_dir', 'deploy-dir', 'v1.14.0'),
    editable('numa_node', 'string', 'v1.14.0'),
    uncheckedField('config', 'map', 'v1.14.0'),
    ...archAndOsFields('v1.14.0'),
  ],
};

export const tidbDashboardServers: ServerSection = {
  name: 'tidb_dashboard_servers',
  component: 'tidb-dashboard',
  prefix: 'tidb-dashboard',
  role: 'other',
  mainPort: 'port',
  ports: ['port'],
  configKey: 'tidb_dashboard',
  tls: true,
  fields: [
    // In these two calls, the second version is the one that added `manage_host` and `ignore_exporter` respectively.
    ...sshAddressFields('v1.11.0', 'v1.12.0'),
    ...patchedAndExporterFlags('v1.11.0', 'v1.11.0'),
    port('port', 12333, 'v1.11.0'),
    ...deployDataAndLogDirs('v1.11.0'),
    editable('source', 'string', 'v1.13.0'),
    editable('numa_node', 'string', 'v1.11.0'),
    uncheckedField('config', 'map', 'v1.11.0'),
    editable('resource_control', 'resource-control', 'v1.11.0'),
    ...archAndOsFields('v1.11.0'),
  ],
};

/**
 * Returns the section of a component of TiDB Binlog. Binlog replication is deprecated since TiDB v7.5, and was
 * removed in v8.4.
 */
function binlogSection(component: 'pump' | 'drainer', defaultPort: number): ServerSection {
  const drainerFields =
    component === 'drainer' ? [editable('commit_ts', 'int', undefined, { deprecated: true })] : [];
  return {
    name: `${component}_servers`,
    component,
    prefix: component,
    role: component,
    mainPort: 'port',
    ports: ['port'],
    configKey: component,
    tls: true,
    fields: [
      ...sshAddressFields(),
      ...patchedAndExporterFlags(),
      port('port', defaultPort),
      ...deployDataAndLogDirs(),
      ...drainerFields,
      tiupManagedFlag('offline'),
      editable('source', 'string', 'v1.13.0'),
      editable('numa_node', 'string'),
      uncheckedField('config', 'map'),
      editable('resource_control', 'resource-control'),
      ...archAndOsFields(),
    ],
  };
}

export const pumpServers = binlogSection('pump', 8250);
export const drainerServers = binlogSection('drainer', 8249);

export const cdcServers: ServerSection = {
  name: 'cdc_servers',
  component: 'cdc',
  prefix: 'cdc',
  role: 'ticdc',
  mainPort: 'port',
  ports: ['port'],
  configKey: 'cdc',
  tls: true,
  fields: [
    ...sshAddressFields(),
    ...patchedAndExporterFlags(),
    port('port', 8300),
    ...deployAndLogDirs(),
    derivedField('data_dir', 'data-dir', 'v1.5.0'),
    tiupManagedFlag('offline'),
    editable('gc-ttl', 'int', 'v1.2.0'),
    editable('tz', 'string', 'v1.2.0'),
    immutable('ticdc_cluster_id', 'string', 'v1.11.0'),
    editable('source', 'string', 'v1.13.0'),
    editable('numa_node', 'string'),
    uncheckedField('config', 'map'),
    editable('resource_control', 'resource-control'),
    ...archAndOsFields(),
  ],
};

export const kvcdcServers: ServerSection = {
  name: 'kvcdc_servers',
  component: 'tikv-cdc',
  prefix: 'tikv-cdc',
  role: 'other',
  mainPort: 'port',
  ports: ['port'],
  configKey: 'kvcdc',
  tls: true,
  fields: [
    ...sshAddressFields('v1.11.0', 'v1.12.0'),
    ...patchedAndExporterFlags('v1.11.0', 'v1.11.0'),
    port('port', 8600, 'v1.11.0'),
    ...deployDataAndLogDirs('v1.11.0'),
    tiupManagedFlag('offline', 'v1.11.0'),
    editable('gc-ttl', 'int', 'v1.11.0'),
    editable('tz', 'string', 'v1.11.0'),
    editable('source', 'string', 'v1.13.0'),
    editable('numa_node', 'string', 'v1.11.0'),
    uncheckedField('config', 'map', 'v1.11.0'),
    editable('resource_control', 'resource-control', 'v1.11.0'),
    ...archAndOsFields('v1.11.0'),
  ],
};

export const tisparkMasters: ServerSection = {
  name: 'tispark_masters',
  component: 'tispark',
  prefix: 'tispark-master',
  role: 'other',
  mainPort: 'port',
  ports: ['port', 'web_port'],
  tls: false,
  fields: [
    ...sshAddressFields('v1.0.9', 'v1.12.0'),
    derivedField('listen_host', 'listen-host', 'v1.0.9'),
    ...patchedAndExporterFlags(),
    port('port', 7077, 'v1.0.9'),
    port('web_port', 8080, 'v1.0.9'),
    derivedField('deploy_dir', 'deploy-dir', 'v1.0.9'),
    editable('java_home', 'string', 'v1.0.9'),
    uncheckedField('spark_config', 'map', 'v1.0.9'),
    uncheckedField('spark_env', 'string-map', 'v1.0.9'),
    ...archAndOsFields('v1.0.9'),
  ],
};

export const tisparkWorkers: ServerSection = {
  name: 'tispark_workers',
  component: 'tispark',
  prefix: 'tispark-worker',
  role: 'other',
  mainPort: 'port',
  ports: ['port', 'web_port'],
  tls: false,
  fields: [
    immutable('host', 'string', 'v1.0.9', { required: true }),
    immutable('manage_host', 'string', 'v1.12.0'),
    editable('ssh_port', 'port', 'v1.0.9', { derived: 'global-ssh-port' }),
    derivedField('listen_host', 'listen-host', 'v1.0.9'),
    ...patchedAndExporterFlags(),
    port('port', 7078, 'v1.0.9'),
    port('web_port', 8081, 'v1.0.9'),
    derivedField('deploy_dir', 'deploy-dir', 'v1.0.9'),
    editable('java_home', 'string', 'v1.0.9'),
    ...archAndOsFields('v1.0.9'),
  ],
};
