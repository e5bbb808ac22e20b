import { strict as assert } from 'node:assert';
import { takeFirst } from '#core/engines/placement/choice';
import { checkRegion, type RegionCheck } from '#core/engines/placement/controller/check-region';
import { removalCost, storeLimitCost } from '#core/engines/placement/controller/store-limit';
import { regionLabels } from '#core/engines/placement/labeler/region-labels';
import type { Region } from '#core/engines/placement/model/region';
import { config, region, store, view } from './sketch';

const stores = [1, 2, 3, 4, 5].map((id) => store(`${id}`));

describe('the store limit', () => {
  const rows: readonly (readonly [number, number, number])[] = [
    [96, 1000, 200],
    [21, 1000, 200],
    [20, 200, 200],
    [2, 200, 200],
    [1, 0, 0],
  ];
  for (const [sizeMib, cost, ofDown] of rows) {
    it(`takes ${cost} tokens for ${sizeMib} MiB, ${ofDown} off a store that is down`, () => {
      assert.deepEqual([storeLimitCost(sizeMib), removalCost(sizeMib, true)], [cost, ofDown]);
    });
  }
});

describe('the patrol of a Region', () => {
  const told = (peers: string, more: Partial<RegionCheck> = {}, of: Partial<Region> = {}): string => {
    const { operators, waiting } = checkRegion({
      view: view(stores),
      region: region(peers, of),
      adjacent: { previous: undefined, next: undefined },
      choose: takeFirst,
      running: () => 0,
      memory: { merge: { recentlySplit: new Set(), runningMs: 1e9 } },
      ...more,
    });
    return operators[0]?.description ?? waiting ?? 'nothing';
  };
  const off = view(stores, { config: config({}, { enablePlacementRules: false }) });
  const denied = regionLabels([
    { id: 'a', index: 0, labels: { schedule: 'deny' }, ranges: [{ startKey: '', endKey: '' }] },
  ]);
  const next = region('1* 2 3', { id: 2, startKey: 'b0', approximateSizeMib: 5, approximateKeys: 5 });
  const small = { endKey: 'b0', approximateSizeMib: 5, approximateKeys: 5 };
  const mergeable = { adjacent: { previous: undefined, next } };
  const rows: readonly (readonly [string, string, string])[] = [
    ['leaves joint consensus first', told('1* 2 3i'), 'leave-joint-state'],
    ['adds what is missing', told('1* 2'), 'add-rule-peer'],
    ['without rules too', told('1* 2', { view: off }), 'make-up-replica'],
    ['promotes learners where rules are off', told('1* 2 3l', { view: off }), 'promote-learner'],
    [
      'waits while as many replicas are being repaired as may be',
      told('1* 2', { running: () => 64 }),
      'replica-limit',
    ],
    ['leaves a good Region', told('1* 2 3'), 'nothing'],
    ['merges last', told('1* 2 3', mergeable, small), 'merge-region'],
    [
      'merges nothing that is not to be scheduled',
      told('1* 2 3', { ...mergeable, view: view(stores, { labels: denied }) }, small),
      'nothing',
    ],
    [
      'merges nothing at the limit',
      told('1* 2 3', { ...mergeable, running: (kind) => (kind === 'merge' ? 8 : 0) }, small),
      'nothing',
    ],
  ];
  for (const [name, got, expected] of rows) it(name, () => assert.equal(got, expected));
});
