/** Computes the size of an outage for the simulator, so that the simulator and `survive` give the same answer. */

import { remembered } from '../../base/collections/remembered';
import { isDownState } from '../../input/cluster/shown';
import type { Description } from '../../model/description/describe';
import { type FailureDomain, membersAmong } from '../../model/description/failures/levels';
import type { Node } from '../../model/description/nodes';
import { withStores } from '../../model/description/with-stores';
import type { ExpectedOutage } from '../../simulator/simulation/reweighting';
import { certainOutage } from './certain-outage';
import { refusedRulePart, whyNotComputable } from './computable';
import { regionDamageOf } from './damage';
import { survivalClasses } from './data-classes';
import { type SurvivalModel, survivalModels } from './model';

/**
 * Returns the survival model of each data class, with the class's fraction of all Regions. Classes that cannot be
 * judged are left out. The models treat all stores as up, because the simulator tracks the failed stores itself.
 */
const modelsWithShares = remembered(
  (described: Description): readonly (readonly [SurvivalModel, number])[] => {
    const classes = survivalClasses(described);
    if (whyNotComputable(classes) !== undefined) return [];
    const stores = described.stores.map((describedStore) => ({
      ...describedStore,
      state: isDownState(describedStore.state) ? ('Up' as const) : describedStore.state,
      store: { ...describedStore.store, lastHeartbeatMs: described.view.nowMs },
    }));
    const { main, others } = survivalModels(withStores(described, stores));
    const shareOf = ({ dataClass }: SurvivalModel) => (others.length === 0 ? 1 : dataClass.share);
    return [main, ...others].flatMap((model) =>
      refusedRulePart(model) ? [] : [[model, shareOf(model)] as const],
    );
  },
);

/** Builds the samples in advance, so that the first call of `expectedOutage` is fast. Yields every few milliseconds. */
export function* preparingOutages(described: Description): Generator<void> {
  for (const [model] of modelsWithShares(described)) yield* model.buildingSample();
}

/** Returns the fewest voters that PD gives a Region in any class of data. It builds no sample. */
export function fewestPlacedVoters(described: Description): number {
  return Math.min(...modelsWithShares(described).map(([{ placed }]) => placed));
}

/** Returns the failed nodes as one unnamed failure domain. Its members are certain, so `possibleMembers` is empty. */
function domainOf({ byRole }: SurvivalModel, failed: readonly Node[]): FailureDomain {
  return { path: '', ...membersAmong(byRole, failed), possibleMembers: membersAmong(byRole, []) };
}

/** Returns true if some Regions have no quorum without the `failed` nodes, whatever the unknown labels are. */
export function isOutageCertain(described: Description, failed: readonly Node[]): boolean {
  return modelsWithShares(described).some(([model]) => certainOutage(model, [domainOf(model, failed)]));
}

/**
 * Returns the fractions of all Regions that are unavailable or lost when the `failed` nodes are down. Data classes that
 * `survive` cannot judge are not counted.
 */
export const expectedOutage: ExpectedOutage = (described, failed) => {
  const outage = { unavailable: 0, lost: 0, degraded: 0, intact: 0 };
  for (const [model, share] of failed.length === 0 ? [] : modelsWithShares(described)) {
    const domain = domainOf(model, failed);
    // With a sample, `regionDamageOf` averages the damage over equivalent failures. Only this failure is passed, so
    // nothing is averaged.
    const equivalentFailures = [[domain]];
    const { unavailable, lost, degraded } = regionDamageOf(
      model,
      [domain, model.alreadyFailed],
      equivalentFailures,
    ).shares;
    outage.unavailable += share * unavailable;
    outage.lost += share * lost;
    outage.degraded += share * degraded;
    outage.intact += share * (1 - unavailable - degraded);
  }
  return outage;
};
