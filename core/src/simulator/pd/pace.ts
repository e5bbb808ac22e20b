/**
 * Models how fast PD and TiKV move copies: store limits, concurrent operators, and the bandwidth of snapshots. A
 * simulated copy represents several real copies, and takes as long as all of them.
 */

import {
  defaultPeersPerMinute,
  limitCost,
  removalCost,
  unlimitedPeersPerMinute,
} from '../../engines/placement/controller/store-limit';
import { absentNodes } from '../../model/description/absent-nodes';
import type { Description } from '../../model/description/describe';
import type { LimitKind } from '../../model/description/settings/store-limits';
import type { DescribedStore } from '../../model/description/stores';
import { type Size, usualSize } from './holdings';

/** The time of the heartbeats between an operator's steps. It is our estimate from PD's push intervals. */
const operatorMs = 1000;

/** The most time slices in which a store receives as many copies as it holds. More slices add little accuracy. */
const slicesMost = 100;

/** The interval in which a copy is transferred, in ms from the failure. */
export interface Trip {
  readonly fromMs: number;
  readonly toMs: number;
}

export type Kind = 'replica' | 'region';

/** The stores of one operator, as store indexes. -1 means that the operator has no such store. */
export interface Move {
  readonly kind: Kind;
  /** The leader, which sends the snapshot. */
  readonly sender: number;
  /** The store that receives a copy (`target`), and the store that gives one up (`source`). */
  readonly target: number;
  readonly source: number;
  readonly size: Size;
}

/** A bottleneck of moves: a setting, its value, and the number of stores on which it applies. */
export interface Limit {
  readonly name: 'add-peer' | 'remove-peer' | 'snapshots' | `${Kind}-schedule-limit`;
  /** The value in peers per minute, bytes per second, or concurrent operators. */
  readonly value: number;
  readonly stores: number;
}

/** Decides when operators run. Stores are identified by their index. */
export interface Timing {
  /** Starts a new time slice, which renews the limits. */
  open(nowMs: number): void;
  /** Returns true if a store can receive one more copy now. */
  hasRoom(storeIndex: number): boolean;
  /** Returns true if one more copy may leave a store now. */
  canGive(storeIndex: number): boolean;
  canRun(kind: Kind): boolean;
  move(move: Move): Trip;
  /** The number of consecutive blocked Regions after which the slice ends. */
  readonly missesMost: number;
}

/** The number of turns in which a store receives as many copies as it holds. It overshoots low space by at most one turn. */
const turnsMost = 40;

/** A timing without time, for when only the outcome matters. Stores still take turns, or one would receive all copies. */
export class InTurns implements Timing {
  readonly missesMost = 4;
  private readonly taken = new Map<number, number>();
  private readonly takesMost: number;

  /** `copies` is the total over all stores. */
  constructor({ stores }: Description, copies: number) {
    this.takesMost = Math.max(1, Math.floor(copies / Math.max(1, stores.length) / turnsMost));
  }

  open(): void {
    this.taken.clear();
  }

  hasRoom(storeIndex: number): boolean {
    return (this.taken.get(storeIndex) ?? 0) < this.takesMost;
  }

  canRun(): boolean {
    return true;
  }

  canGive(): boolean {
    return true;
  }

  move({ target: to }: Move): Trip {
    this.taken.set(to, (this.taken.get(to) ?? 0) + 1);
    return { fromMs: 0, toMs: 0 };
  }
}

/** The relative cost of removing a peer from a down store, for any Region that is not small. */
const downStoreCost = removalCost(96, true) / limitCost(96);

export class Pace implements Timing {
  readonly missesMost = 200;
  /** The stores that are being scaled in. PD lifts their `remove-peer` limit. */
  readonly drained: Set<number>;
  /** The length of a time slice, in which each store receives a few copies. */
  sliceMs = 1;
  /** The number of moves that began although a store's limit was used up. An invariant requires it to be 0. */
  overruns = 0;
  /** For each store index, the disk bandwidth that writes leave for snapshots. */
  readonly spareBytesPerSecond: Float64Array;
  private readonly down: Set<number>;
  /** The earliest times at which each store can receive, give up and send its next copy. */
  private readonly takes: Float64Array;
  private readonly gives: Float64Array;
  private readonly sends: Float64Array;
  /** The earliest time at which PD can run the next operator of each kind. */
  private readonly runs = { replica: 0, region: 0 };
  /** The limits of each store, in peers per minute. */
  private rates: readonly Readonly<Record<LimitKind, number>>[] = [];
  /** Set in the constructor, so that V8 does not treat the field as an int32 (see `timeMs` in `World`). */
  private nowMs: number;
  private endMs: number;

  constructor(
    private cluster: Description,
    private readonly weight: number,
  ) {
    [this.nowMs, this.endMs] = [0, 0];
    const { stores } = cluster;
    const placesOf = (isMeant: (store: DescribedStore) => boolean) =>
      new Set(stores.flatMap((store, storeIndex) => (isMeant(store) ? [storeIndex] : [])));
    this.drained = placesOf(({ state }) => state === 'Offline');
    this.down = placesOf(({ node }) => absentNodes(cluster).silent.has(node));
    this.spareBytesPerSecond = new Float64Array(stores.length).fill(Number.POSITIVE_INFINITY);
    this.takes = new Float64Array(stores.length);
    this.gives = new Float64Array(stores.length);
    this.sends = new Float64Array(stores.length);
    this.configure(cluster);
  }

  /** Applies the limits of this description from now on. */
  configure(cluster: Description): void {
    const { stores, storeLimits, data } = cluster;
    this.cluster = cluster;
    this.rates = stores.map(({ store, node }) => {
      const rateOf = (kind: LimitKind) => {
        const limit =
          storeLimits(store.id, kind) ?? defaultPeersPerMinute[node.role === 'tiflash' ? 'tiflash' : 'tikv'];
        return limit <= 0 || limit >= unlimitedPeersPerMinute ? Number.POSITIVE_INFINITY : limit;
      };
      return { 'add-peer': rateOf('add-peer'), 'remove-peer': rateOf('remove-peer') };
    });
    const held = (data.regions * 3) / Math.max(1, stores.length * this.weight);
    const quickestMs = Math.min(...stores.map((_, storeIndex) => this.takeMs(storeIndex, usualSize)));
    this.sliceMs = Math.ceil(Math.max(operatorMs, quickestMs * Math.max(1, Math.floor(held / slicesMost))));
  }

  /** Marks a store as down or up. Removing a copy from a down store costs only a fifth as much of its limit. */
  setDown(storeIndex: number, isDown: boolean): void {
    if (isDown) this.down.add(storeIndex);
    else this.down.delete(storeIndex);
  }

  open(nowMs: number, endMs = nowMs + this.sliceMs): void {
    this.nowMs = nowMs;
    this.endMs = endMs;
    for (const kind of ['replica', 'region'] as const) this.runs[kind] = Math.max(this.runs[kind], nowMs);
    for (const times of [this.takes, this.gives, this.sends]) {
      for (let storeIndex = 0; storeIndex < times.length; storeIndex++)
        times[storeIndex] = Math.max(times[storeIndex] ?? 0, nowMs);
    }
  }

  /** Lifts all limits, so that PD's checkers report only permanent obstacles. */
  lift(): void {
    this.endMs = Number.POSITIVE_INFINITY;
  }

  hasRoom(storeIndex: number): boolean {
    return (this.takes[storeIndex] ?? 0) < this.endMs;
  }

  canGive(storeIndex: number): boolean {
    return (this.gives[storeIndex] ?? 0) < this.endMs;
  }

  canRun(kind: Kind): boolean {
    return this.runs[kind] < this.endMs;
  }

  /** Schedules a move and returns its start and end. Each limit has its own clock, so waiting for one spares the others. */
  move({ kind, sender, target, source, size }: Move): Trip {
    if (!this.hasRoom(target) || !this.canGive(source)) this.overruns++;
    const givenMs = this.gives[source] ?? this.nowMs;
    if (source >= 0) this.gives[source] = givenMs + this.limitMs(source, 'remove-peer') * size.regions;
    if (target < 0) return { fromMs: givenMs, toMs: givenMs };
    const fromMs = Math.max(givenMs, this.runs[kind], this.takes[target] ?? 0, this.sends[sender] ?? 0);
    this.runs[kind] += this.runMs(kind, size);
    this.takes[target] = (this.takes[target] ?? 0) + this.takeMs(target, size);
    if (sender >= 0) this.sends[sender] = (this.sends[sender] ?? 0) + this.copyMsAt(sender) * size.bytes;
    return { fromMs, toMs: fromMs + this.copyMsAt(target) * size.bytes + operatorMs };
  }

  /** True if a limit is used up for this slice, so that blocked moves can still run later. */
  get isUsedUp(): boolean {
    const isFull = (_: number, storeIndex: number) => !this.hasRoom(storeIndex) || !this.canGive(storeIndex);
    return !this.canRun('replica') || !this.canRun('region') || this.takes.some(isFull);
  }

  /** Returns the limit that these moves keep busy for the longest time. */
  limitOf(moves: readonly Move[]): Limit | undefined {
    const copies = moves.filter(({ target }) => target >= 0);
    const byStore = (name: Limit['name'], end: 'target' | 'source' | 'sender') => {
      const counts = new Map<number, number>();
      const isRate = name === 'add-peer' || name === 'remove-peer';
      for (const { [end]: place, size } of name === 'remove-peer' ? moves : copies)
        if (place >= 0) counts.set(place, (counts.get(place) ?? 0) + (isRate ? size.regions : size.bytes));
      const most = Math.max(...counts.values());
      // Count only the busy stores, because balancing also moves a few copies on others.
      const stores = [...counts.values()].filter((count) => count > most / 4).length;
      return [...counts].map(([storeIndex, count]) => ({
        limit: {
          name,
          value: isRate ? this.rateOf(storeIndex, name) : this.snapshotRateAt(storeIndex),
          stores,
        },
        busyMs: count * (isRate ? this.limitMs(storeIndex, name) : this.copyMsAt(storeIndex)),
      }));
    };
    const ofPd = (['replica', 'region'] as const).map((kind) => ({
      limit: { name: `${kind}-schedule-limit` as const, value: this.operatorsOf(kind), stores: 0 },
      busyMs: copies.reduce((sum, move) => (move.kind === kind ? sum + this.runMs(kind, move.size) : sum), 0),
    }));
    const all = [
      ...byStore('add-peer', 'target'),
      ...byStore('remove-peer', 'source'),
      ...byStore('snapshots', 'target'),
      ...byStore('snapshots', 'sender'),
      ...ofPd,
    ];
    return all.sort((a, b) => b.busyMs - a.busyMs).find(({ busyMs }) => busyMs > 0)?.limit;
  }

  private snapshotRateAt(storeIndex: number): number {
    return Math.min(
      this.cluster.snapshotBytesPerSecond,
      this.spareBytesPerSecond[storeIndex] ?? Number.POSITIVE_INFINITY,
    );
  }

  private copyMsAt(storeIndex: number): number {
    return (this.cluster.data.copyBytes * this.weight * 1000) / this.snapshotRateAt(storeIndex);
  }

  private rateOf(storeIndex: number, kind: LimitKind): number {
    const rate = this.rates[storeIndex]?.[kind] ?? Number.POSITIVE_INFINITY;
    if (kind === 'add-peer') return rate;
    if (this.drained.has(storeIndex)) return Number.POSITIVE_INFINITY;
    return this.down.has(storeIndex) ? rate / downStoreCost : rate;
  }

  private limitMs(storeIndex: number, kind: LimitKind): number {
    return (60_000 / this.rateOf(storeIndex, kind)) * this.weight;
  }

  private takeMs(storeIndex: number, { regions, bytes }: Size): number {
    return Math.max(this.copyMsAt(storeIndex) * bytes, this.limitMs(storeIndex, 'add-peer') * regions);
  }

  private operatorsOf(kind: Kind): number {
    const { replicaScheduleLimit, regionScheduleLimit } = this.cluster.view.config.schedule;
    return kind === 'replica' ? replicaScheduleLimit : regionScheduleLimit;
  }

  private runMs(kind: Kind, { regions, bytes }: Size): number {
    return (
      (operatorMs * this.weight * regions + this.copyMsAt(-1) * bytes) / Math.max(1, this.operatorsOf(kind))
    );
  }
}
