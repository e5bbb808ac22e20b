import { strict as assert } from 'node:assert';
import { storeRepairPrice } from '#core/answers/judge/losses';
import { render } from '#core/base/messages/message';
import { simulate, survive } from '#core/index';
import { regionTable } from '#core/present';
import { size } from '../../lazy-size/library';
import { assertLaws } from '../agreement/examples';
import { descriptionOf } from './clusters';
import { type Layout, layoutFiles } from './layouts';

const none = /^$/;
const lone = (level: string, place: string) =>
  new RegExp(`two replicas.* ${level}\\..* offline .* replacement.* ${level} ${place}\\.$`);

describe('the price of a repair', () => {
  // The last store is lost. The share is that of the Regions which end with more replicas in one domain: all that had a
  // replica on the store if its domain has no other, and else what exceeds 75 % of its neighbour's disk.
  const rows: readonly (readonly [Layout, price: RegExp, share: number, tag?: string])[] = [
    [{ stores: '2+1+1', fill: 0.5 }, lone('zone', 'z[23]'), 1],
    [{ stores: '2+1+1' }, lone('zone', 'z[23]'), 1],
    [{ stores: '2+2+1', fill: 0.3, level: 'rack' }, lone('rack', 'r3'), 1, ' @all'],
    [
      { stores: '2+1+1+1+1', fill: 0.3, replicas: 5 },
      /two replicas(?!.*offline).* zone\..* replacement/,
      1,
      ' @all',
    ],
    [{ stores: '3+3+1', fill: 0.2, replicas: 5 }, /3 replicas.* zone\..* offline/, 1],
    [{ stores: '2+2+2', fill: 0.55 }, / fills .* two replicas.* zone/, (1.1 - 0.75) / 1.1],
    [{ stores: '2+2+2', fill: 0.3 }, none, 0],
    [{ stores: '2+1+1+1', fill: 0.3 }, none, 0, ' @all'],
    [{ stores: '2+1+1', fill: 0.3, isIsolated: true }, none, 0],
    [{ stores: '2+1+1', fill: 0.3, level: 'none' }, none, 0, ' @all'],
    // These Regions have two replicas in one zone from the start.
    [{ stores: '2+2', fill: 0.3 }, none, 0],
  ];
  for (const [layout, price, share, tag = ''] of rows)
    it(`is the same in each command for ${JSON.stringify(layout)}${tag}`, () => {
      const files = layoutFiles(layout);
      const counts = layout.stores.split('+');
      const fail = `10.0.${counts.length}.1${counts.at(-1)}`;
      const [survived, sized] = [survive(files), size(files)];
      const simulated = simulate(files, { fail, regions: true });
      assert.ok(survived.ok && sized.ok && simulated.ok);
      for (const { result } of [survived, sized, simulated]) assert.match(result.repairPrice ?? '', price);
      assert.match(render(storeRepairPrice(descriptionOf(files)) ?? '', 'en'), price);

      const { examples = [], crowdedExample, horizonMs } = simulated.result;
      assertLaws(simulated.result);
      assert.ok(Math.abs((crowdedExample?.share ?? 0) - share) < 0.03, `${crowdedExample?.share}`);
      const { rows: shown } = regionTable(simulated.result, horizonMs, 'en');
      assert.equal(shown.length, examples.length + (share > 0 ? 1 : 0));
      if (crowdedExample === undefined) return;
      const domains = crowdedExample.after.stores.map((address) => address.split('.')[2]);
      const most = Math.max(...domains.map((domain) => domains.filter((one) => one === domain).length));
      assert.match(shown.at(-1)?.fate ?? '', new RegExp(`\\b${most} replicas.* ${layout.level ?? 'zone'}$`));
      assert.ok(most > 1);
    });

  it('covers a whole zone only where that loss is asked about, and asks for no replacement then', () => {
    const six = { stores: '2+2+2', fill: 0.3 };
    for (const answer of [
      survive(layoutFiles(six), { require: 'zone' }),
      survive(layoutFiles({ ...six, objectives: 'survive: zone' })),
      simulate(layoutFiles(six), { fail: 'zone=z1' }),
    ]) {
      assert.ok(answer.ok);
      assert.match(answer.result.repairPrice ?? '', /^(?!.*replacement).*zone z1 .*two replicas.* offline /);
    }
  });

  it('is not named if the disks take no replica at all', () => {
    const answer = simulate(layoutFiles({ stores: '2+2+2', fill: 0.85 }), { fail: 'zone=z1' });
    assert.ok(answer.ok);
    assert.equal(answer.result.repairPrice, undefined);
  });
});
