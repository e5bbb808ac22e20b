/** Indexes the Regions of a cluster by store and by class of peer. Source: tikv/pd pkg/core/region.go, RegionsInfo. */
import { mapped } from '../../../base/collections/mapped';
import { beforeEnd, endsWithin } from '../model/key';
import { isLearner, type Region } from '../model/region';
import type { KeyRange } from '../ranges';

/** The class of a peer. A pending peer or a witness is also listed under its role. */
export type PeerClass = 'leader' | 'follower' | 'learner' | 'witness' | 'pending';

/** Positions in the list of all Regions, ascending. Numbers are much faster to insert and search than objects. */
type Classes = Record<PeerClass, number[]>;

export class RegionIndex {
  private list: Region[] | undefined;
  /** The position of each Region in the list, by id. It is built on the first lookup. */
  private places: Map<number, number> | undefined;
  private readonly stores = new Map<number, Classes>();
  private readonly peerCounts = new Map<number, number>();
  private mostPeers: number | undefined;
  private sizeMib = 0;

  constructor(private readonly given: readonly Region[]) {
    for (const [place, region] of given.entries()) {
      this.sizeMib += region.approximateSizeMib;
      for (const list of this.listsOf(region, 1)) list.push(place);
    }
  }

  get regions(): readonly Region[] {
    return this.list ?? this.given;
  }

  get count(): number {
    return this.regions.length;
  }

  /** The mean Region size in MiB, truncated as in PD. 0 if there are no Regions. */
  get averageSizeMib(): number {
    return this.regions.length === 0 ? 0 : Math.trunc(this.sizeMib / this.regions.length);
  }

  region(id: number): Region | undefined {
    return this.regions[this.placeOf(id)];
  }

  /** Replaces a Region, with the same result as rebuilding the index. Throws if `before` is not in the index. */
  replace(before: Region, after: Region): void {
    const place = this.placeOf(before.id);
    const known = this.regions[place];
    if (known === undefined) throw new RangeError(`no Region ${before.id}`);
    this.list ??= [...this.given];
    this.list[place] = after;
    this.sizeMib += after.approximateSizeMib - known.approximateSizeMib;
    if (after.id !== before.id) {
      this.places?.delete(before.id);
      this.places?.set(after.id, place);
    }
    if (
      after.peers === known.peers &&
      after.leader === known.leader &&
      after.pendingPeers === known.pendingPeers
    )
      return;
    const left = this.listsOf(known, -1);
    for (const list of this.listsOf(after, 1)) {
      const kept = left.indexOf(list);
      if (kept < 0) list.splice(firstFrom(list, place), 0, place);
      else left.splice(kept, 1);
    }
    for (const list of left) list.splice(firstFrom(list, place), 1);
  }

  /** Appends a new Region. */
  add(region: Region): void {
    this.list ??= [...this.given];
    this.places?.set(region.id, this.list.length);
    this.list.push(region);
    this.sizeMib += region.approximateSizeMib;
    for (const list of this.listsOf(region, 1)) list.push(this.list.length - 1);
  }

  /** Returns the Regions with a peer of this class on a store that lie within one of the ranges. */
  on(storeId: number, peerClass: PeerClass, ranges: readonly KeyRange[]): readonly Region[] {
    return this.regionsAt(this.placesOn(storeId, peerClass, ranges));
  }

  /** Returns the positions in `regions` of the Regions that `on` returns. */
  placesOn(storeId: number, peerClass: PeerClass, ranges: readonly KeyRange[]): readonly number[] {
    const found = this.stores.get(storeId)?.[peerClass] ?? [];
    if (ranges.some(({ startKey, endKey }) => startKey === '' && endKey === '')) return found;
    return found.filter((place) => {
      const region = this.regions[place];
      return region !== undefined && ranges.some((range) => isWithin(region, range));
    });
  }

  protected regionsAt(places: readonly number[]): readonly Region[] {
    const { regions } = this;
    return mapped(places, (place) => regions[place]).filter((region) => region !== undefined);
  }

  /** The highest number of peers on any store. PD's tolerance grows with it. */
  get maxPeerCount(): number {
    this.mostPeers ??= Math.max(0, ...this.peerCounts.values());
    return this.mostPeers;
  }

  /** Returns the lists that a Region belongs in, and adds `sign` to the peer counts of its stores. */
  private listsOf(region: Region, sign: 1 | -1): number[][] {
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
    this.mostPeers = undefined;
    return lists;
  }

  private placeOf(id: number): number {
    this.places ??= new Map(this.regions.map((region, place) => [region.id, place]));
    return this.places.get(id) ?? -1;
  }

  private classesOf(storeId: number): Classes {
    const known = this.stores.get(storeId);
    if (known !== undefined) return known;
    const made: Classes = { leader: [], follower: [], learner: [], witness: [], pending: [] };
    this.stores.set(storeId, made);
    return made;
  }
}

/** Returns the index of the first element of a sorted list that is at least `place`. */
function firstFrom(list: readonly number[], place: number): number {
  let low = 0;
  let high = list.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((list[middle] ?? 0) < place) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Returns true if the whole Region lies in the range. */
export function isWithin({ startKey, endKey }: Region, range: KeyRange): boolean {
  return startKey >= range.startKey && beforeEnd(startKey, range.endKey) && endsWithin(endKey, range.endKey);
}
