/** The Regions of a cluster by store and by what their peer there is. Source: tikv/pd pkg/core/region.go, RegionsInfo. */
import { beforeEnd, endsWithin } from '../model/key';
import { isLearner, type Region } from '../model/region';
import type { KeyRange } from '../ranges';

/** What a store has of a Region. A pending peer counts as that besides being what it is. */
export type PeerClass = 'leader' | 'follower' | 'learner' | 'witness' | 'pending';

type Classes = Record<PeerClass, Region[]>;

export class RegionIndex {
  private list: Region[] | undefined;
  /** By Region, its place in the list; made once something is looked up. */
  private places: Map<number, number> | undefined;
  private readonly stores = new Map<number, Classes>();
  private readonly peerCounts = new Map<number, number>();
  private mostPeers: number | undefined;
  private sizeMib = 0;

  /** `whole`: all Regions of the cluster, where these are those of a range. */
  constructor(
    private readonly given: readonly Region[],
    private readonly whole?: RegionIndex,
  ) {
    for (const region of given) {
      this.sizeMib += region.approximateSizeMib;
      for (const list of this.listsOf(region, 1)) list.push(region);
    }
  }

  get regions(): readonly Region[] {
    return this.list ?? this.given;
  }

  get count(): number {
    return this.whole?.count ?? this.regions.length;
  }

  /** MiB, truncated as PD does; 0 without a Region. */
  get averageSizeMib(): number {
    return this.regions.length === 0 ? 0 : Math.trunc(this.sizeMib / this.regions.length);
  }

  get isOfRange(): boolean {
    return this.whole !== undefined;
  }

  region(id: number): Region | undefined {
    return this.regions[this.placeOf(id)];
  }

  /**
   * Puts a Region in the place of its former self; all is then as if the index were made anew. What `on` gave before is
   * not to be used any more. A Region that is not there is an error of the caller.
   */
  replace(before: Region, after: Region): void {
    const place = this.placeOf(before.id);
    const known = this.regions[place];
    if (known === undefined) throw new RangeError(`no Region ${before.id}`);
    this.list ??= [...this.given];
    this.list[place] = after;
    this.sizeMib += after.approximateSizeMib - known.approximateSizeMib;
    for (const list of this.listsOf(known, -1)) list.splice(list.indexOf(known), 1);
    this.places?.delete(before.id);
    this.places?.set(after.id, place);
    for (const list of this.listsOf(after, 1)) list.splice(this.firstFrom(list, place), 0, after);
  }

  /** Puts a new Region after all others. */
  add(region: Region): void {
    this.list ??= [...this.given];
    this.places?.set(region.id, this.list.length);
    this.list.push(region);
    this.sizeMib += region.approximateSizeMib;
    for (const list of this.listsOf(region, 1)) list.push(region);
  }

  /** Those that lie within one of the ranges. PD looks for pending peers and learners in the whole cluster. */
  on(storeId: number, peerClass: PeerClass, ranges: readonly KeyRange[]): readonly Region[] {
    if (this.whole !== undefined && (peerClass === 'pending' || peerClass === 'learner'))
      return this.whole.on(storeId, peerClass, ranges);
    const found = this.stores.get(storeId)?.[peerClass] ?? [];
    if (ranges.some(({ startKey, endKey }) => startKey === '' && endKey === '')) return found;
    return found.filter((region) => ranges.some((range) => isWithin(region, range)));
  }

  /** The most peers that any store has, which widens PD's tolerance. */
  get maxPeerCount(): number {
    this.mostPeers ??= Math.max(0, ...this.peerCounts.values());
    return this.mostPeers;
  }

  /** Where the Region belongs, once for each; its peers are counted in or out on the way. */
  private listsOf(region: Region, sign: 1 | -1): readonly Region[][] {
    const lists: Region[][] = [];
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

  /** The index of the first of a list that stands at the place or after it. */
  private firstFrom(list: readonly Region[], place: number): number {
    let low = 0;
    let high = list.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.placeOf(list[middle]?.id ?? 0) < place) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  private classesOf(storeId: number): Classes {
    const known = this.stores.get(storeId);
    if (known !== undefined) return known;
    const made: Classes = { leader: [], follower: [], learner: [], witness: [], pending: [] };
    this.stores.set(storeId, made);
    return made;
  }
}

/** Whether the whole Region lies in the range. */
export function isWithin({ startKey, endKey }: Region, range: KeyRange): boolean {
  return startKey >= range.startKey && beforeEnd(startKey, range.endKey) && endsWithin(endKey, range.endKey);
}
