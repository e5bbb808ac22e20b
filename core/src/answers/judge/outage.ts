/** Computes the size of an outage for the simulator, so that the simulator and `survive` give the same answer. */

import { remembered } from '../../base/collections/remembered';
import { isDownState } from '../../input/cluster/shown';
import type { Description } from '../../model/description/describe';
import { membersAmong } from '../../model/description/failures/levels';
import { withStores } from '../../model/description/with-stores';
import type { ExpectedOutage } from '../../simulator/simulation/reweighting';
import { lossOf } from './damage';
import { survivalClasses } from './data-classes';
import { type SurvivalModel, survivalModels } from './model';
import { beyondReach, refusedPart } from './reach';

/** Returns each class's model and fraction of all Regions. All stores count as up: the simulator passes the failed ones. */
const modelsOf = remembered((cluster: Description): readonly (readonly [SurvivalModel, number])[] => {
  const classes = survivalClasses(cluster);
  if (beyondReach(classes) !== undefined) return [];
  const stores = cluster.stores.map((one) => ({
    ...one,
    state: isDownState(one.state) ? ('Up' as const) : one.state,
    store: { ...one.store, lastHeartbeatMs: cluster.view.nowMs },
  }));
  const { main, others } = survivalModels(withStores(cluster, stores));
  const shareOf = ({ data }: SurvivalModel) =>
    others.length === 0 ? 1 : [...data.parts].reduce((sum, at) => sum + (cluster.classes[at]?.share ?? 0), 0);
  return [main, ...others].flatMap((model) => (refusedPart(model) ? [] : [[model, shareOf(model)] as const]));
});

/** Does the slow part of a cluster's first `expectedOutage` in advance, yielding every few milliseconds. */
export function* preparingOutages(cluster: Description): Generator<void> {
  for (const [model] of modelsOf(cluster)) yield* model.settling();
}

/** Returns the fewest voters that PD gives a Region in any class of data. It builds no sample. */
export function fewestPlacedVoters(cluster: Description): number {
  return Math.min(...modelsOf(cluster).map(([{ placed }]) => placed));
}

/** Returns the outage summed over all classes of data. A class that `survive` cannot judge adds nothing. */
export const expectedOutage: ExpectedOutage = (cluster, failed) => {
  const outage = { unavailable: 0, lost: 0 };
  for (const [model, share] of failed.length === 0 ? [] : modelsOf(cluster)) {
    const domain = { path: '', ...membersAmong(model.where, failed), perhaps: membersAmong(model.where, []) };
    const { unavailable, lost } = lossOf(model, [domain, model.gone], [[domain]]).shares;
    outage.unavailable += share * unavailable;
    outage.lost += share * lost;
  }
  return outage;
};
