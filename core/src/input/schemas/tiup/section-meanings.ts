/**
 * The description of each section of a TiUP topology, for hovers in the editor. The last three keys occur only in the
 * `meta.yaml` that TiUP keeps for a deployed cluster. The descriptions are based on TiUP's code and reference, which
 * `topology.ts` cites.
 */
import { type Template, tr, trAs } from '../../../base/messages/message';

const meanings: Readonly<Record<string, Template>> = {
  global: tr('Defaults for all instances: user, directories, SSH, TLS, limits.'),
  monitored: tr('The exporters that run on every machine: their ports and directories.'),
  server_configs: tr(
    'Configuration for all instances of a component; an instance’s own `config` outranks it key by key.',
  ),
  component_versions: tr('Versions of single components that differ from the cluster’s.'),
  component_sources: tr('Packages to install in place of the usual ones of a component.'),
  pd_servers: tr(
    'PD: places Regions, gives out timestamps, keeps the metadata. Serves while a majority of its members is there: three or five members.',
  ),
  tidb_servers: tr('TiDB: takes SQL and keeps no data; any number of them, in more than one failure domain.'),
  tikv_servers: tr(
    'TiKV: stores the rows. Each Region has its replicas on different stores; the labels say which of them fail together.',
  ),
  tiflash_servers: tr(
    'TiFlash: columnar replicas for analytics, coupled or, on S3, split into Write and Compute Nodes.',
  ),
  tiproxy_servers: tr('TiProxy: spreads connections over TiDB and moves them without breaking them.'),
  tso_servers: tr('PD’s service for timestamps, run as a separate process.'),
  scheduling_servers: tr('PD’s service for scheduling, run as a separate process.'),
  resource_manager_servers: tr('PD’s service for resource control, run as a separate process.'),
  router_servers: tr('PD’s service for Region lookups, run as a separate process.'),
  tidb_dashboard_servers: tr('TiDB Dashboard, run separately from PD.'),
  // `trAs` lets this text be translated differently from the same English text elsewhere.
  cdc_servers: trAs('section', 'TiCDC: carries changes to other systems.'),
  tikv_worker_servers: tr('TiKV workers: helpers of TiKV that are not stores and hold no replicas.'),
  kvcdc_servers: tr('TiKV-CDC: carries changes of RawKV to another cluster.'),
  pump_servers: tr('Pump of the old binlog; TiCDC takes its place.'),
  drainer_servers: tr('Drainer of the old binlog; TiCDC takes its place.'),
  tispark_masters: tr('The master of TiSpark; one at most.'),
  tispark_workers: tr('Workers of TiSpark.'),
  monitoring_servers: tr('Prometheus, with ng-monitoring since v5.4.0.'),
  grafana_servers: tr('Grafana; needs a Prometheus.'),
  alertmanager_servers: tr('Alertmanager.'),
  topology: tr('The topology that TiUP has deployed.'),
  tidb_version: tr('The version of the cluster.'),
  last_ops_ver: tr('The version of TiUP that worked on it last.'),
};

export function sectionMeaning(name: string): Template | undefined {
  return Object.hasOwn(meanings, name) ? meanings[name] : undefined;
}
