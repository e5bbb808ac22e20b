/**
 * Lists TiKV's checks at start-up, in TiKV's order. A single key's fixed bounds are in the catalogue of keys instead.
 * Source: tikv/tikv, `TikvConfig::validate` and the `validate` of each section, in every release from v5.0.0 to v8.5.7.
 */
import { tr } from '../../../../base/messages/message';
import { type ConfigCheck, type ConfigCondition, forbidCombination, must, refusesToStart } from '../check';
import { numberOf, settingTextOf } from '../in-force';
import { constantTerm, formulaTerm, settingTerm } from '../terms';
import {
  boundCheck,
  incompatibleSettings,
  isOff,
  isOn,
  isStated,
  isTitanEnabled,
  onlyAtRealStart,
  since,
} from './conditions';
import { engineChecks, layoutChecks } from './engines';
import { inMemoryChecks } from './in-memory';
import { memoryChecks } from './memory';
import { poolChecks } from './pools';
import { keepaliveCheck, raftstoreChecks } from './raftstore';
import { regionChecks } from './regions';
import { encryptionChecks, masterKeyChecks, tlsCheck } from './security';

/** Serde, TiKV's decoder, rejects a field that is set under both of its names. */
const aliasChecks = [
  ['server.snap-max-write-bytes-per-sec', 'server.snap-io-max-bytes-per-sec'],
  ['raftstore.enable-partitioned-raft-kv-compatible-learner', 'raftstore.enable-v2-compatible-learner'],
  ['backup.gcp_v2_enable', 'backup.gcp-v2-enable'],
  ['log-backup.gcp_v2_enable', 'log-backup.gcp-v2-enable'],
].map(([alias = '', key = '']) =>
  forbidCombination(
    [isStated(alias), isStated(key)],
    refusesToStart(tr('{alias} is another name of {key}, and both are set', { alias, key })),
  ),
);

const ttlKey = 'storage.enable-ttl';
const usesApiV2: ConfigCondition = {
  keys: ['storage.api-version'],
  holds: (values) => numberOf(values, 'storage.api-version') === 2,
};
const ioModeKey = 'storage.io-rate-limit.mode';
const limitsReads: ConfigCondition = {
  keys: [ioModeKey],
  holds: (values) => ['read-only', 'all-io'].includes(settingTextOf(values, ioModeKey) ?? ''),
};

const storageChecks: readonly ConfigCheck[] = [
  ...since(
    'v5.3.1',
    forbidCombination(
      [usesApiV2, isOff(ttlKey)],
      refusesToStart(tr('storage.api-version 2 needs {ttl}: true', { ttl: ttlKey })),
      {
        key: ttlKey,
        value: true,
      },
    ),
  ),
  forbidCombination([limitsReads], refusesToStart(tr('{ioMode} must be write-only', { ioMode: ioModeKey })), {
    key: ioModeKey,
    value: 'write-only',
  }),
  must('storage.max-ts.max-drift', '>', 'storage.max-ts.cache-sync-interval'),
];

const positiveDuration = (key: string) => boundCheck(key, '>', constantTerm(0, 'duration'));

const serviceChecks: readonly ConfigCheck[] = [
  positiveDuration('resolved-ts.advance-ts-interval'),
  must(
    'resource-metering.report-receiver-interval',
    '<=',
    formulaTerm('500 × {a}', 'duration', [settingTerm('resource-metering.precision')], (ms) => 500 * ms),
  ),
  ...['renew-interval', 'available-interval', 'alloc-ahead-buffer'].map((name) =>
    positiveDuration(`causal-ts.${name}`),
  ),
];

/** The limit of open files in TiUP's systemd unit (`LimitNOFILE`). */
const tiupOpenFilesLimit = 1_000_000;
const [kvFilesKey, raftFilesKey] = ['rocksdb.max-open-files', 'raftdb.max-open-files'];

/**
 * Checks that TiKV asks for no more open files than TiUP allows. Titan, RocksDB's plugin for large values, doubles
 * RocksDB's files. Source: components/server/src/common.rs, check_system_config.
 */
const openFilesCheck: ConfigCheck = {
  keys: [kvFilesKey, raftFilesKey, ...isTitanEnabled.keys],
  judge: (values) => {
    const titanFactor = isTitanEnabled.holds(values) ? 2 : 1;
    const requestedFiles = 1000 + titanFactor * numberOf(values, kvFilesKey) + numberOf(values, raftFilesKey);
    // The negated comparison also skips an unknown count (NaN).
    if (values.config.deployer !== 'tiup' || !(requestedFiles > tiupOpenFilesLimit)) return undefined;
    return {
      template: tr(
        'With max-open-files TiKV asks for {files} open files, and TiUP’s systemd unit allows {allowed}. TiKV exits unless it may raise that limit.',
      ),
      args: { files: requestedFiles, allowed: tiupOpenFilesLimit },
      severity: 'warning',
    };
  },
};

/**
 * The checks that run at a real start but not with `--config-check`: those of the encryption key manager, and
 * assertions in `build_cf_opt`, gRPC and Tokio.
 */
const startChecks: readonly ConfigCheck[] = [
  ...encryptionChecks,
  ...['defaultcf', 'writecf', 'lockcf', 'raftcf'].map((columnFamily) =>
    boundCheck(`rocksdb.${columnFamily}.num-levels`, '<=', constantTerm(7)),
  ),
  boundCheck('server.grpc-concurrency', '>=', constantTerm(1)),
  boundCheck('server.status-thread-pool-size', '>=', constantTerm(1)),
].map(onlyAtRealStart);

export const tikvChecks: readonly ConfigCheck[] = [
  ...aliasChecks,
  ...masterKeyChecks,
  ...layoutChecks,
  keepaliveCheck,
  ...memoryChecks,
  ...poolChecks,
  ...storageChecks,
  ...engineChecks,
  ...since('v8.5.7', must('server.raft-client-queue-size', '>=', 'server.grpc-raft-conn-num')),
  ...regionChecks,
  ...raftstoreChecks,
  tlsCheck,
  ...serviceChecks,
  ...inMemoryChecks,
  ...since(
    ['v6.5.8', 'v7.1.4', 'v7.5.1'],
    incompatibleSettings(isTitanEnabled, isOn(ttlKey), 'Titan', ttlKey),
  ),
  openFilesCheck,
  ...startChecks,
];
