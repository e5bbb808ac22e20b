/**
 * Lists TiKV's checks at start-up, in TiKV's order. Source: tikv/tikv, `TikvConfig::validate` and the `validate` of
 * each section, in every release from v5.0.0 to v8.5.7. Unconditional bounds are in the catalogue instead.
 */
import { tr } from '../../../../base/messages/message';
import { type ConfigCheck, type ConfigCondition, must, never, refuses } from '../check';
import { numberOf, wordOf } from '../in-force';
import { constant, derived, setting } from '../terms';
import { atStart, bound, clash, isOff, isOn, isStated, since, titan } from './conditions';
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
  never(
    [isStated(alias), isStated(key)],
    refuses(tr('{alias} is another name of {key}, and both are set', { alias, key })),
  ),
);

const ttl = 'storage.enable-ttl';
const isSecondApi: ConfigCondition = {
  keys: ['storage.api-version'],
  holds: (values) => numberOf(values, 'storage.api-version') === 2,
};
const ioMode = 'storage.io-rate-limit.mode';
const limitsReads: ConfigCondition = {
  keys: [ioMode],
  holds: (values) => ['read-only', 'all-io'].includes(wordOf(values, ioMode) ?? ''),
};

const storageChecks: readonly ConfigCheck[] = [
  ...since(
    'v5.3.1',
    never([isSecondApi, isOff(ttl)], refuses(tr('storage.api-version 2 needs {ttl}: true', { ttl })), {
      key: ttl,
      value: true,
    }),
  ),
  never([limitsReads], refuses(tr('{ioMode} must be write-only', { ioMode })), {
    key: ioMode,
    value: 'write-only',
  }),
  must('storage.max-ts.max-drift', '>', 'storage.max-ts.cache-sync-interval'),
];

const notZero = (key: string) => bound(key, '>', constant(0, 'duration'));

const serviceChecks: readonly ConfigCheck[] = [
  notZero('resolved-ts.advance-ts-interval'),
  must(
    'resource-metering.report-receiver-interval',
    '<=',
    derived('500 × {a}', 'duration', [setting('resource-metering.precision')], (ms) => 500 * ms),
  ),
  ...['renew-interval', 'available-interval', 'alloc-ahead-buffer'].map((name) =>
    notZero(`causal-ts.${name}`),
  ),
];

/** `LimitNOFILE` of TiUP's systemd unit. */
const filesOfTiUP = 1_000_000;
const [kvFiles, raftFiles] = ['rocksdb.max-open-files', 'raftdb.max-open-files'];

/** Checks the limit of open files. Source: components/server/src/common.rs, check_system_config. */
const openFilesCheck: ConfigCheck = {
  keys: [kvFiles, raftFiles, ...titan.keys],
  judge: (values) => {
    const factor = titan.holds(values) ? 2 : 1;
    const files = 1000 + factor * numberOf(values, kvFiles) + numberOf(values, raftFiles);
    if (values.config.deployer !== 'tiup' || !(files > filesOfTiUP)) return undefined;
    return {
      template: tr(
        'With max-open-files TiKV asks for {files} open files, and TiUP’s systemd unit allows {allowed}. TiKV exits unless it may raise that limit.',
      ),
      args: { files, allowed: filesOfTiUP },
      severity: 'warning',
    };
  },
};

/** The checks that run only at a real start: those of the key manager, and assertions in `build_cf_opt`, gRPC and Tokio. */
const startChecks: readonly ConfigCheck[] = [
  ...encryptionChecks,
  ...['defaultcf', 'writecf', 'lockcf', 'raftcf'].map((family) =>
    bound(`rocksdb.${family}.num-levels`, '<=', constant(7)),
  ),
  bound('server.grpc-concurrency', '>=', constant(1)),
  bound('server.status-thread-pool-size', '>=', constant(1)),
].map(atStart);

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
  ...since(['v6.5.8', 'v7.1.4', 'v7.5.1'], clash(titan, isOn(ttl), 'Titan', ttl)),
  openFilesCheck,
  ...startChecks,
];
