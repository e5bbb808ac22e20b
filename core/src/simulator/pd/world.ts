/** Holds the cluster as PD sees it during a simulation: its Regions, and what its stores hold. */

import type { Choose } from '../../engines/placement/choice';
import { type ClusterView, revisedView } from '../../engines/placement/model/cluster-view';
import { type Region, revisedRegion } from '../../engines/placement/model/region';
import type { Store } from '../../engines/placement/model/store';
import { DrawnRegions } from '../../engines/placement/settle/drawn-regions';
import { isLowSpace } from '../../engines/placement/store/state';
import { absentNodes } from '../../model/description/absent-nodes';
import { copyBytesOn } from '../../model/description/data';
import type { Description } from '../../model/description/describe';
import { DiskSpace } from './disk-space';
import { Effort } from './effort';
import { addToHoldings, emptyHoldings, initialSize, type RegionScale, type StoreHoldings } from './holdings';
import { initialSizesOf, type RegionLayout, regionMib, withSize } from './layout/regions';
import { LimitRoom } from './limit-room';
import type { Move, Timing } from './pace';
import { figuresAfter, initialFigures, type StoreFigures } from './store-figures';
import { storeAfterHeartbeat } from './store-heartbeat';

/** Stores are indexed as in the description. A simulated Region has the total size of several real Regions. */
export class World {
  /** The Regions. The one with id `n` is at index `n - 1`. */
  readonly regions: Region[];
  /** The number of real Regions that each simulated Region initially represents. Other weights use this unit. */
  readonly weight: number;
  /** 1 for each store that is up. */
  readonly alive: Uint8Array;
  /** The sum of the weights of all simulated Regions. Each starts with a weight of 1. */
  totalWeight: number;
  /** The size of the largest simulated Region, as a multiple of the initial size. PD balances in steps of this size. */
  balancingUnit = 1;
  /** The ids of the Regions that the balancers leave to the hot-region scheduler. */
  hotRegions: ReadonlySet<number> = new Set();
  /** Each store's overhead in bytes, minus the data that has not arrived. PD sees it after `renewStores`. */
  readonly extraBytes: Float64Array;
  readonly initialSizeMib: number;
  /** The work that has been done on this world. */
  readonly effort: Effort;
  /** The taken and the free space of each store's disk. */
  readonly space: DiskSpace;
  private readonly sizes: RegionScale[];
  /** For each Region id, the amount that `reweigh` has added to its weight. */
  private readonly weightCorrections = new Map<number, number>();
  private readonly held: readonly StoreHoldings[];
  private readonly heldBy = (storeId: number) => this.held[this.storeIndex(storeId)];
  /** The holdings at the start, against which changes are measured. */
  private baseline: readonly StoreHoldings[];
  private readonly indexById: number[] = [];
  private readonly silentSinceMs = new Map<number, number>();
  private readonly stores: Store[];
  /** The indexes of the stores whose entry in `stores` must be recomputed for the next view. */
  private readonly staleStores = new Set<number>();
  private view: ClusterView;
  /** Set in the constructor. With `= 0` here, V8 would assume an int32 and deoptimise after 25 simulated days. */
  private timeMs: number;
  private lookup: DrawnRegions | undefined;

  /** Without `limits`, every store can receive and give up any number of copies. */
  constructor(
    private described: Description,
    layout: RegionLayout,
    limits?: Pick<Timing, 'canReceive' | 'canGive'>,
  ) {
    const { stores } = described;
    const { regions, weight } = layout;
    this.weight = weight;
    this.timeMs = 0;
    this.effort = new Effort(stores.length);
    this.initialSizeMib = Math.max(2, regionMib(described) * weight);
    for (const [storeIndex, { store }] of stores.entries()) this.indexById[store.id] = storeIndex;
    this.alive = Uint8Array.from(stores, ({ node }) => Number(!absentNodes(described).silent.has(node)));
    this.space = new DiskSpace(described, this);
    this.held = stores.map(emptyHoldings);
    this.extraBytes = new Float64Array(stores.length);
    this.sizes = initialSizesOf(layout);
    this.totalWeight = this.sizes.reduce((total, size) => total + size.regions, 0);
    this.regions = regions.map((one) => withSize(one, this.initialSizeMib * this.sizeOf(one.id).bytes));
    for (const region of this.regions) this.countCopies(region, 1);
    this.baseline = this.held.map((held) => ({ ...held }));
    this.stores = stores.map(({ store }, storeIndex) => ({
      ...store,
      limit: new LimitRoom(storeIndex, limits),
    }));
    for (const [storeIndex, { store }] of stores.entries()) {
      this.staleStores.add(storeIndex);
      if (this.alive[storeIndex] === 0)
        this.silentSinceMs.set(storeIndex, (store.lastHeartbeatMs ?? 0) - described.view.nowMs);
    }
    this.view = this.viewNow();
  }

  /** PD's view as of the last store heartbeats, which arrive every ten seconds. */
  get now(): ClusterView {
    return this.view;
  }

  /** The time in ms since the start of the simulation. */
  get nowMs(): number {
    return this.timeMs;
  }

  /**
   * Advances the time and updates PD's view. The view's own clock (`nowMs`) never advances, so the last heartbeat of
   * each silent store is moved into the past instead.
   */
  receiveHeartbeats(timeMs: number = this.timeMs): void {
    this.timeMs = timeMs;
    for (const storeIndex of this.silentSinceMs.keys()) this.staleStores.add(storeIndex);
    if (this.staleStores.size > 0) this.view = this.viewNow();
  }

  /** Creates a new view after the store limits change, because the checkers cache their targets for each view. */
  renewLimits(): void {
    this.view = this.viewNow();
  }

  storeIndex(storeId: number): number {
    return this.indexById[storeId] ?? -1;
  }

  isUp(storeId: number): boolean {
    return this.alive[this.storeIndex(storeId)] === 1;
  }

  setUp(storeIndex: number, isUp: boolean): void {
    this.alive[storeIndex] = isUp ? 1 : 0;
    if (isUp) this.silentSinceMs.delete(storeIndex);
    else this.silentSinceMs.set(storeIndex, this.timeMs);
    this.staleStores.add(storeIndex);
  }

  silentMs(storeId: number): number {
    return this.timeMs - (this.silentSinceMs.get(this.storeIndex(storeId)) ?? this.timeMs);
  }

  /** Changes fields of PD's record of a store, as an administrator or a scheduler does. */
  change(storeIndex: number, part: Partial<Store>): void {
    const store = this.stores[storeIndex];
    if (store !== undefined) this.stores[storeIndex] = { ...store, ...part };
    this.staleStores.add(storeIndex);
    this.receiveHeartbeats();
  }

  /** Fills the free space of a store's disk with foreign data, or frees it again. */
  fillDisk(storeIndex: number, isFull: boolean): void {
    if (isFull) this.space.addForeign(storeIndex, this.stores[storeIndex]?.availableBytes ?? 0);
    else this.space.removeForeign(storeIndex);
    this.change(storeIndex, {});
  }

  /** Applies new settings, rules, labels, disks and weights to the same stores. */
  configure(described: Description): void {
    this.described = described;
    this.space.configure(described);
    for (const [storeIndex, { store }] of described.stores.entries()) {
      const { labels, capacityBytes, regionWeight } = store;
      this.change(storeIndex, { labels, capacityBytes, regionWeight });
    }
  }

  /** Returns the number of simulated copies on a store. */
  peersOn(storeIndex: number): number {
    return this.held[storeIndex]?.peers ?? 0;
  }

  leadersOn(storeIndex: number): number {
    return this.held[storeIndex]?.leaders ?? 0;
  }

  /** Returns the bytes that these moves bring to their targets. */
  bytesOf(moves: readonly Pick<Move, 'target' | 'size'>[]): number {
    return Math.round(
      moves.reduce((sum, { target, size }) => sum + this.copyBytesAt(target) * size.bytes, 0),
    );
  }

  /** Returns the number of real copies that these moves represent. */
  regionsOf(moves: readonly Pick<Move, 'size'>[]): number {
    return moves.reduce((sum, { size }) => sum + size.regions, 0) * this.weight;
  }

  sizeOf(id: number): RegionScale {
    return this.sizes[id - 1] ?? initialSize;
  }

  /** Returns a simulated Region's weight. `weightOf(id) / totalWeight` is its share of all real Regions. */
  weightOf(id: number): number {
    return Math.max(0, this.sizeOf(id).regions + (this.weightCorrections.get(id) ?? 0));
  }

  /** Sets a Region's weight without changing its size. The caller must keep the sum of all weights constant. */
  reweigh(id: number, weight: number): void {
    const region = this.regions[id - 1];
    if (region === undefined) return;
    this.countCopies(region, -1);
    this.weightCorrections.set(id, weight - this.sizeOf(id).regions);
    this.countCopies(region, 1);
  }

  /** The mean number of real Regions that a simulated Region represents. */
  get meanWeight(): number {
    return this.weight * (this.totalWeight / this.regions.length || 1);
  }

  /** Returns the total size of a store's simulated copies. A copy of the initial size counts as 1. */
  copiesSizeOn(storeIndex: number): number {
    return this.held[storeIndex]?.bytes ?? 0;
  }

  /** Returns the bytes that a store's copies take on its disk. */
  copiesBytesOn(storeIndex: number): number {
    return this.copiesSizeOn(storeIndex) * this.diskBytesAt(storeIndex);
  }

  /** Returns the bytes of a simulated copy of the initial size on a store. */
  copyBytesAt(storeIndex: number): number {
    const { data, stores } = this.described;
    return copyBytesOn(data, stores[storeIndex]?.node.role ?? 'tikv') * this.weight;
  }

  /** Returns the disk space of a simulated copy of the initial size. It is 0 on a Write Node, which keeps copies in S3. */
  diskBytesAt(storeIndex: number): number {
    return this.described.stores[storeIndex]?.node.tiflashMode === 'write' ? 0 : this.copyBytesAt(storeIndex);
  }

  /** Returns the lookup from which PD's schedulers draw random Regions of a store. */
  drawn(choose: Choose): DrawnRegions {
    // The lookup needs its own copy of the list, because its `replace` reads the previous version of a Region.
    this.lookup ??= new DrawnRegions([...this.regions], choose);
    return this.lookup;
  }

  /** Replaces the Region that has the same id. */
  put(region: Region): void {
    const before = this.regions[region.id - 1];
    if (before === undefined) return;
    this.effort.add('change');
    this.countCopies(before, -1);
    this.countCopies(region, 1);
    this.regions[region.id - 1] = region;
    this.lookup?.replace(before, region);
  }

  /** Sets a Region's size after growth, a split or a merge. PD sees the change in the stores after `renewStores`. */
  resize(id: number, size: RegionScale): void {
    const [region, before] = [this.regions[id - 1], this.sizeOf(id)];
    if (region === undefined) return;
    addToHoldings(this.heldBy, region, 0, size.regions - before.regions, size.bytes - before.bytes);
    this.totalWeight += size.regions - before.regions;
    this.sizes[id - 1] = size;
    const sizeMib = Math.max(1, size.bytes * this.initialSizeMib);
    // Skip small changes: PD's sizes are estimates too, and replacing a Region is expensive.
    if (Math.abs(sizeMib - region.approximateSizeMib) > region.approximateSizeMib / 5)
      this.put(revisedRegion(region, { approximateSizeMib: sizeMib }));
  }

  /** Adds an empty Region on the same stores as its parent, and returns its id. */
  splitOff(parentId: number): number {
    const parent = this.regions[parentId - 1];
    if (parent === undefined) throw new RangeError(`no Region ${parentId}`);
    const region = revisedRegion(parent, { id: this.regions.length + 1, approximateSizeMib: 1 });
    this.regions.push(region);
    this.sizes.push({ regions: 0, bytes: 0 });
    this.countCopies(region, 1);
    this.lookup?.add(region);
    return region.id;
  }

  /** Updates PD's record of every store. */
  renewStores(): void {
    for (const storeIndex of this.stores.keys()) this.staleStores.add(storeIndex);
    this.receiveHeartbeats();
  }

  /** Makes the stores' current copies the baseline, so that only later changes are added to the counts from a dump. */
  resetBaseline(): void {
    this.baseline = this.held.map((held) => ({ ...held }));
  }

  liveCopiesOf({ peers }: Region): number {
    let copies = 0;
    for (const { storeId } of peers) if (this.isUp(storeId)) copies++;
    return copies;
  }

  /** Returns a store's current figures: those of a dump or of the initial placement, plus the changes since. */
  figuresOf(storeIndex: number): StoreFigures {
    const [held, before] = [this.held[storeIndex], this.baseline[storeIndex]];
    const describedStore = this.described.stores[storeIndex];
    if (!held || !before || !describedStore) return { leaders: 0, peers: 0, usedBytes: 0 };
    const scale = { regions: this.weight, bytes: this.diskBytesAt(storeIndex) };
    const start = initialFigures(this.described, describedStore, before, scale);
    return figuresAfter(start, before, held, scale, this.extraBytes[storeIndex] ?? 0, this.totalWeight);
  }

  /** Returns true if a store is beyond the low-space threshold, so that PD places nothing more on it. */
  isFull(storeIndex: number): boolean {
    const store = this.stores[storeIndex];
    if (store === undefined) return false;
    const latest = this.staleStores.has(storeIndex) ? this.withFigures(storeIndex, store) : store;
    return isLowSpace(latest, this.view.config.schedule.lowSpaceRatio);
  }

  private countCopies(region: Region, sign: 1 | -1): void {
    const { regions, bytes } = this.sizeOf(region.id);
    addToHoldings(this.heldBy, region, sign, sign * regions, sign * bytes);
    // Include the correction from `reweigh`, so that the leaders of all stores add up to the available Regions.
    const leading = region.leader === null ? undefined : this.heldBy(region.leader.storeId);
    if (leading !== undefined) leading.leaderRegions += sign * (this.weightCorrections.get(region.id) ?? 0);
    for (const { storeId } of region.peers)
      for (const sharer of this.space.storesOnDisk[this.storeIndex(storeId)] ?? [])
        this.staleStores.add(sharer);
  }

  private viewNow(): ClusterView {
    this.effort.add('store', this.stores.length);
    for (const storeIndex of this.staleStores) {
      const store = this.stores[storeIndex];
      if (store !== undefined) this.stores[storeIndex] = this.withFigures(storeIndex, store);
    }
    this.staleStores.clear();
    const { indexById } = this;
    const stores = [...this.stores];
    return revisedView(this.described.view, {
      stores,
      store: (id) => stores[indexById[id] ?? -1],
      isHot: ({ id }) => this.hotRegions.has(id),
    });
  }

  private withFigures(storeIndex: number, store: Store): Store {
    const held = this.held[storeIndex];
    if (held === undefined) return store;
    const { nowMs } = this.described.view;
    const silentSinceMs = this.silentSinceMs.get(storeIndex);
    const { peers, usedBytes } = this.figuresOf(storeIndex);
    const { capacityBytes, availableBytes } = this.space.reportedBy(storeIndex);
    const lastHeartbeatMs = silentSinceMs === undefined ? nowMs : nowMs - (this.timeMs - silentSinceMs);
    const heartbeat = { lastHeartbeatMs, peers, usedBytes, capacityBytes, availableBytes };
    return storeAfterHeartbeat(store, held, this.initialSizeMib, heartbeat);
  }
}
