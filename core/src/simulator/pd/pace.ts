/**
 * How fast PD and TiKV move copies: store limits, operators that run at once, and the bandwidth of snapshots. A played
 * copy stands for several, and takes as long as all of them.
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

/** Heartbeats between the steps of an operator. Ours, from PD's push intervals. */
const operatorMs = 1000;

/** Slices in which a store takes as many copies as it has: more tell little more. */
const slicesMost = 100;

/** When a copy is on its way. Times in ms from the failure. */
export interface Trip {
  readonly fromMs: number;
  readonly toMs: number;
}

export type Kind = 'replica' | 'region';

/** The stores of one operator, by their places; -1 where it has none. */
export interface Move {
  readonly kind: Kind;
  /** The leader, which sends the snapshot. */
  readonly sender: number;
  /** The store that gets a copy, and the one that gives one up. */
  readonly target: number;
  readonly source: number;
  readonly size: Size;
}

/** What moves wait for: a setting with its value, and on how many stores it counts. */
export interface Limit {
  readonly name: 'add-peer' | 'remove-peer' | 'snapshots' | `${Kind}-schedule-limit`;
  /** Peers a minute, bytes a second, or operators at once. */
  readonly value: number;
  readonly stores: number;
}

/** What decides when operators run. Stores go by their places. */
export interface Timing {
  /** A moment, or a slice of time, for which limits are open anew. */
  open(nowMs: number): void;
  /** Whether a store takes one more copy now. */
  hasRoom(storeIndex: number): boolean;
  /** Whether one more copy may leave a store now. */
  canGive(storeIndex: number): boolean;
  canRun(kind: Kind): boolean;
  move(move: Move): Trip;
  /** Regions in a row that no store can take at the moment: the slice ends with them. */
  readonly missesMost: number;
}

/** Turns in which a store takes as many copies as it has. It passes the low-space line by no more than one turn brings. */
const turnsMost = 40;

/** Where only the outcome counts. Stores take turns all the same, as limits make them: else one would get all copies. */
export class InTurns implements Timing {
  readonly missesMost = 4;
  private readonly taken = new Map<number, number>();
  private readonly takesMost: number;

  /** `copies`: of all stores. */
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

/** Of any Region that is not small. */
const downStoreCost = removalCost(96, true) / limitCost(96);

export class Pace implements Timing {
  readonly missesMost = 200;
  /** Stores that are scaled in: PD lifts their limit for copies that leave. */
  readonly drained: Set<number>;
  /** Within a slice of time each store takes some copies. */
  sliceMs = 1;
  /** Moves that began although a store's limit was used up; an invariant of every play says that there are none. */
  overruns = 0;
  /** By place: the bytes a second that writes leave of a disk for snapshots. */
  readonly spareBytesPerSecond: Float64Array;
  private readonly down: Set<number>;
  /** When each store can take the next copy, give one up, and send one. */
  private readonly takes: Float64Array;
  private readonly gives: Float64Array;
  private readonly sends: Float64Array;
  /** When PD can run the next operator of a kind. */
  private readonly runs = { replica: 0, region: 0 };
  /** Peers a minute of each store. */
  private rates: readonly Readonly<Record<LimitKind, number>>[] = [];
  /** Set in the constructor, for the same reason as the time of `World`. */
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

  /** The limits of this description count from now on. */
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

  /** A copy on a store that is down costs a fifth of its limit. */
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

  /** Opens all limits: whoever asks PD now learns what is in its way for good. */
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

  /** When an operator begins, and when it is done. Each limit has its own clock: waiting for one does not use up the others. */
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

  /** Whether a limit is used up for now: what waits for it will be helped later. */
  get isUsedUp(): boolean {
    const isFull = (_: number, storeIndex: number) => !this.hasRoom(storeIndex) || !this.canGive(storeIndex);
    return !this.canRun('replica') || !this.canRun('region') || this.takes.some(isFull);
  }

  /** The limit that these moves keep busy for the longest time. */
  limitOf(moves: readonly Move[]): Limit | undefined {
    const copies = moves.filter(({ target }) => target >= 0);
    const byStore = (name: Limit['name'], end: 'target' | 'source' | 'sender') => {
      const counts = new Map<number, number>();
      const isRate = name === 'add-peer' || name === 'remove-peer';
      for (const { [end]: place, size } of name === 'remove-peer' ? moves : copies)
        if (place >= 0) counts.set(place, (counts.get(place) ?? 0) + (isRate ? size.regions : size.bytes));
      const most = Math.max(...counts.values());
      // Balancing touches other stores too, a little.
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
