/** Finds out from the stores' counts and states whether the replicas are still on their way to where the rules want them. */

import { groupBy } from '../../../base/collections/maps';
import { remembered } from '../../../base/collections/remembered';
import { sum } from '../../../base/collections/sum';
import { roomAfter } from '../../../model/capacity/room-after';
import { failedCopyBounds, type RulePart } from '../copies/rule-parts';
import type { SurvivalModel } from '../model';

/** The counts of a running cluster are off by this share, because PD keeps moving a few replicas. */
const tolerance = 0.05;

/** Groups the stores of a rule by its first location label. PD compares labels without case. */
function storesByZone({ members, locations }: RulePart): number[][] {
  return [...groupBy([...members], (store) => locations.values[store]?.[0]?.toLowerCase()).values()];
}

/**
 * Returns true if a zone has more replicas than the rule puts there. PD's balancer may then move the surplus to any other
 * zone, so even a zone that has none now may have some by the time of its wave.
 */
export const isUnsettled = remembered(
  ({ sampleInput: { peers }, ruleParts, copysets, placed }: SurvivalModel) => {
    const [part, otherPart] = ruleParts;
    if (peers === undefined || copysets || part === undefined || otherPart !== undefined) return false;
    const regions = sum(peers) / placed;
    return storesByZone(part).some(
      (stores) =>
        sum(stores.map((store) => peers[store] ?? 0)) >
        (failedCopyBounds(part, new Set(stores), false).most + tolerance) * regions,
    );
  },
);

/**
 * Returns the stores that are being removed, if a zone then gets more replicas of some Regions than it has now. That
 * happens if they are the last of their zone, or if the disks of a zone fill up. An isolation level of zones forbids it.
 */
export const crowdingRemovalsOf = remembered((model: SurvivalModel): number[] => {
  const { ruleParts, leaving, down } = model;
  return ruleParts.flatMap((part) => {
    const { locations, members, rule, votes, placed } = part;
    if (leaving.size === 0 || !votes || rule.isolationLevel === locations.levels[0]) return [];
    // The room counts the stores that are out of service without being asked.
    const room = roomAfter(model, new Set(), 'tikv');
    if (room?.overflow !== undefined || room?.state === 'short')
      return [...leaving].filter((store) => members.has(store));
    const zones = storesByZone(part);
    const ending = zones.filter((stores) => stores.every((store) => leaving.has(store) || down.has(store)));
    const crowds = Math.ceil(placed / (zones.length - ending.length)) > Math.ceil(placed / zones.length);
    return crowds ? ending.flat().filter((store) => leaving.has(store)) : [];
  });
});
