import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { type BlockedNeed, type RegionNeed, regionNeedOf } from '#core/answers/diagnosis/region-need';
import { takeFirst } from '#core/engines/placement/choice';
import { patrolRegion } from '#core/engines/placement/explain/explain-region';
import { fitRegion } from '#core/engines/placement/fit/fit-region';
import { isRegionSatisfied } from '#core/engines/placement/fit/region-fit';
import type { ClusterView } from '#core/engines/placement/model/cluster-view';
import type { Store } from '#core/engines/placement/model/store';
import { applyOperator } from '#core/engines/placement/operator/apply';
import { runs } from '../../../../tools/mocha/runs';
import * as random from '../../engines/placement/arbitrary';
import { region as regionOf, rule, store, view } from '../../engines/placement/builders';

const usual = { isHalted: false, hypotheticallyFailedIds: new Set<number>() };

const scenes = fc.record({ stores: random.stores, rules: random.rules, region: random.regions });

/** A drawn Region almost never satisfies its rules. */
const healthy = {
  stores: [1, 2, 3].map((id) => store(id)),
  rules: [rule('default')],
  region: regionOf('1* 2 3'),
};

/** What would pass by itself, or is no matter of places. */
function isOtherwise(want: RegionNeed): boolean {
  return want.what !== 'blocked' || want.isTemporary || want.stores.length === 0;
}

describe('the repair that a Region needs', () => {
  it('is granted exactly if PD’s patrol creates an operator', () => {
    fc.assert(
      fc.property(scenes, ({ stores, rules, region }) => {
        const seen = view(stores, rules);
        const { operators } = patrolRegion(seen, region, takeFirst);
        const want = regionNeedOf(seen, region, usual);
        assert.equal(want.what === 'helped', operators.length > 0);
        if (want.what === 'well') assert.ok(isRegionSatisfied(fitRegion(seen, region)));
      }),
      { ...runs(400), examples: [[healthy]] },
    );
  });

  it('is not granted while scheduling is halted', () => {
    fc.assert(
      fc.property(scenes, ({ stores, rules, region }) => {
        const seen = view(stores, rules);
        const halted = regionNeedOf(seen, region, { ...usual, isHalted: true });
        assert.notEqual(halted.what, 'helped');
      }),
    );
  });

  /** The reason is the reason: without it the first of the stores would do, unless something that passes is in the way. */
  const cures: Readonly<Record<string, (scene: ClusterView, want: BlockedNeed) => ClusterView>> = {
    'low-space': (seen, want) => withStore(seen, want, { availableBytes: 199 * 1024 ** 3 }),
    busy: (seen, want) => withStore(seen, want, { isBusy: false }),
    disconnected: (seen, want) => withStore(seen, want, { lastHeartbeatMs: seen.nowMs }),
  };

  for (const [reason, cure] of Object.entries(cures)) {
    it(`is granted once ${reason} is gone`, () => {
      let met = 0;
      fc.assert(
        fc.property(scenes, ({ stores, rules, region }) => {
          const seen = view(stores, rules);
          const want = regionNeedOf(seen, region, usual);
          if (want.what !== 'blocked' || want.reason !== reason || want.stores[0]?.refusals.length !== 1)
            return;
          met++;
          const cured = regionNeedOf(cure(seen, want), region, usual);
          assert.ok(isOtherwise(cured), JSON.stringify(cured));
        }),
        { ...runs(4000, 2000), seed: 7 },
      );
      assert.ok(met >= 2, `only ${met} such scenes were drawn`);
    });
  }
});

function withStore(
  seen: ClusterView,
  { stores: [first] }: BlockedNeed,
  changes: Partial<Store>,
): ClusterView {
  const stores = seen.stores.map((store) => (store.id === first?.storeId ? { ...store, ...changes } : store));
  return { ...seen, stores, store: (id) => stores.find((store) => store.id === id) };
}

describe('a Region after an operator', () => {
  // It need not come to an end: PD itself swaps for ever where a rule with an isolation level has no peer yet.
  it('differs from the Region before, and stays consistent', () => {
    fc.assert(
      fc.property(scenes, ({ stores, rules, region }) => {
        const seen = view(stores, rules);
        let now = region;
        for (let count = 0; count < 12; count++) {
          const [operator] = patrolRegion(seen, now, takeFirst).operators;
          if (operator === undefined) return;
          const next = applyOperator(now, operator);
          assert.notDeepEqual(next, now, operator.description);
          assert.equal(new Set(next.peers.map(({ storeId }) => storeId)).size, next.peers.length);
          now = next;
        }
      }),
      runs(300),
    );
  });
});
