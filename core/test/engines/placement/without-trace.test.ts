import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { checkReplicas } from '#core/engines/placement/checker/replica-checker';
import { checkRules } from '#core/engines/placement/checker/rule-checker';
import { type Choose, everyOutcome } from '#core/engines/placement/choice';
import type { ClusterView } from '#core/engines/placement/model/cluster-view';
import type { Region } from '#core/engines/placement/model/region';
import type { Store } from '#core/engines/placement/model/store';
import { balanceLeader } from '#core/engines/placement/schedulers/balance-leader';
import { balanceRegion } from '#core/engines/placement/schedulers/balance-region';
import { runs } from '../../../../tools/mocha/runs';
import * as drawn from './arbitrary';
import { config, region, rule, store, view } from './builders';
import { scheduling } from './scheduling';

/** Every outcome, with what was chosen among on the way. */
function outcomes(cluster: ClusterView, check: (view: ClusterView, choose: Choose) => unknown) {
  return everyOutcome((choose) => {
    const asked: unknown[] = [];
    const result = check(cluster, (equals) => {
      asked.push(equals);
      return choose(equals);
    });
    return { result, asked };
  });
}

function assertSame(cluster: ClusterView, check: (view: ClusterView, choose: Choose) => unknown): void {
  const told: unknown[] = [];
  const traced = { ...cluster, trace: (entry: unknown) => told.push(entry) };
  assert.deepEqual(outcomes(cluster, check), outcomes(traced, check));
}

/** Some lack a copy, or have one on a store that is gone; the same view answers for several. */
const regions: fc.Arbitrary<readonly Region[]> = fc.array(drawn.regions, { minLength: 1, maxLength: 4 });

describe('decisions are the same with and without tracing', () => {
  it('with placement rules', () => {
    fc.assert(
      fc.property(drawn.stores, drawn.rules, regions, fc.boolean(), (stores, rules, all, enableWitness) => {
        const cluster = view(stores, rules, config({ enableWitness }));
        for (const region of all) {
          assertSame(cluster, (view, choose) => checkRules({ view, region, choose }));
        }
      }),
      runs(1500),
    );
  });

  it('for a Region whose copies cannot be isolated further', () => {
    const cluster = view(
      [1, 2, 3, 4].map((id) => store(id, `zone=z${id}`)),
      [rule('default', { locationLabels: ['zone'] })],
    );
    assertSame(cluster, (view, choose) => checkRules({ view, region: region('1 2 3'), choose }));
  });

  it('without placement rules', () => {
    fc.assert(
      fc.property(drawn.stores, regions, drawn.withoutRules, (stores, all, settings) => {
        const cluster = view(stores, [], config({}, settings));
        for (const region of all) {
          assertSame(cluster, (view, choose) => checkReplicas(view, region, choose));
        }
      }),
      runs(1500),
    );
  });

  it('for the balancing schedulers', () => {
    const filled = fc.array(fc.constantFrom(0, 10, 40, 100), { minLength: 9, maxLength: 9 });
    fc.assert(
      fc.property(drawn.stores, filled, regions, fc.boolean(), (stores, counts, all, ofRegions) => {
        const held = stores.map((store, at): Store => {
          const count = counts[at] ?? 0;
          return { ...store, nodeState: 'Serving', leaderCount: count, regionSizeMib: count * 1000 };
        });
        const known = all.map((region, at) => ({ ...region, id: at + 1 }));
        assertSame(view(held), (view, choose) => {
          const round = scheduling(view, known, choose);
          return ofRegions ? balanceRegion(round) : balanceLeader(round, 2);
        });
      }),
      runs(1500),
    );
  });
});
