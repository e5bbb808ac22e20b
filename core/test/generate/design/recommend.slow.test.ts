import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { holdingShareOf } from '#core/answers/size/futures';
import { Preview, toEnd } from '#core/base/steps';
import { costingObjectives, designing } from '#core/generate/design/design';
import { describeCandidate } from '#core/generate/design/files';
import { designNewCluster } from '#core/generate/design/new-cluster';
import { nearestDesign, soundDesign } from '#core/generate/design/recommend/recommend';
import { readWish, type Wish } from '#core/generate/design/wish';
import { type DesignResult, shownDesigns } from '#core/model/results/design-result';
import { costlyRuns } from '../../../../tools/mocha/runs';
import { stated } from '../../stated';
import { catalogue, designed } from './wishes';

const search = (wish: Wish) => designNewCluster({ ...wish, isTrial: true }, [3]);

/** The cheapest and the recommended design, not simulated. */
function searched(text: string, tradesTidb = false) {
  const read = readWish({ path: 'shop.plan.yaml', text }, { language: 'en' });
  assert.ok(read.ok);
  const wish = { ...read.result, tradesTidb };
  const cheapest = toEnd(search(wish)).found;
  assert.ok(cheapest);
  const best =
    toEnd(soundDesign(wish, cheapest, search)).found ?? toEnd(nearestDesign(wish, cheapest, search));
  return { wish, cheapest, best };
}

const unsure = 'workload: { data: { low: 2 TB, mid: 3 TB, high: 6 TB }, qps: 30k, costPerQuery: heavy }\n';
const store = (name: string, hardware: string, usd: number) =>
  `  - { name: ${name}, ${hardware}, price: ${usd} USD/month, for: [tikv] }\n`;
const withoutStores = catalogue.replace(/.*name: store.*\n/, '');
const toy = store('toy', 'cpu: 4, memory: 16 GiB, disk: 1 TB', 50);

describe('the recommended design', () => {
  it('is enough in 80 % of the futures, unlike cheaper counts of TiKV and TiDB', () => {
    const { wish, cheapest, best } = searched(unsure + catalogue, true);
    assert.ok(
      holdingShareOf(cheapest.described, 12, 'assumed') < 0.8 &&
        holdingShareOf(best.described, 12, 'assumed') >= 0.8,
    );
    assert.ok(best.candidate);
    const { nodes } = best.candidate;
    // A store costs 1,000 USD, and a TiDB server 400.
    for (const [stores, servers] of [
      [0, -1],
      [-1, 2],
      [1, -3],
    ] as const) {
      const tikv = { ...nodes.tikv, count: nodes.tikv.count + stores };
      const tidb = { ...nodes.tidb, count: Math.max(1, nodes.tidb.count + servers) };
      const cheaper = describeCandidate(wish, { ...best.candidate, nodes: { ...nodes, tikv, tidb } });
      assert.ok(holdingShareOf(cheaper, 12, 'assumed') < 0.8, `${tikv.count} TiKV, ${tidb.count} TiDB`);
    }
  });

  it('never gets cheaper for higher requirements, and neither does the cheapest design', () => {
    const costs = (gigabytes: number, qps: number, level: string) => {
      const plan = `workload: { data: ${gigabytes} GB, qps: ${qps}k }\nobjectives: { survive: ${level} }\n`;
      const { cheapest, best } = searched(plan);
      return [cheapest.design.costPerMonth, best.design.costPerMonth] as const;
    };
    const upTo = (max: number) => fc.integer({ min: 0, max });
    const level = fc.constantFrom('host', 'zone');
    fc.assert(
      fc.property(upTo(12_000), upTo(120), upTo(600), upTo(6), level, (data, qps, moreData, moreQps, own) => {
        const less = costs(100 + data, 1 + qps, own);
        const more = costs(100 + data + moreData, 1 + qps + moreQps, own);
        assert.ok(more[0] >= less[0] - 0.01 && more[1] >= less[1] - 0.01, `${less} ${more}`);
      }),
      { ...costlyRuns(10), examples: [[2000, 20, 600, 6, 'host']] },
    );
  });

  const fromSysbench = `formulas:
  tidb_query_factor: { low: 1, mid: 1, high: 3.5 }
  tikv_query_factor: { low: 1, mid: 1, high: 1.8 }
`;

  // The heavy futures have more writes than the middle one, and those stay in the zone of a store that fails.
  for (const [workload, level, stores, servers] of [
    ['data: 100 GB, qps: 114k', 'zone', 12, 20],
    ['data: 3 TB, qps: 30k', 'host', 3, 5],
  ] as const)
    it(`buys no more than the futures ask for: ${workload}`, () => {
      const { best } = searched(
        `workload: { ${workload} }\nobjectives: { survive: ${level} }\n${fromSysbench}`,
      );
      const { tikv, tidb } = best.candidate?.nodes ?? {};
      assert.deepEqual([tikv?.count, tidb?.count], [stores, servers]);
      assert.ok(holdingShareOf(best.described, 12, 'assumed') >= 0.8);
    });

  it('gives TiDB the same servers for the same queries, whatever the data', () => {
    const servers = ['100 GB', '3 TB', '4 TB', '5 TB'].map((data) => {
      const { best } = searched(
        `workload: { data: ${data}, qps: 30k }\nobjectives: { survive: zone }\ncatalogue: aws\n`,
      );
      const { machine, count } = best.candidate?.nodes.tidb ?? {};
      return `${count} ${machine?.name}`;
    });
    assert.equal(new Set(servers).size, 1, servers.join());
  });

  it('exists for a host where monitoring fills the smallest machine for TiDB', () => {
    const small = '  - { name: slim, cpu: 16, memory: 4 GiB, price: 100 USD/month, for: [tidb] }\n';
    const { cheapest } = searched(`workload: { data: 100 TB, qps: 1k }\n${catalogue}${small}`);
    assert.equal(cheapest.candidate?.nodes.tidb.machine.name, 'front');
  });

  const usual = store('usual', 'cpu: 16, memory: 64 GiB, disk: 1 TB', 900);
  const half = store('half', 'cpu: 8, memory: 32 GiB, disk: 1 TB', 400);
  const vast = store('vast', 'cpu: 16, memory: 64 GiB, disk: 20 TB', 800);
  for (const [why, stores, machine] of [
    ['one for production', toy + half + usual, 'usual'],
    ['a store of at most 4 TB', vast + usual, 'usual'],
    ['one for tests where there is no better', toy + half, 'half'],
    [
      'one for tests where the better is sold out',
      toy + half + usual.replace(' }', ', available: 1 }'),
      'half',
    ],
  ] as const) {
    it(`takes ${why}`, () => {
      const { best } = searched(`workload: { data: 300 GB, qps: 1k }\n${withoutStores}${stores}`);
      assert.equal(best.candidate?.nodes.tikv.machine.name, machine);
    });
  }

  it('has no ✓ on weak machines, and names better ones', () => {
    const plan = `workload: { data: 300 GB, qps: 1k }\n${withoutStores}${toy}`;
    const { result } = designed(plan, { onlyCheapest: false, isBrief: true });
    const { outcome, instead } = result;
    assert.deepEqual([outcome.status, shownDesigns(result)[0]?.isForProduction], ['warning', false]);
    assert.match(stated(result, 'unfit'), /\b4 cores.*\b16 cores/);
    assert.match(instead.join(), /^With `catalogue: generic`/);
  });

  it('stays within the budget, has no ✓ below 80 %, and names the budget that would be enough @all', () => {
    const enough = searched(unsure + catalogue, true).best.design.costPerMonth;
    const traded = searched(`${unsure}objectives: { budget: ${enough} USD/month }\n${catalogue}`).best;
    assert.ok(holdingShareOf(traded.described, 12, 'assumed') >= 0.8);
    const plan = `${unsure}objectives: { budget: ${enough - 100} USD/month }\n${catalogue}`;
    const { result } = designed(plan, { onlyCheapest: false, isBrief: true });
    const [best, cheapest] = shownDesigns(result);
    assert.ok(best && cheapest && best.costPerMonth <= enough - 100 && best.holds > cheapest.holds);
    assert.match(result.outcome.headline, /\b[67]\d %/);
    assert.match(result.instead.join(), new RegExp(`budget.* ${Math.ceil(enough)} USD`));
  });

  it('comes before the safer design, which has at least as much room @all', () => {
    const plan = { path: 'shop.plan.yaml', text: `${unsure}objectives: { survive: zone }\n${catalogue}` };
    const previews: DesignResult[] = [];
    for (const step of designing(plan, { language: 'en', isBrief: true })) {
      if (step instanceof Preview) previews.push(step.result);
      if (previews.length === 2) break;
    }
    const [first, second] = previews;
    assert.deepEqual(first && shownDesigns(first).map(({ name }) => name), ['recommended', 'cheapest']);
    const [, recommended, safer] = second?.designs ?? [];
    assert.ok(recommended && safer?.replicas === 5 && safer.holds >= recommended.holds);
  });

  it('gives the cost of an objective as a percentage if the machines differ', () => {
    const text = `workload: { data: 8 TB, qps: 40k }\nobjectives: { survive: zone }\n${fromSysbench}`;
    const costs = toEnd(costingObjectives({ path: 'shop.plan.yaml', text }, { language: 'en' }));
    assert.match((costs.ok && costs.result[0]?.text) || '', /other machines, \+\d+ %$/);
  });

  it('does not exist beyond PD’s limit of timestamps, but does for fewer queries', () => {
    const { ok, summary, instead } = designed('workload: { data: 1 TB, qps: 3000k }\n').result;
    assert.equal(ok, false);
    assert.match(summary, /timestamps/);
    assert.match(instead.join(), /at most [\d,]+ QPS/);
  });
});
