import { strict as assert } from 'node:assert';
import { change } from '#core/index';

const servers = (section: string, subnet: number, count: number) =>
  `${section}_servers:\n${Array.from({ length: count }, (_, at) => `  - host: 10.0.${subnet}.${at + 1}\n`).join('')}`;
const nodes = servers('pd', 1, 3) + servers('tidb', 2, 3) + servers('tikv', 3, 4);
const hardware = 'hardware: { default: { cpu: 16, memory: 64 GiB, disk: 500 GB } }\n';
const loaded = `${hardware}workload: { qps: 20000, reads: 70 %, connections: 3000 }
observed: { storeUsed: 200 GB, tidbCpu: 30 %, tikvCpu: 20 %, ingest: 5 MB/s }\n`;

function statusOf(name: string, before: string, after: string, plan?: string) {
  const side = (text: string) => [
    { path: `${name}.yaml`, text },
    ...(plan ? [{ path: `${name}.plan.yaml`, text: plan }] : []),
  ];
  const answer = change(side(before), side(after), { language: 'en' });
  assert.ok(answer.ok);
  return {
    status: answer.result.outcome.status,
    says: JSON.stringify([answer.result.risks, answer.result.refused]),
  };
}

/** Returns the mark of a change that adds settings, each written as `COMPONENT KEY: VALUE`. */
function withSettings(lines: readonly string[], plan?: string) {
  const section = (head: string, component: string) => {
    const own = lines.flatMap((line) =>
      line.startsWith(`${component} `) ? line.slice(component.length + 1) : [],
    );
    return own.length === 0 ? '' : `  ${head}:\n${own.map((setting) => `    ${setting}\n`).join('')}`;
  };
  const version = '# regionwise: version=v8.5.2\n';
  const configs = ['tidb', 'tikv', 'pd'].map((component) => section(component, component)).join('');
  const limits = section('resource_control', 'systemd');
  const added = (limits && `global:\n${limits}`) + (configs && `server_configs:\n${configs}`);
  return statusOf('topology', version + nodes, version + added + nodes, plan);
}

describe('a setting that the sizing knows', () => {
  // The load takes 14.4 cores of TiDB, 3,000 connections, 200 of 500 GB, and 5 MB/s of writes before any amplification.
  const rows = [
    ['tidb performance.max-procs: 4', 'tidb performance.max-procs: 14'],
    ['tidb instance.max_connections: 900', 'tidb instance.max_connections: 5000'],
    ['tikv storage.reserve-space: 250GB', 'tikv storage.reserve-space: 60GB'],
    ['tikv rocksdb.rate-bytes-per-sec: 1MB', 'tikv rocksdb.rate-bytes-per-sec: 500MB'],
    [
      'tikv storage.io-rate-limit.max-bytes-per-sec: 1MB',
      'tikv storage.io-rate-limit.max-bytes-per-sec: 500MB',
    ],
    ['systemd io_write_bandwidth_max: /dev/sda 1M', 'systemd io_write_bandwidth_max: /dev/sda 500M'],
  ] as const;
  for (const [harmful] of rows)
    it(`gets no ✓ for ${harmful}`, () => assert.notEqual(withSettings([harmful], loaded).status, 'ok'));

  it('keeps its ✓ for all harmless values together', () => {
    const { status, says } = withSettings(
      rows.map(([, harmless]) => harmless),
      loaded,
    );
    assert.equal(status, 'ok', says);
  });
});

describe('a change without a known load', () => {
  for (const line of [
    'tidb performance.max-procs: 1',
    'tidb instance.max_connections: 5000',
    'tidb tikv-client.commit-timeout: 1ms',
    'tikv storage.reserve-space: 200GB',
    'tikv rocksdb.rate-bytes-per-sec: 1MB',
    'tikv server.grpc-memory-pool-quota: 1MB',
    'tikv readpool.unified.max-thread-count: 1',
    'tikv quota.foreground-cpu-time: 100',
    'tikv gc.max-write-bytes-per-sec: 1MB',
    'pd lease: 600',
    'pd schedule.max-store-down-time: 5s',
    'systemd io_read_bandwidth_max: /dev/sda 1M',
  ])
    it(`gets no ✓ for ${line}`, () => assert.notEqual(withSettings([line]).status, 'ok'));

  const harmless = [
    'tidb log.level: warn',
    'tidb log.file.max-days: 7',
    'tidb log.file.max-backups: 30',
    'tidb instance.tidb_slow_log_threshold: 5000',
    'tidb token-limit: 2000',
    'tidb performance.txn-total-size-limit: 1073741824',
    'tikv gc.max-write-bytes-per-sec: 128MB',
    'tidb performance.max-procs: 8',
    'tidb graceful-wait-before-shutdown: 15',
    'tidb tikv-client.grpc-connection-count: 8',
    'tidb tikv-client.copr-cache.capacity-mb: 2000',
    'tidb performance.stats-lease: 10s',
    'tikv log.file.max-backups: 20',
    'tikv storage.block-cache.capacity: 24GiB',
    'tikv storage.reserve-space: 10GB',
    'tikv server.grpc-concurrency: 8',
    'tikv readpool.unified.max-thread-count: 10',
    'tikv raftstore.apply-pool-size: 4',
    'tikv raftstore.store-pool-size: 3',
    'tikv raftstore.store-io-pool-size: 2',
    'tikv storage.scheduler-worker-pool-size: 6',
    'tikv rocksdb.max-background-jobs: 12',
    'tikv rocksdb.defaultcf.write-buffer-size: 256MiB',
    'tikv server.snap-io-max-bytes-per-sec: 300MiB',
    'tikv backup.num-threads: 4',
    'pd schedule.leader-schedule-limit: 8',
    'pd schedule.region-schedule-limit: 4096',
    'pd schedule.replica-schedule-limit: 128',
    'pd schedule.max-store-down-time: 1h',
    'pd schedule.max-snapshot-count: 128',
    'pd schedule.max-pending-peer-count: 128',
    'pd schedule.hot-region-schedule-limit: 8',
  ];
  it('keeps its ✓ for usual settings, even if they all change together', () => {
    const { status, says } = withSettings(harmless, hardware);
    assert.equal(status, 'ok', says);
  });
});

describe('a change of a manifest', () => {
  const manifest = (role: string, fields: string) => `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: db }
spec:
  version: v8.5.2
  topologySpreadConstraints: [{ topologyKey: kubernetes.io/hostname }]
${['pd', 'tikv', 'tidb'].map((one) => `  ${one}: { replicas: 3, config: {}, requests: { storage: 100Gi }${one === role && fields ? `, ${fields}` : ''} }\n`).join('')}`;
  const toleration = '{ key: dedicated, operator: Exists }';
  for (const [role, before, after, says] of [
    ['tikv', `tolerations: [${toleration}]`, '', /tolerations decides/],
    [
      'tidb',
      `tolerations: [${toleration}]`,
      'tolerations: [{ key: other, operator: Exists }]',
      /tolerations decides/,
    ],
    [
      'tikv',
      `tolerations: [${toleration}]`,
      `tolerations: [${toleration}, { key: other, operator: Exists }]`,
      undefined,
    ],
    ['pd', '', 'schedulerName: other', /schedulerName decides/],
    ['tidb', '', 'nodeSelector: { pool: sql }', /nodeSelector decides/],
    ['tikv', 'nodeSelector: { pool: kv }', '', /nodeSelector decides/],
    ['tidb', '', 'priorityClassName: low', /priorityClassName decides/],
    ['tidb', '', 'env: [{ name: GOMAXPROCS, value: "1" }]', /GOMAXPROCS/],
    ['tidb', '', 'env: [{ name: GOMAXPROCS, value: "8" }]', undefined],
    ['tikv', 'evictLeaderTimeout: 20m', 'evictLeaderTimeout: 500m', /evictLeaderTimeout/],
    ['tikv', '', 'evictLeaderTimeout: 1s', /evictLeaderTimeout/],
    ['tikv', '', 'evictLeaderTimeout: 500m', undefined],
    ['tikv', 'evictLeaderTimeout: 1s', '', undefined],
    ['tidb', 'limits: { cpu: 8 }', 'limits: { cpu: 800 }', /limits\.cpu/],
    ['tidb', 'limits: { cpu: 8 }', 'limits: { cpu: 16 }', undefined],
    ['tikv', 'imagePullSecrets: [{ name: a }]', '', /imagePullSecrets .* Secret/],
    [
      'pd',
      'imagePullSecrets: [{ name: a }]',
      'imagePullSecrets: [{ name: b }]',
      /imagePullSecrets .* Secret/,
    ],
    ['tikv', 'imagePullSecrets: [{ name: a }]', 'imagePullSecrets: [{ name: b }, { name: a }]', undefined],
    ['tidb', 'envFrom: [{ secretRef: { name: s3 } }]', '', /envFrom .* Secret/],
    ['pd', '', 'limits: { memory: 16Ti }', /limits\.memory/],
    ['tidb', '', 'limits: { ephemeral-storage: 10Mi }', /ephemeral-storage/],
    ['tidb', 'limits: { ephemeral-storage: 10Gi }', 'limits: { ephemeral-storage: 20Gi }', undefined],
  ] as const)
    it(`${says ? 'names a risk' : 'keeps its ✓'} if ${role} goes from “${before}” to “${after}”`, () => {
      const found = statusOf('tidb-cluster', manifest(role, before), manifest(role, after));
      assert.match(found.says, says ?? /^\[\[\],\[\]\]$/);
    });
});
