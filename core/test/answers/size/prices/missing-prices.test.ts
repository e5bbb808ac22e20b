import assert from 'node:assert/strict';
import { addedMachinePrice } from '#core/answers/size/prices/added-price';
import { costIn } from '#core/answers/size/prices/bill';
import { openWorkspace } from '#core/workspace/workspace';
import { size } from '../../../lazy-size/library';
import { filesOf } from '../../../model/capacity/clusters';

const filesWith = (plan: string, each = 2) => filesOf({ tikv: [each, each, each], isIsolated: true }, plan);

function sized(plan: string) {
  const answer = size(filesWith(plan));
  return answer.ok ? answer.result : assert.fail(answer.problem);
}

describe('the price of an order, if some machines have none', () => {
  // Each zone has 900 GB. One store of 1 TB cannot take them, and two can. So each zone needs a third store.
  const tooFull = `workload: { sizeOnDisk: 2700 GB }
observed: { otherFiles: 0 }`;
  for (const [prices, monthly, once, lacking, tier = ''] of [
    ['tikv: 11000 EUR', null, 33_000, '`prices.pd` and `prices.tidb`'],
    ['tikv: 11000 EUR, tidb: 7000 EUR', null, 33_000, '`prices.pd`', ' @all'],
    ['tikv: 500 EUR/month, pd: 100 EUR/month', 1500, undefined, '`prices.tidb`', ' @all'],
    ['tikv: 500 EUR/month, node: 100 EUR/month', 1500, undefined, undefined, ' @all'],
    ['tidb: 7000 EUR, pd: 3000 EUR', null, undefined, '`prices.tikv`', ' @all'],
  ] as const)
    it(`is ${monthly} a month and ${once} once with ${prices}${tier}`, () => {
      const { remedies, priceSource, costPerMonth } = sized(`${tooFull}\nprices: { ${prices} }`);
      const order = remedies.find(({ kind }) => kind === 'nodes') ?? assert.fail('no order');
      assert.deepEqual([order.costPerMonth, order.costOnce], [monthly, once]);
      assert.deepEqual(
        order.purchases.map((line) => [line.count, line.costPerMonth]),
        [[3, monthly]],
      );
      assert.equal(/until you also set (.*)\.$/.exec(priceSource ?? '')?.[1], lacking);
      assert.equal(costPerMonth === null, lacking !== undefined);
    });

  it('is unknown if a machine without a price grows', () => {
    const machines = (memory: string, each: number) => {
      const files = filesWith('prices: { tikv: 500 EUR/month }', each);
      const { clusters, plans } = openWorkspace(
        files.map((file) => ({ ...file, text: file.text.replace('256 GiB', memory) })),
      );
      const cluster = clusters[0] ?? assert.fail('no cluster');
      return { cluster, plan: plans.get(cluster) };
    };
    assert.equal(addedMachinePrice(machines('32 GiB', 2), machines('32 GiB', 3)).monthly, 1500);
    assert.equal(addedMachinePrice(machines('32 GiB', 2), machines('64 GiB', 3)).monthly, null);
  });
});

describe('the traffic on a bill', () => {
  for (const [load, isKnown] of [
    ['workload: { data: 1 TB }', false],
    ['workload: { data: 1 TB, growth: 40 %/year }', false],
    ['workload: { data: 1 TB, qps: 1000 }', true],
    ['observed: { ingest: 5 MB/s }', true],
    ['formulas: { crossing_traffic: 1 MiB/s }', true],
  ] as const)
    it(`is ${isKnown ? 'priced' : 'called unknown'} with ${load}`, () => {
      const result = sized(`prices: { list: aws }\n${load}`);
      assert.equal(costIn(result, 'traffic') > 0, isKnown);
      assert.equal(/lacks the traffic between zones/.test(result.priceSource ?? ''), !isKnown);
    });
});
