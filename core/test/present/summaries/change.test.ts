import { strict as assert } from 'node:assert';
import { change } from '#core/index';
import { changeSummary, listedRisks, refusalActions } from '#core/present/summaries/change';
import { zoned } from '../../cluster-of';

const plan = {
  path: 'topology.plan.yaml',
  text: 'workload: { data: 5 GB }\nhardware: { tikv: { disk: 1 TB } }',
};
const setting = (line: string) =>
  zoned(3, 2).replace('server_configs:', `server_configs:\n  tikv: { ${line} }`);
const at = (version: string) => `# regionwise: version=${version}\n${zoned(3, 2)}`;

describe('a change without steps', () => {
  const manifest = (tikv: string) => [
    {
      path: 'cluster.yaml',
      text: `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: basic }
spec:
  version: v8.5.0
  pd: { replicas: 3, requests: { storage: 10Gi }, config: {} }
  tidb: { replicas: 2, config: {} }
  tikv: { replicas: 3, requests: { storage: 100Gi }, config: ${tikv} }
`,
    },
  ];
  for (const [name, key, headline] of [
    ['states its risk', 'gc.batch-keys', 'TiDB Operator drops gc.batch-keys'],
    ['counts a risk that is too long for a headline', `gc.${'x'.repeat(70)}`, 'The change has a risk'],
  ] as const)
    it(name, () => {
      const answer = change(manifest('{}'), manifest(`{ ${key}: 256 }`));
      assert.ok(answer.ok);
      const { outcome, steps } = answer.result;
      assert.deepEqual([steps, outcome.status, outcome.headline], [[], 'warning', headline]);
      assert.match(outcome.reason ?? '', /^The change needs no steps/);
    });
});

describe('the overview of a change', () => {
  const rows: readonly (readonly [
    name: string,
    today: string,
    wanted: string,
    headline: RegExp,
    lines: string[],
  ])[] = [
    [
      'a machine is replaced',
      zoned(3, 2),
      zoned(3, 2).replace('10.0.1.2', '10.0.1.9'),
      /^The change takes 4 steps, about \d+ min, with no downtime\. All Regions keep serving/,
      ['+ tikv 10.0.1.9:20160', '- tikv 10.0.1.2:20160'],
    ],
    [
      'a setting changes',
      setting('storage.block-cache.capacity: 30GB'),
      setting('storage.block-cache.capacity: 24GB'),
      /^The change takes \d steps?, about \d+ min/,
      ['~ tikv storage.block-cache.capacity  30GB → 24GB'],
    ],
    [
      'a secret changes',
      setting('security.encryption.master-key.key-id: old-secret'),
      setting('security.encryption.master-key.key-id: new-secret'),
      /./,
      ['~ tikv security.encryption.master-key.key-id'],
    ],
    [
      'an upgrade',
      at('v7.5.0'),
      at('v8.5.0'),
      /Step 1 has no rollback\. TiDB has no downgrade/,
      ['~ version  v7.5.0 → v8.5.0'],
    ],
    [
      'a store gets another disk @all',
      zoned(3, 2),
      zoned(3, 2).replace('host: 10.0.1.2', 'host: 10.0.1.2\n    data_dir: /new'),
      /./,
      [
        '~ tikv 10.0.1.2:20160 data_dir  (not set) → /new',
        '~ tikv 10.0.1.2:20160  (removed, and then added again)',
      ],
    ],
  ];
  for (const [name, today, wanted, headline, lines] of rows) {
    it(name, () => {
      const answer = change(
        [{ path: 'topology.yaml', text: today }, plan],
        [{ path: 'topology.yaml', text: wanted }, plan],
      );
      assert.ok(answer.ok, answer.ok ? '' : answer.problem);
      const { outcome } = answer.result;
      const { diff = [] } = changeSummary(answer.result, 'en');
      assert.match(`${outcome.headline}. ${outcome.reason}`, headline);
      assert.deepEqual(
        diff.map(({ text }) => text),
        lines,
      );
    });
  }
});

describe('the risks and the refusals of a change', () => {
  function planned(today: string, wanted: string) {
    const answer = change(
      [{ path: 'topology.yaml', text: today }, plan],
      [{ path: 'topology.yaml', text: wanted }, plan],
    );
    assert.ok(answer.ok);
    return answer.result;
  }

  it('states an only risk below the headline, and does not list it again', () => {
    const result = planned(zoned(3, 2), setting('raftstore.pd-store-heartbeat-tick-interval: 60s'));
    assert.equal(result.outcome.reason, `The change has a risk. ${result.risks.join()}`);
    assert.deepEqual(listedRisks(result), []);
  });

  it('has something to do for a refusal', () => {
    const result = planned(at('v8.5.0'), at('v7.5.0'));
    assert.deepEqual(
      refusalActions(result).map(({ part, text }) => [part, text]),
      [['todo', result.refused[0]?.instead]],
    );
  });
});
