import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { costlyRuns } from '../../../../tools/mocha/runs';
import { zoned } from '../../cluster-of';
import { outcome } from './outcome';

const today = zoned(3, 2);

const sample = (path: string) => readFileSync(`samples/${path}.yaml`, 'utf8');
const v1 = sample('kubernetes/tidb-cluster');
const v2 = `${sample('operator-v2/cluster')}---\n${sample('operator-v2/stores')}`;

describe('the plan of a change on Kubernetes', () => {
  const paused = v1.replace('timezone: UTC', 'paused: true');
  const rows = [
    [v1, 'replicas: 6', 'replicas: 4', /^plan: .*"tikv":\{"replicas":4/],
    [v1, '1Ti', '2Ti', /^plan: .*"storage":"2Ti".*get -n shop pvc/],
    [v1, '1Ti', '500Gi', /^refused: .*volume shrinks/],
    [v1, 'fast-ssd', 'cheap', /^plan: (?!.*pvc).*other storage/],
    [v1, 'max-replicas = 3', 'max-replicas = 5', /^plan: .*config set max-replicas 5.*patch.*webhook/],
    [v1, 'timezone: UTC', 'tlsCluster: { enabled: true }', /^refused: .*TLS/],
    [v1, 'timezone: UTC', 'suspendAction: { suspendStatefulSet: true }', /^refused: .*stops all Pods/],
    [
      v1,
      'name: orders',
      'name: orders\n  annotations: { tikv.tidb.pingcap.com/delete-slots: "[1]" }',
      /^refused: .*delete-slots/,
    ],
    [paused, 'replicas: 6', 'replicas: 9', /^refused: .*paused/],
    [paused, 'paused: true', 'paused: false', /^plan: .*"paused":false/],
    [v2, 'replicas: 7', 'replicas: 9', /^plan: .*tikvgroup kv .*"replicas":9/],
    [v2, 'replicas: 7', 'replicas: 2', /^refused: 2 TiKV .* 3\b/],
    [v2, 'name: kv', 'name: next', /^plan: kubectl apply.*"replicas":0.*delete -n payments tikvgroup kv/],
  ] as const;
  for (const [text, from, to, expected] of rows)
    it(`${from} → ${to}: ${expected}`, () =>
      assert.match(outcome(text, text.replaceAll(from, to)), expected));
});

describe('the plan of a change of settings', () => {
  const text = sample('changes/today');
  for (const [setting, expected] of [
    ['tidb: { mem-quota-query: 1000000 }', /^plan: .*tidb_mem_quota_query/],
    ['tikv: { raftstore.capacity: 10GB }', /^refused: .*\d % .*disk space/],
    ['tikv: { raftstore.capacity: 900GB }', /^plan: .*reload/],
    ['tikv: { storage.engine: partitioned-raft-kv }', /^refused: .*is stored/],
    ['  replication.enable-placement-rules: false', /^refused: .*TiFlash/],
  ] as const) {
    it(setting, () =>
      assert.match(outcome(text, text.replace('pd_servers', `  ${setting}\npd_servers`)), expected),
    );
  }
});

describe('the plan of a change of policies', () => {
  const created = 'CREATE PLACEMENT POLICY p FOLLOWERS = 4;\nALTER TABLE d.old PLACEMENT POLICY = p;\n';
  const rows = [
    ['ALTER TABLE d.t PLACEMENT POLICY = p', /ALTER TABLE `d`.`t` PLACEMENT POLICY = `p`/],
    ['ALTER TABLE d.old PLACEMENT POLICY = DEFAULT', /`old` PLACEMENT POLICY = DEFAULT/],
    ['ALTER TABLE D.OLD PLACEMENT POLICY = P', /^plan: $/],
    ['ALTER TABLE d.t PARTITION p0 PLACEMENT POLICY = p', /`t` PARTITION `p0` PLACEMENT.*far off/],
    ['ALTER DATABASE d PLACEMENT POLICY = p', /DATABASE `d` PLACEMENT.*created later/],
    ['ALTER RANGE global PLACEMENT POLICY = "p"', /RANGE `global` PLACEMENT/],
    ['ALTER PLACEMENT POLICY p FOLLOWERS = 8', /^refused/],
  ] as const;
  for (const [sql, expected] of rows)
    it(sql, () => assert.match(outcome(today, today, [created, created + sql]), expected));

  it('names the tables that keep the dropped policy of their database', () => {
    const inUse = 'CREATE PLACEMENT POLICY p FOLLOWERS = 4;\nALTER DATABASE d PLACEMENT POLICY = p;\n';
    const dropped = `${inUse}ALTER DATABASE d PLACEMENT POLICY = DEFAULT;\nDROP PLACEMENT POLICY p;\n`;
    assert.match(outcome(today, today, [inUse, dropped]), /DROP PLACEMENT.*old policy/);
  });
});

describe('a change that leaves enough stores', () => {
  it('always has a plan: PD never gives up because of a store limit', function () {
    this.timeout(0);
    const count = fc.integer({ min: 5, max: 12 });
    const side = fc.record({
      stores: count,
      replicas: fc.constantFrom(3, 5),
      limit: fc.constantFrom(1, 4, 64),
    });
    const texts = [
      (stores: number, replicas: number) =>
        v1.replace('replicas: 6', `replicas: ${stores}`).replace('replicas = 3', `replicas = ${replicas}`),
      (stores: number) => v2.replace('replicas: 7', `replicas: ${stores}`),
      (stores: number, replicas: number, limit: number) =>
        zoned(3 + (stores % 2), Math.ceil(stores / 3), {
          'replication.max-replicas': replicas,
          'schedule.replica-schedule-limit': limit,
        }),
    ] as const;
    fc.assert(
      fc.property(fc.constantFrom<(typeof texts)[2]>(...texts), side, side, (text, a, b) => {
        assert.match(
          outcome(text(a.stores, a.replicas, a.limit), text(b.stores, b.replicas, b.limit)),
          /^plan:/,
        );
      }),
      {
        ...costlyRuns(25, 2),
        examples: [[texts[2], { stores: 8, replicas: 3, limit: 1 }, { stores: 6, replicas: 5, limit: 1 }]],
      },
    );
  });
});
