import { strict as assert } from 'node:assert';
import { zoned } from '../../cluster-of';
import { size } from '../../lazy-size/command';

/** TiKV has so many cores that queries order only TiDB, because a large order of stores takes long to judge. */
function sized(plan: string) {
  const files = [
    { path: 'topology.yaml', text: zoned(3, 2) },
    {
      path: 'topology.plan.yaml',
      text: `hardware: { default: { cpu: 16, memory: 64 GiB, disk: 2 TB }, tikv: { cpu: 256 } }\n${plan}\n`,
    },
  ];
  const answer = size(files, { language: 'en' });
  assert.ok(answer.ok);
  return answer.result;
}

describe('what to measure next', () => {
  const rows: readonly (readonly [string, string | undefined])[] = [
    ['workload: { data: 100 GB }', undefined],
    ['workload: { data: 20 TB }', 'observed.storeUsed'],
    ['workload: { data: 100 GB, qps: { low: 1e4, mid: 5e4, high: 25e4 } }', 'workload.qps'],
    [
      'workload: { growth: { low: 10 %/year, mid: 100 %/year, high: 300 %/year } }\nobserved: { storeUsed: 1 TB, regions: 20000 }',
      'workload.growth',
    ],
  ];
  for (const [plan, key] of rows)
    it(`${key ?? 'nothing'} for ${plan}`, () => assert.equal(sized(plan).measureNext[0]?.key, key));

  it('never settles the count of TiDB by a figure of the stores', () => {
    for (const qps of [40_000, 400_000]) {
      const { measureNext } = sized(`workload: { data: 6 TB, qps: ${qps}, costPerQuery: simple }`);
      const keys = measureNext.flatMap(({ component, key }) => (component === 'tidb' ? key : []));
      assert.ok(keys.length > 0);
      assert.deepEqual(
        keys.filter((key) => /storeUsed|cacheHitRate/.test(key)),
        [],
      );
    }
  });

  it('says in plain words what is estimated, and how far the count could rise @all', () => {
    const [first] = sized(
      'workload: { data: 100 GB, qps: 200000, statements: { pointGet: 100 % } }',
    ).measureNext;
    assert.equal(first?.key, 'observed.tidbCpu');
    assert.equal(
      first?.sentence,
      `TiDB’s CPU is estimated, so you may need up to ${first?.before.high} TiDB. Measure the CPU use at peak load.`,
    );
  });
});

describe('what to add, and when', () => {
  it('meets the need of every month, with orders at least three months apart', () => {
    const { additions, needs } = sized('workload: { data: 10 TB, growth: 200 %/year }');
    const orders = additions.filter(({ component }) => component === 'tikv');
    const gaps = orders.slice(1).map(({ month }, index) => month - (orders[index]?.month ?? 0));
    assert.ok(gaps.length >= 3 && Math.min(...gaps) === 3, gaps.join());
    for (const { month, count } of needs[0]?.byMonth ?? []) {
      assert.ok(orders.reduce((sum, order) => (order.month <= month ? sum + order.more : sum), 6) >= count);
    }
  });
});
