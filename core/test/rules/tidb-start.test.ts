/** What TiDB refuses, by its sources. The suite `tidb` of `npm run conformance` has the replies of a real server. */
import { strict as assert } from 'node:assert';
import { check } from '#core/index';

function findingsOf(path: string, text: string, clusterVersion = 'v8.5.0'): string {
  const answer = check([{ path, text }], { clusterVersion });
  assert.ok(answer.ok);
  return answer.result.files
    .flatMap(({ findings }) => findings)
    .filter(({ code }) => /^(?:config|policies)\/|not-a-map/.test(code))
    .map(({ severity, code }) => `${severity} ${code.split('/')[1]}`)
    .join(', ');
}

describe('TiDB’s settings', () => {
  const rows: readonly [setting: string, expected: string, version?: string][] = [
    ['lease: "45"', ''],
    ['lease: 45', 'error bad-unit'],
    ['lease: "-1"', 'error bad-unit'],
    ['tikv-client.store-liveness-timeout: "5"', 'error bad-unit'],
    ['tikv-client.max-batch-wait-time: 2000000', ''],
    ['split-table: "true"', 'error wrong-type'],
    ['instance.tidb_enable_ddl: "true"', ''],
    ['instance.tidb_enable_ddl: "ON"', 'error wrong-type'],
    ['log.level: WARN', ''],
    ['log.level: warning', 'error not-in-enum'],
    ['log.format: JSON', 'error not-in-enum'],
    ['security.spilled-file-encryption-method: AES128-CTR', ''],
    ['isolation-read.engines: [tikv, TiDB]', 'error not-in-enum'],
    ['isolation-read.engines: []', 'error out-of-range'],
    ['index-limit: 0', 'error out-of-range'],
    ['log.file.max-size: 0', ''],
    ['instance.max_connections: -1', 'error out-of-range'],
    ['performance.stats-load-concurrency: 0', ''],
    ['performance.stats-load-concurrency: 0', 'error out-of-range', 'v7.5.0'],
    ['performance.txn-entry-size-limit: 120', 'warning out-of-range'],
    ['proxy-protocol.networks: "10.0.1.7, 10.1.0.0/16, fd00::/8"', ''],
    ['proxy-protocol.networks: "10.0.1.7,"', 'error out-of-range'],
    ['proxy-protocol.networks: 10.0.1.*', 'error out-of-range'],
    ['labels: { zone: 1 }', 'error wrong-type'],
    ['labels: zone=z1', 'warning not-a-map'],
    ['instance.tidb_server_memory_limit: 32GB', 'warning not-yet'],
    ['status.record-db-label: true', 'warning not-yet', 'v6.5.0'],
  ];
  for (const [setting, expected, version] of rows)
    it(`${setting} in ${version ?? 'v8.5.0'}: ${expected || 'nothing'}`, () => {
      const servers = ['pd', 'tidb', 'tikv']
        .map((role) => `${role}_servers: [{ host: 10.0.0.1 }]\n`)
        .join('');
      const text = `server_configs:\n  tidb:\n    ${setting}\n${servers}`;
      assert.equal(findingsOf('topology.yaml', text, version), expected);
    });
});

describe('placement statements', () => {
  const [create, refused] = ['CREATE PLACEMENT POLICY p FOLLOWERS=4', 'error bad-statement'];
  const attach = `${create}; ALTER TABLE t PLACEMENT POLICY=p`;
  const rows = [
    [`${create}, LEARNERS=1`, ''],
    [`${create},`, refused],
    [`${create}.0`, refused],
    [`${create} CONSTRAINTS=[+disk=ssd]`, 'error bad-value'],
    [`${create}; ALTER PLACEMENT POLICY p CONSTRAINTS={{ disks }}`, 'information bad-statement'],
    ['CREATE PLACEMENT POLICY `order` FOLLOWERS=4', ''],
    ['CREATE PLACEMENT POLICY order FOLLOWERS=4', refused],
    ['CREATE PLACEMENT POLICY IF EXISTS p FOLLOWERS=4', refused],
    ['CREATE PLACEMENT p FOLLOWERS=4', refused],
    ['CREATE PLACEMENT POLICY p VOTERS=5', 'warning unknown-option'],
    [`${create}; ALTER TABLE t SET PLACEMENT POLICY=p`, refused],
    [`${create}; ALTER TABLE t PLACEMENT POLICY=`, refused],
    [`${create}; ALTER TABLE t FOLLOWERS=4`, refused],
    [`${create}; CREATE TABLE t (followers INT CHECK (followers = 1)); ALTER TABLE t DROP placement`, ''],
    [`${create}; CREATE TABLE t AS SELECT * FROM u WHERE followers = 1`, ''],
    [`${attach}; DROP PLACEMENT POLICY p`, refused],
    [`${attach}; DROP TABLE t; DROP PLACEMENT POLICY p`, ''],
    [`${attach}; ALTER TABLE t PLACEMENT POLICY=DEFAULT; DROP PLACEMENT POLICY p`, ''],
    [`ALTER TABLE t PLACEMENT POLICY=p; ${create}`, 'error unknown-policy'],
  ] as const;
  for (const [sql, expected] of rows)
    it(`${sql}: ${expected || 'nothing'}`, () =>
      assert.equal(findingsOf('policies.sql', `${sql};\n`), expected));
});
