/** Indexes the Regions of a cluster by store and by class of peer. Source: tikv/pd pkg/core/region.go, RegionsInfo. */
import { mapped } from '../../../base/collections/mapped';
import { beforeEnd, endsWithin } from '../model/key';
import { isLearner, type Region } from '../model/region';
import type { KeyRange } from '../ranges';

/** The class of a peer. A pending peer or a witness is also listed under its role. */
export type PeerClass = 'leader' | 'follower' | 'learner' | 'witness' | 'pending';

/**
 * For each class, the positions of a store's Regions in the list of all Regions, ascending. Numbers are much faster
 * to insert and search than objects.
 */
type PositionsByClass = Record<PeerClass, number[]>;

export class RegionIndex {
  /** A copy of `initialRegions` that is made on the first change. */
  private changedRegions: Region[] | undefined;
  /** The position of each Region in the list, by id. It is built on the first lookup. */
  private positionById: Map<number, number> | undefined;
  private readonly positionsByStore = new Map<number, PositionsByClass>();
  private readonly peerCounts = new Map<number, number>();
  private maxPeerCountCache: number | undefined;
  private totalSizeMib = 0;

  constructor(private readonly initialRegions: readonly Region[]) {
    for (const [position, region] of initialRegions.entries()) {
      this.totalSizeMib += region.approximateSizeMib;
      for (const list of this.countPeersAndGetLists(region, 1)) list.push(position);
    }
  }

  get regions(): readonly Region[] {
    return this.changedRegions ?? this.initialRegions;
  }

  get count(): number {
    return this.regions.length;
  }

  /** The mean Region size in MiB, truncated as in PD. 0 if there are no Regions. */
  get averageSizeMib(): number {
    return this.regions.length === 0 ? 0 : Math.trunc(this.totalSizeMib / this.regions.length);
  }

  region(id: number): Region | undefined {
    return this.regions[this.positionOf(id)];
  }

  /** Replaces a Region, with the same result as rebuilding the index. Throws if `before` is not in the index. */
  replace(before: Region, after: Region): void {
    const position = this.positionOf(before.id);
    const indexed = this.regions[position];
    if (indexed === undefined) throw new RangeError(`no Region ${before.id}`);
    this.changedRegions ??= [...this.initialRegions];
    this.changedRegions[position] = after;
    this.totalSizeMib += after.approximateSizeMib - indexed.approximateSizeMib;
    if (after.id !== before.id) {
      this.positionById?.delete(before.id);
      this.positionById?.set(after.id, position);
    }
    if (
      after.peers === indexed.peers &&
      after.leader === indexed.leader &&
      after.pendingPeers === indexed.pendingPeers
    )
      return;
    // Update only the lists that differ between the old Region and the new one.
    const staleLists = this.countPeersAndGetLists(indexed, -1);
    for (const list of this.countPeersAndGetLists(after, 1)) {
      const staleIndex = staleLists.indexOf(list);
      if (staleIndex < 0) list.splice(lowerBound(list, position), 0, position);
      else staleLists.splice(staleIndex, 1);
    }
    for (const list of staleLists) list.splice(lowerBound(list, position), 1);
  }

  /** Appends a new Region. */
  add(region: Region): void {
    this.changedRegions ??= [...this.initialRegions];
    this.positionById?.set(region.id, this.changedRegions.length);
    this.changedRegions.push(region);
    this.totalSizeMib += region.approximateSizeMib;
    for (const list of this.countPeersAndGetLists(region, 1)) list.push(this.changedRegions.length - 1);
  }

  /** Returns the Regions that have a peer of this class on the store, and that lie within one of the ranges. */
  on(storeId: number, peerClass: PeerClass, ranges: readonly KeyRange[]): readonly Region[] {
    return this.regionsAt(this.positionsOn(storeId, peerClass, ranges));
  }

  /** Returns the positions in `regions` of the Regions that `on` returns. */
  positionsOn(storeId: number, peerClass: PeerClass, ranges: readonly KeyRange[]): readonly number[] {
    const positions = this.positionsByStore.get(storeId)?.[peerClass] ?? [];
    if (ranges.some(({ startKey, endKey }) => startKey === '' && endKey === '')) return positions;
    return positions.filter((position) => {
      const region = this.regions[position];
      return region !== undefined && ranges.some((range) => isWithin(region, range));
    });
  }

  protected regionsAt(positions: readonly number[]): readonly Region[] {
    const { regions } = this;
    return mapped(positions, (position) => regions[position]).filter((region) => region !== undefined);
  }

  /** The highest number of peers on any store. The more there are, the larger the imbalance that PD tolerates. */
  get maxPeerCount(): number {
    this.maxPeerCountCache ??= Math.max(0, ...this.peerCounts.values());
    return this.maxPeerCountCache;
  }

  /** Returns the position lists that a Region belongs in, and adds `sign` to the peer counts of its stores. */
  private countPeersAndGetLists(region: Region, sign: 1 | -1): number[][] {
    const lists: number[][] = [];
    for (const peer of region.peers) {
      const { storeId } = peer;
      this.peerCounts.set(storeId, (this.peerCounts.get(storeId) ?? 0) + sign);
      const classes = this.classesOf(storeId);
      if (isLearner(peer)) lists.push(classes.learner);
      else if (region.leader?.id === peer.id) lists.push(classes.leader);
      else lists.push(classes.follower);
      if (peer.isWitness) lists.push(classes.witness);
      if (region.pendingPeers.includes(peer.id)) lists.push(classes.pending);
    }
    this.maxPeerCountCache = undefined;
    return lists;
  }

  private positionOf(id: number): number {
    this.positionById ??= new Map(this.regions.map((region, position) => [region.id, position]));
    return this.positionById.get(id) ?? -1;
  }

  private classesOf(storeId: number): PositionsByClass {
    const existing = this.positionsByStore.get(storeId);
    if (existing !== undefined) return existing;
    const created: PositionsByClass = { leader: [], follower: [], learner: [], witness: [], pending: [] };
    this.positionsByStore.set(storeId, created);
    return created;
  }
}

/** Returns the index of the first element of a sorted list that is at least `position`. */
function lowerBound(list: readonly number[], position: number): number {
  let low = 0;
  let high = list.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((list[middle] ?? 0) < position) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Returns true if the whole Region lies in the range. */
export function isWithin({ startKey, endKey }: Region, range: KeyRange): boolean {
  return startKey >= range.startKey && beforeEnd(startKey, range.endKey) && endsWithin(endKey, range.endKey);
}
