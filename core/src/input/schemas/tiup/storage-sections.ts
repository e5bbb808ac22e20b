/**
 * Defines the sections of a TiUP topology for TiKV, TiFlash, PD and PD's microservices.
 *
 * `editable`, `immutable` and `expandable` say how `tiup cluster edit-config` may change a field. A version argument is
 * the first TiUP version that has the field.
 */
import type { ServerSection } from './field';
import {
  archAndOsFields,
  deployAndLogDirs,
  deployDataAndLogDirs,
  derivedField,
  editable,
  expandable,
  immutable,
  patchedAndExporterFlags,
  port,
  sshAddressFields,
  tiupManagedFlag,
  uncheckedField,
} from './rows';

export const tikvServers: ServerSection = {
  name: 'tikv_servers',
  component: 'tikv',
  prefix: 'tikv',
  role: 'tikv',
  // The port that identifies an instance.
  mainPort: 'port',
  ports: ['port', 'status_port'],
  // The component's key under `server_configs`.
  configKey: 'tikv',
  tls: true,
  fields: [
    ...sshAddressFields(),
    derivedField('listen_host', 'listen-host'),
    immutable('advertise_addr', 'string', 'v1.5.0'),
    ...patchedAndExporterFlags(),
    port('port', 20160),
    port('status_port', 20180),
    immutable('advertise_status_addr', 'string', 'v1.5.0'),
    ...deployDataAndLogDirs(),
    tiupManagedFlag('offline'),
    editable('source', 'string', 'v1.13.0'),
    editable('numa_node', 'string'),
    editable('numa_cores', 'string', 'v1.11.0'),
    uncheckedField('config', 'map'),
    editable('resource_control', 'resource-control'),
    ...archAndOsFields(),
  ],
};

/** Source: pingcap/tiup#2677, pkg/cluster/spec/tikv_worker.go. */
export const tikvWorkerServers: ServerSection = {
  name: 'tikv_worker_servers',
  component: 'tikv-worker',
  prefix: 'tikv-worker',
  role: 'other',
  mainPort: 'port',
  ports: ['port'],
  configKey: 'tikv_worker',
  tls: true,
  fields: [
    ...sshAddressFields(),
    ...patchedAndExporterFlags(),
    port('port', 19000),
    ...deployDataAndLogDirs(),
    editable('source', 'string'),
    editable('numa_node', 'string'),
    editable('numa_cores', 'string'),
    uncheckedField('config', 'map'),
    editable('resource_control', 'resource-control'),
    ...archAndOsFields(),
  ].map((field) => ({ ...field, since: 'v1.17.0' })),
};

export const tiflashServers: ServerSection = {
  name: 'tiflash_servers',
  component: 'tiflash',
  prefix: 'tiflash',
  role: 'tiflash',
  mainPort: 'tcp_port',
  ports: [
    'metrics_port',
    'tcp_port',
    'http_port',
    'flash_service_port',
    'flash_proxy_port',
    'flash_proxy_status_port',
  ],
  configKey: 'tiflash',
  tls: true,
  fields: [
    ...sshAddressFields(),
    ...patchedAndExporterFlags(),
    port('tcp_port', 9000),
    immutable('http_port', 'port', undefined, { fallback: 8123, deprecated: true }),
    port('flash_service_port', 3930),
    port('flash_proxy_port', 20170),
    port('flash_proxy_status_port', 20292),
    port('metrics_port', 8234),
    ...deployAndLogDirs(),
    expandable('data_dir', 'string', { derived: 'data-dir' }),
    immutable('tmp_path', 'string'),
    tiupManagedFlag('offline'),
    editable('source', 'string', 'v1.13.0'),
    editable('numa_node', 'string'),
    editable('numa_cores', 'string', 'v1.11.0'),
    uncheckedField('config', 'map'),
    uncheckedField('learner_config', 'map'),
    editable('resource_control', 'resource-control'),
    ...archAndOsFields(),
  ],
};

export const pdServers: ServerSection = {
  name: 'pd_servers',
  component: 'pd',
  prefix: 'pd',
  role: 'pd',
  mainPort: 'client_port',
  ports: ['peer_port', 'client_port'],
  configKey: 'pd',
  tls: true,
  fields: [
    ...sshAddressFields(),
    derivedField('listen_host', 'listen-host'),
    immutable('advertise_client_addr', 'string', 'v1.5.0'),
    immutable('advertise_peer_addr', 'string', 'v1.5.0'),
    ...patchedAndExporterFlags(),
    derivedField('name', 'member-name'),
    port('client_port', 2379),
    port('peer_port', 2380),
    ...deployDataAndLogDirs(),
    editable('source', 'string', 'v1.13.0'),
    editable('numa_node', 'string'),
    uncheckedField('config', 'map'),
    editable('resource_control', 'resource-control'),
    ...archAndOsFields(),
  ],
};

interface PdService {
  readonly component: string;
  /** The key under `server_configs`, which also starts the section's name. */
  readonly key: string;
  readonly role: ServerSection['role'];
  /** The first TiUP version that has the section. */
  readonly since: string;
  /** The first TiUP version that has the field `name`. */
  readonly nameSince: string;
  /** The prefix of the instances' default names, if it differs from `component`. */
  readonly memberPrefix?: string;
}

/** Returns the section of a PD microservice. All have the same fields, and the default port 3379. */
function pdServiceSection({
  component,
  key,
  role,
  since,
  nameSince,
  memberPrefix,
}: PdService): ServerSection {
  return {
    name: `${key}_servers`,
    component,
    prefix: component,
    ...(memberPrefix === undefined ? {} : { memberPrefix }),
    role,
    mainPort: 'port',
    ports: ['port'],
    configKey: key,
    tls: true,
    fields: [
      ...sshAddressFields(since),
      derivedField('listen_host', 'listen-host', since),
      immutable('advertise_listen_addr', 'string', since),
      immutable('ignore_exporter', 'bool', since),
      derivedField('name', 'member-name', nameSince),
      port('port', 3379, since),
      ...deployDataAndLogDirs(since),
      editable('source', 'string', since),
      editable('numa_node', 'string', since),
      uncheckedField('config', 'map', since),
      ...archAndOsFields(since),
    ],
  };
}

const tsoServers = pdServiceSection({
  component: 'tso',
  key: 'tso',
  role: 'tso',
  since: 'v1.16.0',
  nameSince: 'v1.16.1',
});

const schedulingServers = pdServiceSection({
  component: 'scheduling',
  key: 'scheduling',
  role: 'scheduling',
  since: 'v1.16.0',
  nameSince: 'v1.16.1',
});

const resourceManagerServers = pdServiceSection({
  component: 'resource-manager',
  memberPrefix: 'resourcemanager',
  key: 'resource_manager',
  role: 'other',
  since: 'v1.16.5',
  nameSince: 'v1.16.5',
});

const routerServers = pdServiceSection({
  component: 'router',
  key: 'router',
  role: 'other',
  since: 'v1.16.5',
  nameSince: 'v1.16.5',
});

export const pdServices: readonly ServerSection[] = [
  tsoServers,
  schedulingServers,
  resourceManagerServers,
  routerServers,
];
