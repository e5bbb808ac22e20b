/**
 * Lists how the settings of TiKV, TiFlash and TiFlash's proxy can be changed in a running cluster. Each row has
 * space-separated key patterns and their change class. `*` matches one part of a key, and `**` several. The first
 * matching row wins, and a key without a row has no class. In each class, `source` cites the evidence:
 * - `restart(source, needs)`: a restart applies the change. `needs` names a prerequisite, if there is one.
 * - `procedure(name, source)`: the change takes several steps in a fixed order. `clusterTls()` is the procedure for
 *   TLS.
 * - `neverChanges(reason, source, except)`: the value cannot change. The reason `files`, for example, means that a
 *   node's files depend on it. `except` allows one kind of change, such as `raised`, with a restart.
 * - `passedAsFlag(reason)`: the value is set by a command-line flag. It cannot change, but the key may be removed.
 */

import { type ChangeRows, clusterTls, neverChanges, passedAsFlag, procedure, restart } from './change-class';

const criticalConfigCheck = 'TiKV: TikvConfig::check_critical_cfg_with';

export const tikvRows = (): ChangeRows => [
  ['storage.engine', neverChanges('format', 'TiKV: storage::Config::validate_engine_type')],
  ['storage.enable-ttl', neverChanges('format', criticalConfigCheck)],
  ['storage.api-version', procedure('api-version', 'TiKV: check_api_version; docs: tikv-configuration-file')],
  // The limit may only be raised. With a lower limit, stored keys that exceed it could not be changed or deleted.
  ['storage.max-key-size', neverChanges('format', 'TiKV: check_key_size', 'raised')],
  ['storage.data-dir', passedAsFlag('files')],
  [
    'raftstore.raftdb-path rocksdb.wal-dir raftdb.wal-dir raft-engine.dir',
    neverChanges('files', criticalConfigCheck),
  ],
  // Raft Engine searches only the configured directory for its logs, so a change would lose those in the old one.
  ['raft-engine.spill-dir', neverChanges('files', 'Raft Engine: DualPipesBuilder::scan', 'first-set')],
  ['*.titan.dirname', neverChanges('files', 'TiKV: TikvConfig::titan_data_exists')],
  [
    '*.titan.enabled',
    neverChanges('blobs', 'TiKV: optional_default_cfg_adjust_with, validate', 'switched-on'),
  ],
  [
    'rocksdb.*.num-levels raftdb.*.num-levels',
    neverChanges('files', 'RocksDB: CheckConsistencyForNumLevels', 'raised'),
  ],
  // The compaction styles arrange the files differently, and the style FIFO deletes the oldest files.
  ['rocksdb.*.compaction-style raftdb.*.compaction-style', neverChanges('files', 'RocksDB wiki: Compaction')],
  ['raft-engine.enable', restart('TiKV: RaftDataStateMachine moves the logs at the start')],
  [
    'server.addr server.advertise-addr server.status-addr server.advertise-status-addr pd.endpoints',
    passedAsFlag('identity'),
  ],
  ['security.ca-path security.cert-path security.key-path', clusterTls()],
  ['security.cert-allowed-*', restart('docs: enable-tls-between-components', 'common-names')],
  // These are cloud credentials. A restart is enough, because new ones still give access to the same master key.
  [
    `security.encryption.*.aws.* security.encryption.*.gcp.* security.encryption.*.azure.client-*`,
    restart('docs: encryption-at-rest'),
  ],
  [
    `security.encryption.data-encryption-method security.encryption.master-key security.encryption.master-key.**
    security.encryption.previous-master-key security.encryption.previous-master-key.**`,
    procedure('encryption', 'TiKV: DataKeyManager::load_dicts, load_previous_dicts'),
  ],
  // A restart is enough for the other engine settings. Each SST file names its own compression, checksum and format,
  // so old files stay readable.
  [
    `rocksdb.* rocksdb.*cf.* rocksdb.*cf.titan.* rocksdb.titan.* raftdb.* raftdb.defaultcf.* raftdb.defaultcf.titan.*
    raftdb.titan.* raft-engine.*`,
    restart('TiKV: DbConfig, RaftDbConfig; docs: dynamic-config'),
  ],
  [
    `* log.* log.file.* memory.* quota.* readpool.*.* server.* storage.* storage.flow-control.* storage.block-cache.*
    storage.io-rate-limit.* storage.max-ts.* pd.* metric.* raftstore.* coprocessor.* coprocessor-v2.* security.*
    security.encryption.* import.* backup.* backup.hadoop.* log-backup.* pessimistic-txn.* gc.* gc.auto-compaction.*
    split.* cdc.* resolved-ts.* resource-metering.* causal-ts.* resource-control.* in-memory-engine.* range-cache-engine.*`,
    restart('docs: tikv-configuration-file, dynamic-config'),
  ],
];

const tiflashManual = 'docs: tiflash-configuration';
const disaggregatedManual = 'docs: tiflash-disaggregated-and-s3';

export const tiflashRows = (): ChangeRows => [
  ['storage.api_version', neverChanges('format', tiflashManual)],
  ['storage.format_version', neverChanges('files', 'docs: tiflash-upgrade-guide', 'raised')],
  ['storage.main.dir storage.latest.dir', neverChanges('files', tiflashManual, 'appended')],
  [
    'path path_realtime_mode storage.raft.dir raft.kvstore_path raft.storage_engine flash.proxy.data-dir',
    neverChanges('files', tiflashManual),
  ],
  ['flash.disaggregated_mode', neverChanges('files', disaggregatedManual)],
  ['storage.s3.endpoint storage.s3.bucket storage.s3.root', procedure('tiflash-bucket', disaggregatedManual)],
  [
    'flash.service_addr flash.proxy.addr flash.proxy.advertise-addr flash.proxy.engine-addr raft.pd_addr',
    neverChanges('identity', tiflashManual),
  ],
  ['security.ca_path security.cert_path security.key_path', clusterTls()],
  ['security.cert_allowed_cn', restart('docs: enable-tls-between-components', 'common-names')],
  [
    `* application.* storage.* storage.main.* storage.latest.* storage.temp.* storage.io_rate_limit.* storage.s3.*
    storage.remote.cache.* flash.* flash.flash_cluster.* flash.proxy.* logger.* raft.* status.* security.* cluster.*
    profiles.default.*`,
    restart(tiflashManual),
  ],
];

/**
 * Returns the rows of TiFlash's proxy. The proxy is a modified TiKV that stores its Raft logs and encryption keys as
 * TiKV does, so TiKV's rows apply too.
 */
export const proxyRows = (): ChangeRows => [
  ['engine-store.enable-unips', neverChanges('files', disaggregatedManual)],
  ['server.addr server.advertise-addr server.engine-addr', neverChanges('identity', tiflashManual)],
  ['storage.data-dir', neverChanges('files', criticalConfigCheck)],
  ['storage.api-version', neverChanges('format', tiflashManual)],
  ['engine-store.*', restart(tiflashManual)],
  ...tikvRows(),
];
