/** Lists how the settings of PD, TiDB, TiProxy and TiCDC can be changed. A section that no row names has no class. */

import { clusterTls, deployed, doubtful, never, procedure, type Rows, restart } from './change-class';

const betweenComponents = 'docs: enable-tls-between-components';
const pdManual = 'docs: pd-configuration-file';

export const pdRows = (): Rows => [
  ['initial-cluster initial-cluster-* join keyspace.pre-alloc', never('bootstrap', pdManual)],
  ['name client-urls peer-urls advertise-client-urls advertise-peer-urls', deployed('identity')],
  ['data-dir', deployed('files')],
  ['enable-local-tso', never('peers', 'PD: Config.EnableLocalTSO')],
  // etcd accepts no more writes once its database exceeds the quota.
  ['quota-backend-bytes', doubtful(pdManual, 'raised')],
  ['security.cacert-path security.cert-path security.key-path', clusterTls()],
  ['security.cert-allowed-cn', restart(betweenComponents, 'common-names')],
  ['dashboard.tidb-*-path', restart(pdManual, 'certificates')],
  [
    'security.encryption.data-encryption-method security.encryption.master-key.*',
    procedure('encryption', 'PD: pkg/encryption/key_manager.go'),
  ],
  [
    `schedule.* schedule.default-store-limit.* replication.* replication-mode.* replication-mode.dr-auto-sync.* pd-server.*
    keyspace.* micro-service.* controller.* controller.request-unit.*`,
    restart('PD: PersistOptions; docs: pd-control'),
  ],
  [
    '* log.* log.file.* log.sampling.* metric.* security.* security.encryption.* dashboard.*',
    restart(pdManual),
  ],
];

const tidbManual = 'docs: tidb-configuration-file';

export const tidbRows = (): Rows => [
  ['new_collations_enabled_on_first_bootstrap security.secure-bootstrap', never('bootstrap', tidbManual)],
  ['initialize-sql-file', never('bootstrap', tidbManual, 'taken-out')],
  // The keyspace is the prefix of every key, so another name selects other data.
  ['keyspace-name', never('format', 'TiDB: Config.KeyspaceName')],
  // The owner of a schema change waits for the other servers according to its own lease, so all leases must be equal.
  ['lease', never('peers', tidbManual)],
  // The owner of a schema change also waits for the other servers' async commits according to its own values.
  [
    'tikv-client.async-commit.safe-window tikv-client.async-commit.allowed-clock-drift',
    doubtful('TiDB: delayForAsyncCommit'),
  ],
  // A stored row above the limit can no longer be updated.
  ['performance.txn-entry-size-limit', doubtful(tidbManual, 'raised')],
  // Old tables may already hold four-byte characters.
  ['treat-old-version-utf8-as-utf8mb4', doubtful(tidbManual, 'switched-on')],
  // TiDB must discover the Compute Nodes by the same mechanism that they register with.
  ['use-autoscaler', doubtful('TiFlash: TiFlashProxyConfig')],
  // A proxy in front of TiDB must start or stop sending the header at the same moment.
  ['proxy-protocol.networks proxy-protocol.fallbackable', doubtful(tidbManual)],
  ['store path advertise-address port status.status-port', deployed('identity')],
  ['security.cluster-ssl-*', clusterTls()],
  ['security.cluster-verify-cn', restart(betweenComponents, 'common-names')],
  [
    'security.ssl-* security.session-token-signing-*',
    restart('docs: enable-tls-between-clients-and-servers', 'certificates'),
  ],
  [
    `* standby.* log.* log.file.* instance.* security.* status.* performance.* prepared-plan-cache.* opentracing.*
    opentracing.*.* proxy-protocol.* pd-client.* tikv-client.* tikv-client.async-commit.* tikv-client.copr-cache.*
    tikv-client.ru-v2.* pessimistic-txn.* transaction-summary.* top-sql.* isolation-read.* experimental.* plugin.*
    txn-local-latches.* binlog.* stmt-summary.* ru-v2.*`,
    restart(tidbManual),
  ],
];

const tiproxyManual = 'docs: tiproxy-configuration';

export const tiproxyRows = (): Rows => [
  [
    'proxy.addr proxy.advertise-addr proxy.pd-addrs api.addr',
    never('identity', 'TiUP: TiProxyInstance.checkConfig', 'taken-out'),
  ],
  ['security.cluster-tls.ca security.cluster-tls.cert security.cluster-tls.key', clusterTls()],
  // The clients connect to this address.
  ['ha.virtual-ip', doubtful(tiproxyManual, 'first-set')],
  // Connections fail unless TiDB expects the header, or has a certificate.
  ['proxy.proxy-protocol *.require-backend-tls', doubtful(tiproxyManual)],
  // Captured traffic is encrypted with this key.
  ['security.encryption-key-path', doubtful(tiproxyManual, 'first-set')],
  ['security.*.ca security.*.cert security.*.key', restart(tiproxyManual, 'certificates')],
  [
    `* proxy.* proxy.*-keepalive.* api.* log.* log.log-file.* balance.* balance.*.* ha.* security.* security.*-tls.*
    advance.*`,
    restart(tiproxyManual),
  ],
];

const ticdcManual = 'docs: ticdc-server-config';

/** Returns the rows of the two TiCDC settings that are also fields of a TiUP topology. */
export const changefeedRows = (): Rows => [
  // The time zone must match each changefeed's sink, or TIMESTAMP values arrive shifted.
  ['tz', doubtful(ticdcManual)],
  // A changefeed that has been stopped for longer than this time cannot resume.
  ['gc-ttl', doubtful(ticdcManual, 'raised')],
];

export const ticdcRows = (): Rows => [
  ...changefeedRows(),
  // The changefeeds are stored under the id, and the two architectures cannot share them.
  ['cluster-id', never('peers', ticdcManual)],
  ['newarch', never('peers', 'docs: ticdc-architecture')],
  ['addr advertise-addr', deployed('identity')],
  ['security.ca-path security.cert-path security.key-path', clusterTls()],
  ['security.cert-allowed-cn', restart(betweenComponents, 'common-names')],
  // TiCDC's directories hold only data that it can fetch from TiKV again.
  [
    '* log.* log.file.* sorter.* security.* kv-client.* encryption.* encryption.kms.*.* debug.*.*',
    restart(ticdcManual),
  ],
];
