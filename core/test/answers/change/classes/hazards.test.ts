import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { change } from '#core/index';
import { eachValueOnce } from '../../../../../tools/mocha/combinations';

const today = {
  tiup: readFileSync('server/test/acceptance/change/harmful-value-1/today/topology.yaml', 'utf8'),
  operator: readFileSync('server/test/acceptance/change/client-address-1/today/tidb-cluster.yaml', 'utf8'),
};

type Edit = readonly [platform: keyof typeof today, old: string, wanted: string, tier?: string];

const setting = (role: string, line: string, tier = ''): Edit => [
  'tiup',
  'server_configs:\n',
  `server_configs:\n  ${role}: { ${line} }\n`,
  tier,
];
const tidbField = (line: string, tier = ''): Edit => [
  'operator',
  '  tidb:\n',
  `  tidb:\n    ${line}\n`,
  tier,
];
const serviceField = (line: string, tier = ''): Edit => [
  'operator',
  '    service:\n',
  `    service:\n      ${line}\n`,
  tier,
];

const titleOf = ([, , wanted, tier = '']: Edit) => wanted.replace(/\s+/g, ' ').trim() + tier;

function planned([platform, old, wanted]: Edit) {
  const side = (text: string) => [{ path: 'a.yaml', text }];
  assert.ok(today[platform].includes(old));
  const answer = change(side(today[platform]), side(today[platform].replace(old, wanted)));
  assert.ok(answer.ok);
  return answer.result;
}

describe('a change that can do harm gets no ✓', () => {
  const edits: readonly Edit[] = [
    setting('tidb', 'security.tls-version: TLSv1.3'),
    setting('tidb', 'instance.max_connections: 50', ' @all'),
    setting('tidb', 'isolation-read.engines: [tiflash, tidb]', ' @all'),
    setting('tidb', 'status.status-host: 127.0.0.1', ' @all'),
    setting('tidb', 'token-limit: 1'),
    setting('tikv', 'raftstore.raft-entry-max-size: 1MiB'),
    setting('tikv', 'quota.foreground-write-bandwidth: 1KiB', ' @all'),
    serviceField('loadBalancerSourceRanges: [192.0.2.0/24]', ' @all'),
    serviceField('annotations: { service.beta.kubernetes.io/aws-load-balancer-internal: "true" }'),
    ['operator', '  tikv:\n', '  tikv:\n    podSecurityContext: { runAsUser: 1000 }\n'],
  ];
  for (const edit of edits) it(titleOf(edit), () => assert.notEqual(planned(edit).outcome.status, 'ok'));
});

describe('ordinary tuning keeps its ✓', () => {
  const edits: readonly Edit[] = [
    setting('tidb', 'log.level: warn', ' @all'),
    setting('tidb', 'token-limit: 3000'),
    setting('tidb', 'max-index-length: 12288', ' @all'),
    setting('tidb', 'instance.tidb_slow_log_threshold: 500', ' @all'),
    setting('tikv', 'raftstore.raft-entry-max-size: 16MiB'),
    setting('tikv', 'server.grpc-concurrency: 8', ' @all'),
    setting('tikv', 'gc.batch-keys: 1024', ' @all'),
    serviceField('labels: { team: db }'),
    tidbField('annotations: { owner: db }', ' @all'),
    ['operator', 'pingcap/tikv', 'registry.example.com:5000/mirror/tikv'],
  ];
  for (const edit of edits) it(titleOf(edit), () => assert.equal(planned(edit).outcome.status, 'ok'));
});

describe('a setting that became a system variable', () => {
  const rows = [
    ['mem-quota-query: 1024', 'tidb_mem_quota_query = 1024'],
    ['prepared-plan-cache.enabled: false', 'tidb_enable_prepared_plan_cache = false'],
    ['prepared-plan-cache.capacity: 500', 'tidb_prepared_plan_cache_size = 500'],
    ['security.require-secure-transport: true', 'require_secure_transport = true'],
    ['performance.memory-usage-alarm-ratio: 0.6', 'tidb_memory_usage_alarm_ratio = 0.6'],
  ] as const;
  for (const [[line, statement], restarting] of eachValueOnce(rows, ['', ', log.file.max-days: 7']))
    it(`${line}${restarting}`, () =>
      assert.ok(
        JSON.stringify(planned(setting('tidb', line + restarting)).steps).includes(`SET GLOBAL ${statement}`),
      ));
});

describe('the oldest release to upgrade from', () => {
  const rows = [
    ['v5.4.3', 'v8.5.1', true],
    ['v6.1.7', 'v8.5.1', false],
    ['v5.4.3', 'v7.5.1', false, ' @all'],
  ] as const;
  for (const [from, to, isTooOld, tier = ''] of rows)
    it(`${from} to ${to}${tier}`, () => {
      const side = (version: string) => [{ path: 'a.yaml', text: today.operator.replace('v8.5.3', version) }];
      assert.equal(JSON.stringify(change(side(from), side(to))).includes('only from v6.1.0'), isTooOld);
    });
});
