/**
 * Decides whether data is offline now. Every answer and the rule `state/offline-now` use this module.
 *
 * Only a leader reports a Region to PD. A Region without a quorum has no leader, so PD keeps its last record, which
 * shows a leader and no down peer. The quorum is therefore derived from the states of the voters' stores, and never
 * from `leader` or `down_peers`.
 */

import { remembered } from '../../base/collections/remembered';
import { spareMembers } from '../../base/facts/majority';
import { absentNodes } from '../../model/description/absent-nodes';
import type { Description } from '../../model/description/describe';
import { serviceWithout } from '../../model/description/failures/service';
import { deadMembers, type Node } from '../../model/description/nodes';
import { type RegionColumns, type RemovedStore, removedVoterStores } from '../../model/description/regions';
import type { DescribedStore } from '../../model/description/stores';
import type { OutageNowResult } from '../../model/results/outcome';
import { copysetsOf } from './copies/copyset-builder';
import { Copysets } from './copies/copysets';
import { expectedOutage, fewestPlacedVoters } from './outage';

export interface OutageNow extends Pick<OutageNowResult, 'unavailable' | 'basis'> {
  /** The fraction of Regions, 0..1, for which no voter with data answers. */
  readonly lost: number;
  /** The TiKV stores that do not answer. Empty if all Regions have a quorum. */
  readonly stores: readonly Node[];
  /** PD's ids of the stores that have left the cluster and still hold voters. Empty if all Regions have a quorum. */
  readonly removed: readonly number[];
  /** The PD members that are down. Empty if PD has a majority. */
  readonly members: readonly Node[];
}

type Shares = Pick<OutageNow, 'unavailable' | 'lost' | 'basis'>;

const served: Shares = { unavailable: 0, lost: 0, basis: 'expected' };

/** Returns the ongoing outage, or undefined if the files show a quorum for every Region and a majority for PD. */
export const outageNow: (cluster: Description) => OutageNow | undefined = remembered(
  (cluster: Description) => {
    const dead = deadMembers(cluster.nodes);
    const members = dead.length > 0 && serviceWithout(cluster, []).pd === 'lost' ? dead : [];
    const tikv = cluster.stores.filter(({ node }) => node.role === 'tikv');
    const silent = tikv.filter(({ node }) => absentNodes(cluster).silent.has(node));
    const removed = removedStores(cluster);
    // Voters on unknown stores alone more likely mean that the dumps do not belong together, which the reader
    // reports.
    const isHit = silent.length > 0 || removed.some(({ isTombstone }) => isTombstone);
    const shares = isHit ? sharesOf(cluster, tikv, silent) : served;
    if (shares.unavailable === 0)
      return members.length === 0 ? undefined : { ...shares, stores: [], removed: [], members };
    return {
      ...shares,
      stores: silent.map(({ node }) => node),
      removed: removed.map(({ id }) => id),
      members,
    };
  },
);

function removedStores({ regions, demand }: Description): RemovedStore[] {
  return regions === undefined ? [] : removedVoterStores(demand.subject.cluster.running?.state ?? {});
}

function sharesOf(
  cluster: Description,
  tikv: readonly DescribedStore[],
  silent: readonly DescribedStore[],
): Shares {
  const { regions, data } = cluster;
  if (regions === undefined) return expected(cluster, tikv, silent);
  const answering = tikv.flatMap((one) => (silent.includes(one) ? [] : one.store.id));
  const listed = counted(regions.columns, answering.join());
  if (regions.isWhole) return listed;
  // A partial dump of the Regions proves an outage, but gives only a lower bound of its size.
  const guess = expected(cluster, tikv, silent);
  const part = Math.min(1, regions.count / data.regions);
  if (listed.unavailable === 0) return guess;
  return {
    unavailable: Math.max(guess.unavailable, listed.unavailable * part),
    lost: Math.max(guess.lost, listed.lost * part),
    basis: 'expected',
  };
}

/** Counts the Regions without a quorum. `answering` has the live stores' ids as text, so the cache survives file edits. */
const counted = remembered((columns: RegionColumns, answering: string): Shares => {
  const indexOf = new Map(answering.split(',').map((id, index) => [Number(id), index]));
  const copysets = new Copysets(copysetsOf(columns, indexOf, new Set(), 0), indexOf.size, new Set());
  const { unavailable, lost } = copysets.count([]);
  return { unavailable, lost, basis: 'counted' };
});

function expected(
  cluster: Description,
  tikv: readonly DescribedStore[],
  silent: readonly DescribedStore[],
): Shares {
  // If PD counts no Region on a store, it has already rebuilt that store's copies.
  const hasCounts = cluster.dumps.includes('store') && tikv.some(({ store }) => store.regionCount > 0);
  const holding = silent.flatMap(({ node, store }) => (hasCounts && store.regionCount === 0 ? [] : node));
  if (holding.length === 0 || holding.length <= spareMembers(fewestPlacedVoters(cluster))) return served;
  const { unavailable, lost } = expectedOutage(cluster, holding);
  const isAll = unavailable > 1 - 1e-9;
  return {
    unavailable: isAll ? 1 : unavailable,
    lost,
    basis: !isAll && arePlacesUnseen(cluster) ? 'possible' : 'expected',
  };
}

/** Returns true if unknown labels or rules may limit every Region to one voter on the unreachable stores. */
function arePlacesUnseen({ standings, unknownLabels }: Description): boolean {
  const { storeLabels, locationLabels, policies } = standings;
  return unknownLabels.length > 0 || [storeLabels, locationLabels, policies].includes('unknown');
}
