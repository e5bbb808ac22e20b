import { strict as assert } from 'node:assert';
import { lacksCapacity } from '#core/answers/conditions/shortage';
import { sizeSummary } from '#core/present/summaries/size';
import { size } from '../../lazy-size/command';
import { sizeScreen } from '../../present/summaries/size-screen';

function sized(tikv: number, tidb: number, plan: string) {
  const hosts = (count: number, net: number) =>
    Array.from({ length: count }, (_, at) => `{ host: 10.0.${net}.${at + 1} }`);
  const text = `pd_servers: [${hosts(3, 1)}]\ntidb_servers: [${hosts(tidb, 2)}]\ntikv_servers: [${hosts(tikv, 3)}]\ngrafana_servers: [${hosts(1, 4)}]\n`;
  const answer = size(
    [
      { path: 'a.yaml', text },
      { path: 'a.plan.yaml', text: plan },
    ],
    { language: 'en' },
  );
  assert.ok(answer.ok);
  return answer.result;
}

const hardware = 'hardware: { default: { cpu: 16, memory: 64 GiB, disk: 2 TB } }\n';
const unsure = `workload: { data: { low: 3 TB, mid: 4 TB, high: 8 TB }, qps: 40k }\n${hardware}`;

describe('how likely the nodes last', () => {
  it('the safe counts are the smallest that together are enough in 80 % of the futures', () => {
    const [tikv, tidb] = sized(3, 2, unsure).needs;
    assert.ok(tikv && tidb && tikv.safeCount > tikv.count.mid && tidb.safeCount > tidb.count.mid);
    const holds = (stores: number, servers: number) => (sized(stores, servers, unsure).lasts ?? 0) >= 0.8;
    assert.deepEqual(
      [holds(tikv.safeCount, tidb.safeCount), holds(tikv.safeCount - 1, tidb.safeCount)],
      [true, false],
    );
    assert.equal(holds(tikv.safeCount, tidb.safeCount - 1), false);
  });

  it('orders nothing and fails no condition of capacity below 50 %', () => {
    const [tikv = 0, tidb = 0] = sized(3, 2, unsure).needs.map(({ count }) => count.mid);
    const { lasts, outcome, additions } = sized(tikv, tidb, unsure);
    assert.ok(lasts !== null && lasts < 0.5);
    assert.deepEqual([additions, lacksCapacity(outcome)], [[], false]);
  });

  for (const [why, plan] of [
    ['the load', hardware],
    ['the disks', 'workload: { data: 1 TB, qps: 1k }\n'],
  ] as const)
    it(`is unknown without ${why}`, () => assert.equal(sized(3, 2, plan).lasts, null));

  it('the Raft logs of a nearly empty cluster do not grow with its data', () => {
    const { outcome } = sized(12, 2, `workload: { data: 20 GB, growth: 10 GB/day }\n${hardware}`);
    assert.equal(outcome.conditions.find(({ what }) => what === 'repair')?.status, 'ok');
  });

  it('the table shows only the needed count', () => {
    const result = sized(3, 2, unsure);
    const cell = sizeSummary(result, { language: 'en' }).table?.rows[0]?.[2];
    assert.deepEqual(cell, { text: String(result.needs[0]?.count.mid), status: 'failed' });
  });
});

describe('the bill of size', () => {
  it('prices the existing nodes, and also says what the needed nodes cost', () => {
    const result = sized(
      9,
      2,
      `workload: { data: 100 GB, qps: 1k }\nprices: { node: 100 USD/month, tikv: 1000 USD/month }\n${hardware}`,
    );
    assert.deepEqual(
      result.bill.map(({ what, costPerMonth }) => [what, costPerMonth.mid]),
      [
        ['tikv', 9000],
        ['tidb', 200],
        ['pd', 300],
        ['other', 100],
      ],
    );
    assert.equal(result.costPerMonth, 9600);
    const { why, table } = sizeScreen(result);
    assert.equal(table?.rows.at(-1)?.at(-1), '9,600');
    assert.doesNotMatch(why.map(({ text }) => text).join(), /USD/);
  });

  it('is empty if a machine has no price', () => {
    const { bill, costPerMonth } = sized(3, 2, `prices: { tikv: 1 USD/h }\n${hardware}`);
    assert.deepEqual([bill, costPerMonth], [[], null]);
  });
});
