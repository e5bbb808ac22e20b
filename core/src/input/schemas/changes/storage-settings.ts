/** Lists how the settings of TiKV, TiFlash and TiFlash's proxy can be changed. A section that no row names has no class. */

import { clusterTls, deployed, doubtful, never, procedure, type Rows, restart } from './change-class';

const critical = 'TiKV: TikvConfig::check_critical_cfg_with';

export const tikvRows = (): Rows => [
  ['storage.engine', never('format', 'TiKV: storage::Config::validate_engine_type')],
  ['storage.enable-ttl', never('format', critical)],
  ['storage.api-version', procedure('api-version', 'TiKV: check_api_version; docs: tikv-configuration-file')],
  // A stored key above the limit could no longer be changed or deleted.
  ['storage.max-key-size', never('format', 'TiKV: check_key_size', 'raised')],
  ['storage.data-dir', deployed('files')],
  ['raftstore.raftdb-path rocksdb.wal-dir raftdb.wal-dir raft-engine.dir', never('files', critical)],
  // Raft Engine searches only the configured directory for its logs.
  ['raft-engine.spill-dir', never('files', 'Raft Engine: DualPipesBuilder::scan', 'first-set')],
  ['*.titan.dirname', never('files', 'TiKV: TikvConfig::titan_data_exists')],
  ['*.titan.enabled', never('blobs', 'TiKV: optional_default_cfg_adjust_with, validate', 'switched-on')],
  [
    'rocksdb.*.num-levels raftdb.*.num-levels',
    never('files', 'RocksDB: CheckConsistencyForNumLevels', 'raised'),
  ],
  // The styles arrange the files differently, and FIFO deletes the oldest files.
  ['rocksdb.*.compaction-style raftdb.*.compaction-style', never('files', 'RocksDB wiki: Compaction')],
  ['raft-engine.enable', restart('TiKV: RaftDataStateMachine moves the logs at the start')],
  [
    'server.addr server.advertise-addr server.status-addr server.advertise-status-addr pd.endpoints',
    deployed('identity'),
  ],
  ['security.ca-path security.cert-path security.key-path', clusterTls()],
  ['security.cert-allowed-*', restart('docs: enable-tls-between-components', 'common-names')],
  // New credentials still give access to the same master key.
  [
    `security.encryption.*.aws.* security.encryption.*.gcp.* security.encryption.*.azure.client-*`,
    restart('docs: encryption-at-rest'),
  ],
  [
    `security.encryption.data-encryption-method security.encryption.master-key security.encryption.master-key.**
    security.encryption.previous-master-key security.encryption.previous-master-key.**`,
    procedure('encryption', 'TiKV: DataKeyManager::load_dicts, load_previous_dicts'),
  ],
  // Each SST file names its own compression, checksum and format, so old files stay readable.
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
const disaggregated = 'docs: tiflash-disaggregated-and-s3';

export const tiflashRows = (): Rows => [
  ['storage.api_version', never('format', tiflashManual)],
  ['storage.format_version', never('files', 'docs: tiflash-upgrade-guide', 'raised')],
  ['storage.main.dir storage.latest.dir', never('files', tiflashManual, 'appended')],
  [
    'path path_realtime_mode storage.raft.dir raft.kvstore_path raft.storage_engine flash.proxy.data-dir',
    never('files', tiflashManual),
  ],
  ['flash.disaggregated_mode', never('files', disaggregated)],
  ['storage.s3.endpoint storage.s3.bucket storage.s3.root', procedure('tiflash-bucket', disaggregated)],
  [
    'flash.service_addr flash.proxy.addr flash.proxy.advertise-addr flash.proxy.engine-addr raft.pd_addr',
    never('identity', tiflashManual),
  ],
  // That file names the proxy's directories and its keys for encryption.
  ['flash.proxy.config', doubtful(tiflashManual)],
  // With this setting, a Compute Node does not register in PD, where TiDB looks for it.
  ['flash.use_autoscaler', doubtful('TiFlash: TiFlashProxyConfig')],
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
 * Returns the rows of TiFlash's proxy. The proxy is a TiKV, and stores its Raft logs and encryption keys in the same
 * way.
 */
export const proxyRows = (): Rows => [
  ['engine-store.enable-unips', never('files', disaggregated)],
  ['server.addr server.advertise-addr server.engine-addr', never('identity', tiflashManual)],
  ['storage.data-dir', never('files', critical)],
  ['storage.api-version', never('format', tiflashManual)],
  ['engine-store.*', restart(tiflashManual)],
  ...tikvRows(),
];
