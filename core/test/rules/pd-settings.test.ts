import { strict as assert } from 'node:assert';
import { check } from '#core/index';
import { exampleTopology } from '../examples/topology';

/** Settings divided by `; `, the code of the one error or `starts`, and the version where it is not v8.5.0. */
type Row = readonly [settings: string, expected: string, version?: string];

function findingsOf(text: string) {
  const answer = check([{ path: 'a.yaml', text }]);
  assert.ok(answer.ok);
  return answer.result.files.flatMap(({ findings }) => findings);
}

function verdictOf(text: string): string {
  const errors = findingsOf(text).filter(({ severity }) => severity === 'error');
  return errors.map(({ code }) => code).join() || 'starts';
}

const topology = (settings: string, version = 'v8.5.0') =>
  exampleTopology({ version, pdConfig: settings.split('; ') });

function table(title: string, rows: readonly Row[]): void {
  describe(title, () => {
    for (const [settings, expected, version] of rows) {
      it(`${settings}${version === undefined ? '' : ` in ${version}`}: ${expected}`, () => {
        assert.equal(verdictOf(topology(settings, version)), expected);
      });
    }
  });
}

const manifest = (config: string) => `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: a }
spec:
  version: v8.5.0
  pd:
    replicas: 3
    requests: { storage: 10Gi }
    config: ${config}
  tikv: { replicas: 3, requests: { storage: 100Gi } }
`;

describe('the settings of PD', () => {
  table('as it decodes them', [
    ['schedule.tolerant-size-ratio: 5', 'config/wrong-type'],
    ['schedule.tolerant-size-ratio: 5.0', 'starts'],
    ['schedule.tolerant-size-ratio: 5', 'starts', 'v26.3.0'],
    ['schedule.max-store-down-time: 0', 'starts'],
    ['schedule.max-store-down-time: 0.0', 'config/bad-unit'],
    ['schedule.max-store-down-time: ""', 'config/bad-unit'],
    ['quota-backend-bytes: 4Gi', 'starts'],
    ['quota-backend-bytes: 4294967296.0', 'starts'],
    ['quota-backend-bytes: .5GiB', 'config/bad-unit'],
    ['quota-backend-bytes: -1', 'config/bad-unit'],
    ['schedule.store-limit-version: 2', 'config/wrong-type'],
    ['schedule.store-limit-mode: 1', 'config/wrong-type', 'v7.1.0'],
    ['schedule.store-limit-mode: 1', 'starts'],
    ['enable-grpc-gateway: 1', 'starts'],
    ['metric.job: { name: pd }', 'config/wrong-type'],
    ['metric.job: { JOB }', 'starts'],
    ['security.redact-info-log: "true"', 'pd/refused-value'],
    ['cluster-version: 8.5.0', 'pd/refused-value'],
  ]);

  table('in sections, maps and lists', [
    ['log.file: pd.log', 'pd/unreadable-table'],
    ['replication-mode: dr-auto-sync', 'pd/unreadable-table'],
    ['keyspace: none', 'starts', 'v6.5.0'],
    ['labels: { zone: 1 }', 'pd/unreadable-table'],
    ['labels: { example.com/zone: z1 }', 'pd/unreadable-table'],
    ['labels.zone: z1', 'starts'],
    ['keyspace.pre-alloc: [1]', 'pd/unreadable-table'],
    ['label-property.reject-leader: { key: zone, value: z1 }', 'pd/unreadable-table'],
    ['label-property.reject-leader: [{ key: zone, value: z1 }]', 'starts'],
    ['schedule.schedulers: [{ type: evict-leader, args: [1] }]', 'pd/unreadable-table'],
    ['schedule.schedulers: [{ type: label-scheduler }]', 'pd/unreadable-table', 'v6.5.0'],
    ['schedule.schedulers: [{ type: label-scheduler }]', 'starts', 'v7.1.0'],
    ['schedule.store-limit.1.add-peer: 30.0', 'pd/unreadable-table'],
    ['schedule.store-limit: { 1: { add-peer: 30.0 } }', 'starts'],
    ['schedule.store-limit: {}', 'starts'],
  ]);

  table('whose word it checks', [
    ['schedule.leader-schedule-policy: Count', 'config/not-in-enum'],
    ['pd-server.key-type: ""', 'config/not-in-enum'],
    ['security.encryption.master-key.type: ""', 'starts'],
    ['security.encryption.data-encryption-method: sm4-ctr', 'config/not-in-enum'],
    ['security.redact-info-log: MARKER', 'starts'],
    ['security.redact-info-log: marker', 'config/not-in-enum', 'v8.1.0'],
    ['log.level: warning', 'config/not-in-enum'],
    ['log.level: Warn', 'starts'],
    ['log.format: console', 'config/not-in-enum'],
    ['auto-compaction-mode: daily', 'config/not-in-enum'],
    ['schedule.region-score-formula-version: v3', 'starts'],
  ]);

  table('with bounds', [
    ['schedule.slow-store-evicting-affected-store-ratio-threshold: 1.5', 'starts'],
    ['security.encryption.data-key-rotation-period: -1h', 'config/out-of-range'],
    ['security.encryption.data-key-rotation-period: 0s', 'starts'],
    ['schedule.low-space-ratio: 80', 'config/out-of-range'],
  ]);

  table('against defaults', [
    ['schedule.high-space-ratio: 0.8', 'config/contradiction'],
    ['schedule.low-space-ratio: 0.0; schedule.high-space-ratio: 0.9', 'config/contradiction'],
    ['schedule.low-space-ratio: 0.0', 'starts'],
    ['schedule.patrol-region-worker-count: 0', 'pd/refused-value'],
    ['schedule.patrol-region-worker-count: 0', 'starts', 'v8.1.0'],
    ['schedule.slow-store-evicting-affected-store-ratio-threshold: 0.0', 'pd/refused-value'],
    ['pd-server.dashboard-address: pd-1:2379', 'pd/refused-value'],
    ['pd-server.dashboard-address: none', 'starts'],
    ['join: http://10.0.1.1:2379', 'config/contradiction'],
  ]);

  table('with deprecated keys', [
    ['schedule.disable-make-up-replica: true; schedule.enable-make-up-replica: true', 'config/contradiction'],
    ['schedule.disable-make-up-replica: true; schedule.enable-make-up-replica: false', 'starts'],
    ['schedule.disable-make-up-replica: true', 'starts'],
    ['pd-server.trace-region-flow: true; pd-server.flow-round-by-digit: 3', 'config/contradiction'],
    ['pd-server.trace-region-flow: true', 'starts'],
    ['pd-server.trace-region-flow: true', 'config/removed', 'v8.5.1'],
    ['pd-server.trace-region-flow: true', 'config/removed', 'v6.5.12'],
    ['pd-server.trace-region-flow: true', 'config/removed', 'v7.5.6'],
    ['pd-server.trace-region-flow: true', 'starts', 'v8.1.2'],
    ['log-level: loud', 'pd/refused-value'],
    ['log-level: loud; log.level: info', 'starts'],
  ]);

  table('that pass --config-check and fail at the start', [
    ['tick-interval: 600ms', 'starts'],
    ['tick-interval: 601ms', 'config/contradiction'],
    ['tick-interval: 500us', 'pd/refused-value'],
    ['tick-interval: 0s; election-interval: 1s', 'config/contradiction'],
    ['election-interval: -1s', 'starts'],
    ['election-interval: 51s', 'pd/refused-value'],
    ['auto-compaction-retention: 1d', 'pd/refused-value'],
    ['auto-compaction-retention: "12"', 'starts'],
    ['security.cert-allowed-cn: [tidb, tikv]', 'pd/refused-value', 'v8.1.2'],
    ['security.cert-allowed-cn: [tidb, tikv]', 'starts'],
    ['quota-backend-bytes: 8', 'pd/refused-value'],
    ['max-request-bytes: 0', 'pd/refused-value'],
    ['lease: -1', 'pd/refused-value'],
    ['lease: 0', 'starts'],
    [
      'security.encryption: { data-encryption-method: aes128-ctr, master-key.type: file }',
      'config/contradiction',
    ],
    ['security.encryption.master-key.type: file', 'starts'],
  ]);

  it('says that an old release crashes later, where a newer one refuses to start', () => {
    const messageIn = (version: string) =>
      findingsOf(topology('pd-server.key-type: rawkv', version)).find(({ severity }) => severity === 'error');
    assert.match(messageIn('v6.1.7')?.message ?? '', /starts with “rawkv”, and crashes/);
    assert.match(messageIn('v6.5.0')?.message ?? '', /refuses to start with “rawkv”/);
  });

  it('needs a decimal point in the TOML of a manifest, but not in a map, which TiDB Operator converts', () => {
    assert.equal(verdictOf(manifest(String.raw`"[schedule]\ntolerant-size-ratio = 5"`)), 'config/wrong-type');
    assert.equal(verdictOf(manifest('{ schedule: { tolerant-size-ratio: 5 } }')), 'starts');
  });
});
