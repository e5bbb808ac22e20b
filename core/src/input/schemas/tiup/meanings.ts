/**
 * Describes each field of a TiUP topology, for hovers in the editor. The descriptions are based on TiUP's code and
 * reference, which `topology.ts` cites.
 */
import { type Template, tr } from '../../../base/messages/message';

/** The fields that mean the same in every section. */
const commonFields: Readonly<Record<string, Template>> = {
  host: tr(
    'The address of the machine. It names the instance in configurations and commands, and TiUP connects to it by SSH unless `manage_host` says otherwise.',
  ),
  manage_host: tr('The address for SSH where it differs from the address of the service.'),
  ssh_port: tr('The port of SSH on the machine.'),
  listen_host: tr('The address to listen on.'),
  patched: tr('Set by `tiup cluster patch`; not to be edited.'),
  ignore_exporter: tr('No exporters on this machine; all instances of the machine must agree.'),
  offline: tr('Set by TiUP while a scale-in is under way; not to be edited.'),
  port: tr('The port of the service; with the host it names the instance.'),
  status_port: tr('The port for status and metrics over HTTP.'),
  web_port: tr('The port of the web page.'),
  deploy_dir: tr('Where binaries, scripts and configurations go.'),
  data_dir: tr('Where the data goes.'),
  log_dir: tr('Where logs go; relative to the deploy directory.'),
  source: tr('The package to install in place of the usual one of the component.'),
  numa_node: tr(
    'NUMA nodes to bind CPU and memory to, such as `0` or `0,1`; needs `numactl` on the machine.',
  ),
  numa_cores: tr('Cores to bind to; has an effect only together with `numa_node`.'),
  config: tr(
    'Configuration of this instance, which overrides `server_configs` of its component. Dotted and nested keys mean the same.',
  ),
  resource_control: tr('Limits of the systemd unit; each key outranks that of `global`.'),
  arch: tr('The processor of the machine: `amd64` or `arm64`; default: that of the machine.'),
  os: tr('The operating system; default: that of the machine.'),
  name: tr('The name of the member in its group; unique.'),
  advertise_address: tr('The address that others use.'),
  advertise_addr: tr('The address that PD and clients use, `host:port`.'),
  advertise_status_addr: tr('The status address that others use.'),
  advertise_listen_addr: tr('The address that PD uses.'),
  additional_args: tr('Arguments added to the command line.'),
  'gc-ttl': tr(
    'How long TiCDC holds back GC for a stopped changefeed, in seconds; default of the server: 86,400.',
  ),
  tz: tr('The time zone of TiCDC.'),
  java_home: tr('Where Java is installed, for Spark.'),
};

/** The fields that only one component has. */
const componentFields: Readonly<Record<string, Template>> = {
  tcp_port: tr('Names the instance and its directories; not listened on from TiFlash v7.1.0.'),
  http_port: tr('Out of use from TiFlash v7.1.0, but still compared for conflicts.'),
  flash_service_port: tr('The port on which TiDB reads from TiFlash.'),
  flash_proxy_port: tr('The port of the proxy that takes part in Raft as a learner.'),
  flash_proxy_status_port: tr('The status port of the proxy.'),
  metrics_port: tr('The port of the metrics.'),
  tmp_path: tr('Accepted without effect: TiFlash uses `tmp` in its first data directory.'),
  learner_config: tr('Configuration of TiFlash’s proxy, including `server.labels` of TiFlash.'),
  client_port: tr('The port for clients of PD; with the host it names the member.'),
  peer_port: tr('The port between PD members.'),
  advertise_client_addr: tr('The URL that clients of PD use.'),
  advertise_peer_addr: tr('The URL that other PD members use.'),
  commit_ts: tr('Replaced by `config.initial-commit-ts`.'),
  ticdc_cluster_id: tr('Tells several TiCDC clusters of one TiDB cluster apart.'),
  spark_config: tr('Configuration of Spark.'),
  spark_env: tr('Environment of Spark.'),
  ng_port: tr('The port of ng-monitoring; -1 turns it off.'),
  prom_remote_write_to_vm: tr('Forwards metrics to ng-monitoring’s VictoriaMetrics.'),
  enable_prom_agent_mode: tr('Runs Prometheus as an agent that keeps nothing.'),
  remote_config: tr('Where Prometheus writes to and reads from.'),
  external_alertmanagers: tr('Alertmanagers outside the cluster.'),
  pushgateway_addrs: tr('Addresses of Pushgateways.'),
  storage_retention: tr('Replaced by `storage_retention_time`.'),
  storage_retention_size: tr('How much Prometheus keeps, such as `512GB`.'),
  storage_retention_time: tr('How long Prometheus keeps data: whole days, `30d`.'),
  rule_dir: tr('A folder of `*.rules.yml` on the control machine, as an absolute path.'),
  additional_scrape_conf: tr('Merged into every scrape job.'),
  scrape_interval: tr('How often Prometheus scrapes.'),
  scrape_timeout: tr('The timeout of one scrape.'),
  ng_monitoring_config: tr('Configuration of ng-monitoring.'),
  dashboard_dir: tr('A folder of dashboards on the control machine, as an absolute path.'),
  username: tr('The name of Grafana’s administrator.'),
  password: tr('The password of Grafana’s administrator, in plain text.'),
  anonymous_enable: tr('Lets anybody read the dashboards without logging in.'),
  root_url: tr('The URL under which Grafana is reached.'),
  domain: tr('The domain of Grafana.'),
  default_theme: tr('The theme of Grafana.'),
  org_name: tr('The organisation that anonymous readers belong to.'),
  org_role: tr('The role of anonymous readers.'),
  use_vm_as_datasource: tr('Reads from VictoriaMetrics in place of Prometheus.'),
  cluster_port: tr('The port between Alertmanagers.'),
  config_file: tr('A configuration on the control machine, as an absolute path.'),
};

/** The fields of the cluster-wide sections `global` and `monitored`. They take priority over `commonFields`. */
const clusterWideFields: Readonly<Record<string, Template>> = {
  user: tr('The user that runs all components.'),
  group: tr('The group of the user; by default one of the same name.'),
  ssh_type: tr('How TiUP connects: `builtin`, `system` or `none`.'),
  enable_tls: tr('TLS between components. On a running cluster it is switched with `tiup cluster tls`.'),
  deploy_dir: tr('Each instance has its own directory below it. A relative path starts at the user’s home.'),
  data_dir: tr(
    'With an absolute path each instance gets its own directory. With a relative one each instance uses the path below its own deploy directory.',
  ),
  custom: tr('A section for YAML anchors; TiUP ignores it.'),
  systemd_mode: tr('Whether the systemd units run in `system` or `user` mode.'),
  pd_mode: tr('`ms` runs PD as microservices; nothing else has an effect.'),
  node_exporter_port: tr('The port of node_exporter on every machine.'),
  blackbox_exporter_port: tr('The port of blackbox_exporter on every machine.'),
  node_exporter_version: tr('The version of node_exporter.'),
  blackbox_exporter_version: tr('The version of blackbox_exporter.'),
};

/** The fields of `resource_control`, which are settings of the systemd unit. */
const resourceControlFields: Readonly<Record<string, Template>> = {
  memory_limit: tr(
    'The most memory of the process (systemd’s MemoryLimit), such as `32G`; beyond it the process is killed.',
  ),
  cpu_quota: tr('The most CPU of the process (CPUQuota), in percent of one core: `800%` is eight cores.'),
  io_read_bandwidth_max: tr(
    'The fastest that it may read from a device (IOReadBandwidthMax), such as `/dev/sda 100M`.',
  ),
  io_write_bandwidth_max: tr(
    'The fastest that it may write to a device (IOWriteBandwidthMax), such as `/dev/sda 100M`.',
  ),
  limit_core: tr('The largest core dump (LimitCORE).'),
  timeout_stop_sec: tr('How long systemd waits for it to stop.'),
  timeout_start_sec: tr('How long systemd waits for it to start.'),
};

/** Returns the description of a field in a section, or undefined if there is none. */
export function meaningOf(section: string, field: string): Template | undefined {
  if (section === 'resource-control')
    return Object.hasOwn(resourceControlFields, field) ? resourceControlFields[field] : undefined;
  const isClusterWide = section === 'global' || section === 'monitored';
  const tables = isClusterWide ? [clusterWideFields, commonFields] : [componentFields, commonFields];
  return tables.find((table) => Object.hasOwn(table, field))?.[field];
}
