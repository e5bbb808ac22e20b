/** Judges whether a smaller cluster is as safe as today's. */

import type { Steps } from '../../../base/steps';
import { placedFleetOf } from '../../../model/capacity/assumed-domains';
import { lacksNodesForLoad } from '../../../model/capacity/judge';
import { rebuildingAll, repairingInPlace } from '../../../model/capacity/losses/repair-way';
import type { Description } from '../../../model/description/describe';
import { demandOf } from '../../../model/sizing/demand';
import { withData } from '../../../model/sizing/scaled';
import { unrepairedStores } from '../../judge/unrepaired-stores';
import { trialSize } from '../quick-size';
import { worsening } from '../worsened';

/** The smaller cluster must also be enough for this many times the data, so that nobody has to buy a node back soon. */
const dataMargin = 1.1;

/**
 * Returns true if `size` has a ✓, also with a tenth more data, no condition gets worse, and each store that PD can
 * rebuild today still can be. Stores are given back only if a repair then needs no other zone.
 */
export function* isAsSafe(today: Description, smaller: Description, horizon: number): Steps<boolean> {
  const { demand } = smaller;
  const moreData = demandOf(withData(demand, dataMargin * (demand.sheet.value('data')?.mid ?? 0)));
  const { shapes } = demand.subject;
  const cut = (['tikv', 'tidb'] as const).filter(
    (role) => shapes[role].count < today.demand.subject.shapes[role].count,
  );
  if (lacksNodesForLoad(placedFleetOf(rebuildingAll(smaller)), moreData, { month: horizon, end: 'mid' }, cut))
    return false;
  return yield* cut.includes('tikv')
    ? keepsConditions(repairingInPlace(today), repairingInPlace(smaller), horizon)
    : keepsConditions(today, smaller, horizon);
}

function* keepsConditions(today: Description, smaller: Description, horizon: number): Steps<boolean> {
  const unrepaired = yield* unrepairedStores(smaller);
  if (unrepaired.length > 0) {
    const known = new Set(yield* unrepairedStores(today));
    if (unrepaired.some((store) => !known.has(store))) return false;
  }
  if (trialSize(smaller, { language: 'en', horizon }).outcome.status !== 'ok') return false;
  return (yield* worsening(today, smaller)).worse.length === 0;
}
