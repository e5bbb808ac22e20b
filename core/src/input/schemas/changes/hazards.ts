/**
 * Lists the settings and fields whose change can do harm even if it is applied correctly. The files do not show the
 * clients or the stored data, so such a change gets no ✓. Limits that are set for the first time or move
 * tenfold need no row: `answers/change/classes/limits.ts` names them. Sources: the configuration reference of each component.
 */

import { type ConfigComponent, configKey } from '../config/catalogue';
import { type ChangeRows, findChangeClass } from './change-class';
import { type ChangedValues, matchesDirection } from './settings';

/** What a value decides. */
export type Hazard =
  /** Where a node listens, or where clients connect. */
  | 'address'
  /** Who may log in or connect. */
  | 'login'
  /** Which reads and writes succeed. */
  | 'requests'
  /** When TiKV slows down or stops writes. */
  | 'throttling'
  /** Whether every statement is logged. */
  | 'logging'
  /** Whether stored data is kept and stays correct. */
  | 'data'
  /** Which Secrets a Pod can use. */
  | 'secret'
  /** Stored data, clients or other nodes may depend on the value in some other way. */
  | 'unknown';

/** What has settings or fields: a component, TiUP's topology, or the objects of TiDB Operator. */
export type HazardOwner = ConfigComponent | 'tiup' | 'operator';

/** A hazard, with a test for the changes that are harmless after all. The values include the defaults. */
type Entry = readonly [hazard: Hazard, isHarmless?: (values: ChangedValues) => boolean | undefined];

const raised = (values: ChangedValues) => matchesDirection('raised', values);
/** An unset trigger follows `storage.flow-control.l0-files-threshold`, which is 20 by default. */
const raisedFromL0Default = ({ before = '20', after = '20' }: ChangedValues) => raised({ before, after });
const firstSet = (values: ChangedValues) => matchesDirection('first-set', values);
const stillSet = ({ after }: ChangedValues) => Boolean(after);
const cleared = ({ after }: ChangedValues) => !after;
const switchedOn = ({ after }: ChangedValues) => after?.toLowerCase() === 'true';
const switchedOff = (values: ChangedValues) => !switchedOn(values);
const openedToAll = ({ after = '0.0.0.0' }: ChangedValues) => after === '0.0.0.0';

const pdRows = (): ChangeRows<Entry> => [
  // etcd accepts no more writes once its database exceeds the quota.
  ['quota-backend-bytes', ['unknown', raised]],
  ['max-request-bytes', ['requests', raised]],
  ['enable-grpc-gateway', ['address', switchedOn]],
  ['dashboard.public-path-prefix keyspace.meta-service-groups', ['address']],
  ['cluster-version pd-server.key-type pd-server.block-safe-point-v1', ['unknown']],
  ['security.cert-allowed-cn', ['login', cleared]],
];

const tidbRows = (): ChangeRows<Entry> => [
  ['host status.status-host', ['address', openedToAll]],
  [
    'socket cors enable-tcp4-only tikv-worker-url autoscaler-* standby.standby-mode standby.max-idle-seconds',
    ['address'],
  ],
  // TiProxy, the probes and the other servers use the status port.
  ['status.report-status', ['address', switchedOn]],
  // A proxy in front of TiDB must start or stop sending the PROXY protocol header at the same moment.
  ['proxy-protocol.networks proxy-protocol.fallbackable', ['unknown']],
  [
    `security.skip-grant-table security.enable-sem security.sem-config security.tls-version security.auth-token-jwks
    security.disconnect-on-expired-password security.require-secure-transport plugin.* instance.plugin_dir instance.plugin_load`,
    ['login'],
  ],
  ['security.auto-tls', ['login', switchedOn]],
  ['security.ssl-*', ['login', stillSet]],
  // Drivers choose their protocol and their SQL by the version.
  ['security.cluster-verify-cn server-version tidb-release-version', ['login', cleared]],
  [
    'run-ddl instance.tidb_enable_ddl performance.cross-join experimental.allow-expression-index oom-use-tmp-storage',
    ['requests', switchedOn],
  ],
  [
    `max-index-length index-limit table-column-count-limit performance.stmt-count-limit performance.txn-total-size-limit
    token-limit performance.max-txn-ttl status.grpc-max-send-msg-size`,
    ['requests', raised],
  ],
  ['instance.tidb_general_log', ['logging', switchedOff]],
  ['repair-mode', ['requests', switchedOff]],
  [
    `repair-table-list isolation-read.engines alter-primary-key enable-table-lock enable-enum-length-limit
    check-mb4-value-in-utf8 instance.tidb_check_mb4_value_in_utf8 pessimistic-txn.constraint-check-in-place-pessimistic`,
    ['requests'],
  ],
  ['enable-batch-dml binlog.ignore-error', ['data', switchedOff]],
  // A stored row above the limit can no longer be updated.
  ['performance.txn-entry-size-limit', ['unknown', raised]],
  // Old tables may already hold four-byte characters.
  ['treat-old-version-utf8-as-utf8mb4', ['unknown', switchedOn]],
  // The server that runs a schema change waits for the async commits of the others by its own values.
  ['tikv-client.async-commit.safe-window tikv-client.async-commit.allowed-clock-drift', ['unknown']],
  // TiDB must discover the Compute Nodes by the same mechanism that they register with.
  ['use-autoscaler', ['unknown']],
];

const tikvRows = (): ChangeRows<Entry> => [
  ['security.cert-allowed-*', ['login', cleared]],
  [
    'raftstore.raft-entry-max-size server.max-grpc-send-msg-len server.end-point-recursion-limit',
    ['requests', raised],
  ],
  // Stale reads need the resolved timestamp, and a point-in-time recovery needs the log backup.
  ['resolved-ts.enable log-backup.enable', ['requests', switchedOn]],
  ['storage.max-ts.max-drift storage.max-ts.action-on-invalid-update coprocessor-v2.*', ['requests']],
  // Without compaction or without Titan's garbage collection, the files grow until writes stop.
  [
    '**.disable-auto-compactions *.titan.disable-gc storage.block-cache.strict-capacity-limit',
    ['requests', switchedOff],
  ],
  [
    '*.wal-recovery-mode raft-engine.recovery-mode raftstore.use-delete-range rocksdb.enable-unordered-write',
    ['data'],
  ],
  // Without flow control, RocksDB stalls the writes itself, which also blocks Raft.
  ['storage.flow-control.enable', ['throttling', switchedOn]],
  ['storage.flow-control.*-threshold storage.flow-control.*-limit', ['throttling', raised]],
  ['**.level0-slowdown-writes-trigger **.level0-stop-writes-trigger', ['throttling', raisedFromL0Default]],
  // These settings can make TiKV stop itself.
  [
    'panic-when-unexpected-key-or-data raftstore.dev-assert raftstore.consistency-check-interval',
    ['unknown'],
  ],
];

const tiflashRows = (): ChangeRows<Entry> => [
  ['listen_host', ['address', openedToAll]],
  ['*_port tcp_port_secure status.metrics_port flash.tidb_status_addr flash.proxy.*status-addr', ['address']],
  ['security.cert_allowed_cn users_config', ['login', cleared]],
  [
    `blacklist_file raft.ignore_databases default_profile flash.random_fail_points profiles.default.readonly
    profiles.default.disagg_blocklist_wn_store_id profiles.default.memory_tracker_fault_probability profiles.default.*_overflow_mode`,
    ['requests'],
  ],
  ['profiles.default.dt_read_*_only profiles.default.remote_gc_min_age_seconds', ['data']],
  // Another file for the proxy may have other directories or keys. With the autoscaler, a node does not register in PD.
  ['flash.proxy.config flash.use_autoscaler cluster.cluster_id', ['unknown']],
];

const tiproxyRows = (): ChangeRows<Entry> => [
  // The clients connect to this address, and captured traffic is encrypted with this key.
  ['ha.virtual-ip security.encryption-key-path', ['unknown', firstSet]],
  ['ha.interface', ['address', firstSet]],
  [
    'proxy.port-range proxy.backend-clusters proxy.fail-backend-list api.proxy-protocol balance.label-name balance.routing-rule',
    ['address'],
  ],
  // Connections fail unless TiDB expects the header of the PROXY protocol, or has a certificate.
  ['proxy.proxy-protocol *.require-backend-tls', ['unknown']],
  ['security.*.min-tls-version security.*.cert-allowed-cn security.*.skip-ca', ['login']],
  ['security.*.auto-certs', ['login', switchedOn]],
  ['security.server*.cert security.server*.key', ['login', stillSet]],
];

const ticdcRows = (): ChangeRows<Entry> => [
  // The time zone must match each changefeed's sink, or TIMESTAMP values arrive shifted.
  ['tz', ['unknown']],
  // A changefeed that has been stopped for longer cannot resume.
  ['gc-ttl', ['unknown', raised]],
  ['security.mtls security.client-* security.cert-allowed-cn', ['login']],
  ['debug.schema-store.ignore-ddl-commit-ts encryption.enable-encryption', ['data']],
];

const tiupRows = (): ChangeRows<Entry> => [
  ['listen_host', ['address', openedToAll]],
  ['domain root_url', ['address']],
  ['additional_args', ['unknown']],
  ['username password anonymous_enable org_role', ['login']],
];

const operatorRows = (): ChangeRows<Entry> => [
  // An annotation of a Service can replace its load balancer, or make it internal.
  [
    `services service.type service.port service.*Port service.*IP service.loadBalancer* service.annotations.**
    service.externalTrafficPolicy service.exposeStatus service.additionalPorts hostNetwork dnsPolicy dnsConfig.**
    overlay.pod.spec.hostNetwork overlay.pod.spec.dns**`,
    ['address'],
  ],
  ['tlsClient.enabled security.tls.mysql.enabled sslEnableTiDB tokenBasedAuthEnabled', ['login', switchedOn]],
  ['tlsClient.disableClientAuthn security.authToken.** security.sem.** plugins', ['login']],
  // Another user or account may be unable to read the volumes, the keys or the buckets.
  [
    'serviceAccount **ecurityContext.runAs* **ecurityContext.readOnlyRootFilesystem overlay.pod.spec.serviceAccount*',
    ['requests'],
  ],
  ['enablePVReclaim', ['data', switchedOff]],
  ['pvReclaimPolicy', ['data', ({ after = 'Retain' }) => after === 'Retain']],
  ['arguments', ['unknown']],
  // A paused Operator neither applies changes nor replaces failed Pods.
  ['paused', ['unknown', switchedOff]],
];

/** The tables are functions, so that none is built at start-up. */
export const hazardRows: Readonly<Record<HazardOwner, () => ChangeRows<Entry>>> = {
  pd: pdRows,
  tidb: tidbRows,
  tikv: tikvRows,
  tiflash: tiflashRows,
  'tiflash-learner': tikvRows,
  tiproxy: tiproxyRows,
  ticdc: ticdcRows,
  tiup: tiupRows,
  operator: operatorRows,
};

/** Returns the hazard of changing a key between these values, or of any change if they are left out. */
export function hazardOf(owner: HazardOwner, key: string, values?: ChangedValues): Hazard | undefined {
  const [hazard, isHarmless] = findChangeClass(hazardRows[owner](), key) ?? [];
  return values && isHarmless?.(values) ? undefined : hazard;
}

/** Returns the hazard of a changed setting, with the default of `version` for a value that is not written. */
export function settingHazard(
  component: ConfigComponent,
  key: string,
  { before, after }: ChangedValues,
  version: string,
): Hazard | undefined {
  const entry = configKey(component, key);
  // A server ignores a key that it no longer has, so removing the key changes nothing.
  if (after === undefined && entry?.presence(version) === 'removed') return undefined;
  const defaultValue = entry?.defaultIn(version)?.toString();
  return hazardOf(component, key, { before: before ?? defaultValue, after: after ?? defaultValue });
}
