/**
 * Decides whether data is offline now. Every answer and the rule `state/offline-now` use this module.
 *
 * Only a leader reports a Region to PD. A Region without a quorum has no leader, so PD keeps its last record, which
 * shows a leader and no down peer. The quorum is therefore derived from the states of the voters' stores, and never
 * from `leader` or `down_peers`.
 */

import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { spareMembers } from '../../base/facts/majority';
import { absentNodes, isCountedEmpty } from '../../model/description/absent-nodes';
import type { Description } from '../../model/description/describe';
import { serviceWithout } from '../../model/description/failures/service';
import { deadMembers, type Node } from '../../model/description/nodes';
import { type RegionColumns, type RemovedStore, removedVoterStores } from '../../model/description/regions';
import type { DescribedStore } from '../../model/description/stores';
import { reportedFullStores } from '../../model/disks/fills';
import type { OutageNowResult } from '../../model/results/outcome';
import { copysetsOf } from './copies/copyset-builder';
import { Copysets } from './copies/copysets';
import { areZonesGuessed, chancesInAnyZones } from './guessed-zones';
import { expectedOutage, fewestPlacedVoters, isOutageCertain } from './outage';
import { isPartlyRebuilt, mostWithoutQuorum } from './outage-bound';

/** An ongoing outage. `unavailable` is the fraction of Regions without a quorum, and `basis` says how it was obtained. */
export interface OutageNow
  extends Pick<OutageNowResult, 'unavailable' | 'basis' | 'isUpperBound' | 'lacksZones'> {
  /** The fraction of Regions, 0..1, that have no reachable voter with data. */
  readonly lost: number;
  /** The TiKV stores that do not answer. Empty if all Regions have a quorum. */
  readonly stores: readonly Node[];
  /** The TiKV stores whose disks were full at their last heartbeat, whether they answer or not. */
  readonly full: readonly Node[];
  /** PD's ids of the stores that have left the cluster and still hold voters. Empty if all Regions have a quorum. */
  readonly removed: readonly number[];
  /** The PD members that are down. Empty if PD has a majority. */
  readonly members: readonly Node[];
}

type Shares = Pick<OutageNow, 'unavailable' | 'lost' | 'basis' | 'isUpperBound' | 'lacksZones'>;

const noOutage: Shares = { unavailable: 0, lost: 0, basis: 'expected' };

/** Returns the ongoing outage, or undefined if the files show a quorum for every Region and a majority for PD. */
export const outageNow: (described: Description) => OutageNow | undefined = remembered(
  (described: Description) => {
    const dead = deadMembers(described.nodes);
    const downPdMembers = dead.length > 0 && serviceWithout(described, []).pd === 'lost' ? dead : [];
    const tikv = described.stores.filter(({ node }) => node.role === 'tikv');
    const unreachable = tikv.filter(({ node }) => absentNodes(described).silent.has(node));
    const removed = removedStores(described);
    // Look for an outage only if a store is unreachable, or a Tombstone store still holds voters. A voter on a store
    // unknown to PD is no evidence of an outage. It more likely means mismatched dumps, which are reported elsewhere.
    const hasLostStores = unreachable.length > 0 || removed.some(({ isTombstone }) => isTombstone);
    const shares = hasLostStores ? sharesOf(described, tikv, unreachable) : noOutage;
    if (shares.unavailable === 0)
      return downPdMembers.length === 0
        ? undefined
        : { ...shares, stores: [], full: [], removed: [], members: downPdMembers };
    return {
      ...shares,
      stores: unreachable.map(({ node }) => node),
      full: reportedFullStores(described),
      removed: removed.map(({ id }) => id),
      members: downPdMembers,
    };
  },
);

/** Returns the stores that have left the cluster, but still hold voters in the dump of the Regions. */
function removedStores({ regions, demand }: Description): RemovedStore[] {
  return regions === undefined ? [] : removedVoterStores(demand.subject.cluster.running?.state ?? {});
}

/** Returns the size of the outage. It is counted in a complete dump of the Regions, and estimated otherwise. */
function sharesOf(
  described: Description,
  tikv: readonly DescribedStore[],
  unreachable: readonly DescribedStore[],
): Shares {
  const { regions, data } = described;
  if (regions === undefined) return expectedShares(described, tikv, unreachable);
  const answeringIds = tikv.flatMap((describedStore) =>
    unreachable.includes(describedStore) ? [] : describedStore.store.id,
  );
  const dumpedShares = countedShares(regions.columns, answeringIds.join());
  if (regions.isWhole) return dumpedShares;
  // A partial dump of the Regions proves an outage, but gives only a lower bound of its size.
  const estimate = expectedShares(described, tikv, unreachable);
  const dumpedFraction = Math.min(1, regions.count / data.regions);
  if (dumpedShares.unavailable === 0) return estimate;
  return {
    unavailable: Math.max(estimate.unavailable, dumpedShares.unavailable * dumpedFraction),
    lost: Math.max(estimate.lost, dumpedShares.lost * dumpedFraction),
    basis: 'expected',
    ...(estimate.isUpperBound &&
      estimate.unavailable > dumpedShares.unavailable * dumpedFraction + 1e-9 && { isUpperBound: true }),
  };
}

/**
 * Counts the Regions without a quorum. The live stores' ids are passed as one comma-separated string, so that the cache
 * compares them by value and still hits after a file is edited.
 */
const countedShares = remembered((columns: RegionColumns, answeringIds: string): Shares => {
  const indexOf = new Map(answeringIds.split(',').map((id, index) => [Number(id), index]));
  const copysets = new Copysets(copysetsOf(columns, indexOf, new Set(), 0), indexOf.size, new Set());
  const { unavailable, lost } = copysets.count([]);
  return { unavailable, lost, basis: 'counted' };
});

/** Estimates the outage from the placement rules, for lack of a complete dump of the Regions. */
function expectedShares(
  described: Description,
  tikv: readonly DescribedStore[],
  unreachable: readonly DescribedStore[],
): Shares {
  // If PD counts no Region on a store, it has already rebuilt that store's copies.
  const hasCounts = described.dumps.includes('store') && tikv.some(({ store }) => store.regionCount > 0);
  const unreachableWithData = unreachable.flatMap((store) =>
    isCountedEmpty(described, store) ? [] : store.node,
  );
  if (
    unreachableWithData.length === 0 ||
    unreachableWithData.length <= spareMembers(fewestPlacedVoters(described))
  )
    return noOutage;
  const isCertain = isOutageCertain(described, unreachableWithData);
  if (!isCertain && areZonesGuessed(described, unreachableWithData)) {
    const voters = fewestPlacedVoters(described);
    const chances = chancesInAnyZones(tikv.length, unreachableWithData.length, voters);
    const share = sum(chances.slice(spareMembers(voters) + 1));
    if (share < 1 - 1e-9) return { unavailable: share, lost: 0, basis: 'possible', lacksZones: true };
  }
  const { unavailable, lost } = expectedOutage(described, unreachableWithData);
  const isAllOffline = unavailable > 1 - 1e-9;
  if (isAllOffline) return { unavailable: 1, lost, basis: 'expected' };
  const basis = !isCertain && isPlacementUnknown(described) ? 'possible' : 'expected';
  const lostCounts = unreachable.map(({ store }) => store.regionCount);
  const liveCounts = tikv.flatMap(({ state, store }) => (state === 'Up' ? store.regionCount : []));
  if (unavailable === 0 || !hasCounts || !isPartlyRebuilt(lostCounts, liveCounts))
    return { unavailable, lost, basis };
  const voters = fewestPlacedVoters(described);
  const most = mostWithoutQuorum(lostCounts, spareMembers(voters) + 1);
  const regionCount = sum(tikv.map(({ store }) => store.regionCount)) / described.demand.subject.copies;
  return { unavailable: Math.min(1, most / regionCount), lost, basis, isUpperBound: true };
}

/**
 * Returns true if some labels or placement rules are unknown. They might allow each Region only one voter on the
 * unreachable stores, and then there would be no outage.
 */
function isPlacementUnknown({ standings, unknownLabels }: Description): boolean {
  const { storeLabels, locationLabels, policies } = standings;
  return unknownLabels.length > 0 || [storeLabels, locationLabels, policies].includes('unknown');
}
