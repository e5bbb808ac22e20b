/**
 * Defines the schema of a TiUP topology, as TiUP 1.16.5 decodes it (pkg/cluster/spec, strict mode). Source:
 * github.com/pingcap/tiup at 842f05cc (2026-06-11), docs.pingcap.com/tidb/stable/tiup-cluster-topology-reference.
 * It also has the TiKV worker of v1.17, because that TiUP writes `tikv_worker: {}` for every cluster.
 */
import type { Role } from '../../../base/facts/roles';
import type { MapSection, ServerSection, TopologyField } from './field';
import {
  componentSources,
  componentVersions,
  global,
  monitored,
  remoteConfig,
  resourceControl,
  serverConfigs,
} from './map-sections';
import {
  alertmanagerServers,
  externalAlertmanager,
  grafanaServers,
  monitoringServers,
} from './monitoring-sections';
import {
  cdcServers,
  drainerServers,
  kvcdcServers,
  pumpServers,
  tidbDashboardServers,
  tidbServers,
  tiproxyServers,
  tisparkMasters,
  tisparkWorkers,
} from './query-sections';
import { pdServers, pdServices, tiflashServers, tikvServers, tikvWorkerServers } from './storage-sections';

/** The sections that list instances, in TiUP's order. The order decides which of several faults TiUP reports first. */
export const serverSections: readonly ServerSection[] = [
  tidbServers,
  tikvServers,
  tikvWorkerServers,
  tiflashServers,
  tiproxyServers,
  pdServers,
  ...pdServices,
  tidbDashboardServers,
  pumpServers,
  drainerServers,
  cdcServers,
  kvcdcServers,
  tisparkMasters,
  tisparkWorkers,
  monitoringServers,
  grafanaServers,
  alertmanagerServers,
];

/** Returns the section that lists the servers of a role. */
export function sectionOfRole(role: Role): ServerSection | undefined {
  return serverSections.find((section) => section.role === role);
}

/** The sections that are maps of settings. */
export const mapSections: readonly MapSection[] = [
  global,
  monitored,
  componentVersions,
  componentSources,
  serverConfigs,
];

/** The top-level keys of the `meta.yaml` that TiUP keeps for a deployed cluster. TiUP tolerates other keys there. */
export const metaKeys = ['user', 'tidb_version', 'last_ops_ver', 'topology'] as const;

/** The fields that TiUP no longer accepts, each with the version that removed it. */
export const removedFields: ReadonlyMap<string, string> = new Map([['imported', 'v1.16.5']]);

/** Maps a field name that users know from other tools to TiUP's name for that field. */
export const synonyms: ReadonlyMap<string, string> = new Map([
  ['ip', 'host'],
  ['addr', 'host'],
  ['address', 'host'],
  ['hostname', 'host'],
]);

/** The fields that a user may add only with a TiUP after 1.16.5. */
export const newerFields: readonly { section: string; field: string; since: string }[] = [
  { section: 'monitoring_servers', field: 'external_labels', since: 'v1.17.0' },
];

/** The fields of the nested maps in a section, by the type of the field that holds such a map. */
export const objectFields: Readonly<
  Record<'resource-control' | 'remote-config' | 'external-alertmanagers', readonly TopologyField[]>
> = {
  'resource-control': resourceControl,
  'remote-config': remoteConfig,
  'external-alertmanagers': externalAlertmanager.fields,
};

/** The default ports of all components and exporters. */
export const defaultPorts: ReadonlySet<number> = new Set(
  [...serverSections, monitored]
    .flatMap(({ fields }) => fields)
    .flatMap(({ type, fallback }) =>
      (type === 'port' || type === 'ng-port') && typeof fallback === 'number' ? [fallback] : [],
    ),
);
