import { strict as assert } from 'node:assert';
import { shownCount } from '#core/answers/size/order';
import { survive } from '#core/index';
import { size } from '../../lazy-size/library';
import { type Layout, layoutFiles } from './layouts';

function tikvNeed(layout: Layout) {
  const answer = size(layoutFiles(layout));
  assert.ok(answer.ok);
  const need = answer.result.needs.find(({ component }) => component === 'tikv');
  assert.ok(need);
  return need;
}

describe('the count of TiKV on a screen', () => {
  // One store for each replica holds the data, but PD could then rebuild none of them.
  const rows: readonly (readonly [Layout, number, number])[] = [
    [{ stores: '2+2+2', fill: 0.3 }, 3, 6],
    [{ stores: '2+1+1', fill: 0.3 }, 3, 4],
    [{ stores: '6', fill: 0.35, level: 'none' }, 3, 6],
    [{ stores: '7', fill: 0.3, level: 'none', replicas: 5 }, 5, 7],
  ];
  for (const [layout, least, shown] of rows)
    it(`is ${shown}, and not ${least}, for ${JSON.stringify(layout)}`, () => {
      const need = tikvNeed(layout);
      assert.deepEqual([need.count.mid, shownCount(need)], [least, shown]);
      assert.deepEqual(need.sentence.match(/\d+/g), [`${shown}`]);
    });
});

describe('the fill after a repair', () => {
  // Nine stores hold 8.64 TB. That is 54 % of the eight that are left, or 72 % of the two in the lost store's zone.
  const rows: readonly (readonly [Partial<Layout>, string, true | undefined])[] = [
    [{}, '0.54', true],
    [{ isIsolated: true }, '0.72', undefined],
    [{ objectives: 'repair: in-place' }, '0.72', undefined],
  ];
  for (const [more, use, isMean] of rows)
    it(`is ${isMean ? 'called a mean' : 'that of the fullest disk'} with ${JSON.stringify(more)}`, () => {
      const { basis } = tikvNeed({ stores: '2+2+2', fill: 0.72, ...more });
      assert.deepEqual([basis?.use.toFixed(2), basis?.isMean], [use, isMean]);
      assert.match(basis?.headings.at(-1) ?? '', isMean ? /^Mean after/ : /^After/);
    });
});

describe('the headline of survive', () => {
  const rows: readonly (readonly [Partial<Layout>, RegExp, RegExp?])[] = [
    [{}, /one zone,.* no room .* host$/, / zone,.* no room\b/],
    [{ level: 'rack' }, /one rack,.* no room .* host$/],
    [{ objectives: 'survive: host' }, /one zone,.* no room\b/],
    [{ fill: 0.5, objectives: 'repair: in-place, survive: host' }, /one zone,.* host fills\b/],
    [{ fill: 0.3, objectives: 'survive: host' }, /one zone$/],
    [{ level: 'none' }, /one machine,.* disks .*no room\b/],
    // Some Regions have two of their three replicas in each zone.
    [{ stores: '3+3', objectives: 'survive: host' }, /one host,.* disks .*no room\b/],
    [{ stores: '3+3', fill: 0.3, objectives: 'survive: host' }, /one host$/],
  ];
  for (const [more, headline, short] of rows)
    it(`names the largest survived level with ${JSON.stringify(more)}`, () => {
      const answer = survive(layoutFiles({ stores: '2+2+2', fill: 0.72, ...more }));
      assert.ok(answer.ok);
      assert.match(answer.result.outcome.headline, headline);
      if (short) assert.match(answer.result.outcome.short ?? '', short);
    });
});
