/**
 * Lists how the settings of PD, TiDB, TiProxy and TiCDC can be changed in a running cluster. A row pairs
 * space-separated key patterns with a change class. `*` matches one part of a key. The first matching row wins, and a
 * key without a row has no class.
 *
 * The classes are:
 * - `restart(source, needs)`: a restart applies the change. `source` cites the evidence. `needs` names what must exist
 *   first, such as `certificates`.
 * - `procedure(name, source)`: the change takes several steps in a fixed order.
 * - `neverChanges(reason, source, except)`: the value cannot change. The reason `peers` means that all nodes must
 *   agree.
 * - `passedAsFlag(reason)`: the value cannot change in the file, because it is passed as a command-line flag.
 */

import { type ChangeRows, clusterTls, neverChanges, passedAsFlag, procedure, restart } from './change-class';

const clusterTlsManual = 'docs: enable-tls-between-components';
const pdManual = 'docs: pd-configuration-file';

export const pdRows = (): ChangeRows => [
  ['initial-cluster initial-cluster-* join keyspace.pre-alloc', neverChanges('bootstrap', pdManual)],
  ['name client-urls peer-urls advertise-client-urls advertise-peer-urls', passedAsFlag('identity')],
  ['data-dir', passedAsFlag('files')],
  ['enable-local-tso', neverChanges('peers', 'PD: Config.EnableLocalTSO')],
  ['security.cacert-path security.cert-path security.key-path', clusterTls()],
  ['security.cert-allowed-cn', restart(clusterTlsManual, 'common-names')],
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

export const tidbRows = (): ChangeRows => [
  [
    'new_collations_enabled_on_first_bootstrap security.secure-bootstrap',
    neverChanges('bootstrap', tidbManual),
  ],
  ['initialize-sql-file', neverChanges('bootstrap', tidbManual, 'taken-out')],
  // The keyspace is the prefix of every key, so another name selects other data.
  ['keyspace-name', neverChanges('format', 'TiDB: Config.KeyspaceName')],
  // The server that runs a schema change waits for the other servers according to its own lease, so all leases must
  // be equal.
  ['lease', neverChanges('peers', tidbManual)],
  ['store path advertise-address port status.status-port', passedAsFlag('identity')],
  ['security.cluster-ssl-*', clusterTls()],
  ['security.cluster-verify-cn', restart(clusterTlsManual, 'common-names')],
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

export const tiproxyRows = (): ChangeRows => [
  [
    'proxy.addr proxy.advertise-addr proxy.pd-addrs api.addr',
    neverChanges('identity', 'TiUP: TiProxyInstance.checkConfig', 'taken-out'),
  ],
  ['security.cluster-tls.ca security.cluster-tls.cert security.cluster-tls.key', clusterTls()],
  ['security.*.ca security.*.cert security.*.key', restart(tiproxyManual, 'certificates')],
  [
    `* proxy.* proxy.*-keepalive.* api.* log.* log.log-file.* balance.* balance.*.* ha.* security.* security.*-tls.*
    advance.*`,
    restart(tiproxyManual),
  ],
];

const ticdcManual = 'docs: ticdc-server-config';

export const ticdcRows = (): ChangeRows => [
  // The changefeeds are stored under `cluster-id`.
  ['cluster-id', neverChanges('peers', ticdcManual)],
  ['newarch', procedure('ticdc-architecture', 'docs: ticdc-architecture')],
  ['addr advertise-addr', passedAsFlag('identity')],
  ['security.ca-path security.cert-path security.key-path', clusterTls()],
  ['security.cert-allowed-cn', restart(clusterTlsManual, 'common-names')],
  // A restart is enough even for TiCDC's directories, because they hold only data that it can fetch from TiKV again.
  [
    '* log.* log.file.* sorter.* security.* kv-client.* encryption.* encryption.kms.*.* debug.*.*',
    restart(ticdcManual),
  ],
];
