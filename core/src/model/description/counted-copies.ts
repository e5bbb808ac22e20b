/** Works out from the counts in a dump of the stores how many copies the Regions have. PD may want more than that. */

import { sum } from '../../base/collections/sum';
import { asDeployed } from '../../input/cluster/as-running';
import type { Cluster } from '../../input/cluster/cluster';
import { type DataClass, tikvCopies } from './classes';
import type { Standings } from './facts';

/** The counts of a list of stores that has clearly fewer replicas on TiKV than its Regions need. */
export interface MissingCopies {
  readonly regions: number;
  /** The replicas that the stores hold. */
  readonly held: number;
  /** The fewest replicas that a known rule asks for. */
  readonly each: number;
  /** False if PD's configuration was not saved, so that PD may want fewer. */
  readonly isCertain: boolean;
}

/** Splits, merges and late heartbeats can leave so many replicas uncounted in a healthy cluster. */
const toleratedReplicas = 20;
const toleratedShare = 0.02;

/** Regions that have fewer copies than PD wants, or than its default if `max-replicas` is unknown. */
export interface FewCopies {
  /** The mean number of copies of a Region. */
  readonly count: number;
  /**
   * Returns the ids of the stores of the Region at a position from 0 to below 1. Each store gets its counted share of
   * the Regions. The counts do not say which stores share a Region.
   */
  readonly storesAt: (position: number) => number[];
}

function dumpedTikv({ running }: Cluster) {
  return running?.state.stores?.filter(({ isTiFlash, state }) => !isTiFlash && state !== 'Tombstone') ?? [];
}

/**
 * Returns the number of copies as the ratio of peers to leaders, because each Region has one leader. Returns
 * undefined if the counts are inconclusive.
 */
export function countedCopies(cluster: Cluster): number | undefined {
  const stores = dumpedTikv(cluster);
  // A store that is not up still shows its last counts, which would distort the ratio.
  if (stores.some(({ state }) => state !== 'Up')) return undefined;
  const ratio = sum(stores.map(({ regions = 0 }) => regions)) / sum(stores.map(({ leaders = 0 }) => leaders));
  const copies = Math.round(ratio);
  return copies >= 1 && copies <= stores.length && Math.abs(ratio - copies) < 0.02 ? copies : undefined;
}

/** Returns the counts of a whole list of stores, if they lack more than 2 % and more than 20 of the replicas. */
function countsBelow(cluster: Cluster, each: number): Omit<MissingCopies, 'isCertain'> | undefined {
  const stores = dumpedTikv(asDeployed(cluster));
  if (stores.some(({ regions }) => regions === undefined)) return undefined;
  const held = sum(stores.map(({ regions = 0 }) => regions));
  // A store has at most one replica of a Region, so its count is a lower bound if the leaders are not listed.
  const regions = stores.every(({ leaders }) => leaders !== undefined)
    ? sum(stores.map(({ leaders = 0 }) => leaders))
    : Math.max(...stores.map(({ regions: count = 0 }) => count));
  const isClear = regions * each - held > Math.max(toleratedReplicas, toleratedShare * regions * each);
  return isClear ? { regions, held, each } : undefined;
}

/** Returns false if `shortfallOf` finds nothing. This test needs no description, which is slow to make. */
export function mayHaveShortfall(cluster: Cluster): boolean {
  const each = cluster.placement ? Number.MAX_SAFE_INTEGER : cluster.replication.maxReplicas.value;
  return countsBelow(cluster, each) !== undefined;
}

/**
 * Holds TiKV's replicas against its leaders, times the smallest count that a known rule asks for. PD counts both from
 * its records of the Regions, also for a store that is down, and it adds a replica before it removes one. Source:
 * tikv/pd pkg/core/store.go and region.go.
 */
export function shortfallOf(
  cluster: Cluster,
  classes: readonly DataClass[],
  standings: Standings,
): MissingCopies | undefined {
  const counts = classes.map(({ rules }) => tikvCopies(rules)).filter((count) => count > 0);
  // A rule that only a file has may not be in force yet, so PD's own setting counts too.
  if (standings.replicas === 'measured' && standings.rules !== 'measured')
    counts.push(cluster.replication.maxReplicas.value);
  const found = counts.length === 0 ? undefined : countsBelow(cluster, Math.min(...counts));
  const isSaved = standings.replicas === 'measured' || standings.rules === 'measured';
  return found && { ...found, isCertain: isSaved && standings.policies !== 'unknown' };
}

/** Returns the mean number of copies, if the counts show well enough where the Regions are. */
function locatedCopies(
  cluster: Cluster,
  standings: Standings,
  shortfall?: MissingCopies,
): number | undefined {
  const stores = dumpedTikv(cluster);
  if (standings.replicas === 'unknown') {
    const count = countedCopies(cluster);
    return count && count < Math.min(stores.length, cluster.replication.maxReplicas.value)
      ? count
      : undefined;
  }
  // If each store should have every Region, its count says how many it lacks.
  return shortfall?.isCertain &&
    shortfall.each === stores.length &&
    stores.every(({ state }) => state === 'Up')
    ? Math.max(1, shortfall.held / shortfall.regions)
    : undefined;
}

/** Returns the copies that the counts show, if they are fewer than PD's replicas and than the stores. */
export function fewCopiesOf(
  cluster: Cluster,
  standings: Standings,
  shortfall: MissingCopies | undefined,
): FewCopies | undefined {
  const count = locatedCopies(cluster, standings, shortfall);
  if (count === undefined) return undefined;
  // All peers stand in one row, store by store. A Region takes one peer from each part of the row, and a whole part has
  // one peer for each Region.
  let peerCount = 0;
  const ends = dumpedTikv(cluster).map(({ id, regions = 0 }) => {
    peerCount += regions;
    return { id, end: peerCount };
  });
  const storesAt = (position: number) => {
    const parts = { length: Math.ceil(count) };
    const peers = Array.from(parts, (_, part) => ((part + position) * peerCount) / count);
    return [...new Set(peers.flatMap((peer) => ends.find(({ end }) => peer < end)?.id ?? []))];
  };
  return { count: Number(count.toFixed(2)), storesAt };
}
