/**
 * Models how fast PD and TiKV move copies: store limits, concurrent operators, and the speed of snapshots, which
 * TiKV's setting, the network, the links and the disks limit. Time passes in slices. A move may start if none of its
 * limits is used up for the current slice.
 */

import { groupBy } from '../../base/collections/maps';
import {
  defaultPeersPerMinute,
  removalCost,
  storeLimitCost,
  unlimitedPeersPerMinute,
} from '../../engines/placement/controller/store-limit';
import { absentNodes } from '../../model/description/absent-nodes';
import type { Description } from '../../model/description/describe';
import type { LimitKind } from '../../model/description/settings/store-limits';
import type { DescribedStore } from '../../model/description/stores';
import { roundedUpBandwidth } from '../../model/network/links';
import type { StoreSpeed } from '../../model/sizing/store-speeds';
import { initialSize, type RegionScale } from './holdings';
import { Lines, type SnapshotTransfer } from './lines';

/**
 * The time that an operator spends waiting for heartbeats between its steps. It is our estimate from PD's push
 * intervals.
 */
const operatorMs = 1000;

/**
 * The most slices that refilling a whole store should take. Slices are lengthened to stay near this number, because
 * more slices add little accuracy.
 */
const maxSlices = 100;

/**
 * A store gets no further copies while its last one waits behind this many on a link. So PD does not run far ahead of
 * the snapshots, and a second link to the store does not fall idle.
 */
const queuedCopiesMost = 10;

/** The interval in which a copy is transferred, in ms from the failure. */
export interface TransferTime {
  readonly fromMs: number;
  readonly toMs: number;
  /** The interval over which the target's limit spreads the real copies that this one stands for. */
  readonly paced?: readonly [fromMs: number, toMs: number] | undefined;
}

/** The kind of an operator, which decides its limit: a checker's repair (`replica`) or a scheduler's move (`region`). */
export type MoveKind = 'replica' | 'region';

/** The stores of one operator, as store indexes. -1 means that the operator has no such store. */
export interface Move {
  readonly kind: MoveKind;
  /** The store of the Region's leader, which sends the snapshot. */
  readonly sender: number;
  /** The store that receives a copy (`target`), and the store that gives one up (`source`). */
  readonly target: number;
  readonly source: number;
  readonly size: RegionScale;
}

/** A bottleneck of moves: a setting or a part of the hardware, its value, and the number of stores on which it applies. */
export interface PaceLimit {
  readonly name:
    | 'add-peer'
    | 'remove-peer'
    | 'snapshots'
    | 'link'
    | StoreSpeed['limit']
    | `${MoveKind}-schedule-limit`;
  /** The value in peers per minute, bytes per second, or concurrent operators. */
  readonly value: number;
  readonly stores: number;
  /** Only for a link: its ends, and the bytes per second from which another limit takes its place. */
  readonly link?: { readonly between: readonly [string, string]; readonly enough: number };
}

/** Decides when operators run. Stores are identified by their index. */
export interface Timing {
  /** Starts a new time slice, which renews the limits. */
  open(nowMs: number): void;
  /** Returns true if a store can receive one more copy now. */
  canReceive(storeIndex: number): boolean;
  /** Returns true if one more copy may leave a store now. */
  canGive(storeIndex: number): boolean;
  /** Returns true if PD can start one more operator of this kind now. */
  canRun(kind: MoveKind): boolean;
  move(move: Move): TransferTime;
  /** PD's scan of the Regions stops for the current slice once limits have blocked this many Regions in a row. */
  readonly maxMisses: number;
}

/**
 * The cost of removing a peer from a down store, as a fraction of the normal cost. The Region size of 96 MiB is
 * arbitrary: only very small Regions have a different cost.
 */
const downStoreCost = removalCost(96, true) / storeLimitCost(96);

/** A `Timing` that follows PD's limits and the bandwidth of snapshots. */
export class Pace implements Timing {
  readonly maxMisses = 200;
  /** The stores that are being scaled in. PD lifts their `remove-peer` limit. */
  readonly drained: Set<number>;
  /** The number of moves that began although a store's limit was used up. An invariant requires it to be 0. */
  overruns = 0;
  /** The disk bandwidth that is not used by writes and is free for snapshots, by store index. */
  readonly spareBytesPerSecond: Float64Array;
  readonly lines: Lines;
  /** For each store, the time that its last copy took on a link. It is 0 if no link limited that copy. */
  private readonly lineMs: Float64Array;
  private readonly down: Set<number>;
  /** The earliest times at which each store can receive, give up and send its next copy. */
  private readonly nextReceiveMs: Float64Array;
  private readonly nextRemoveMs: Float64Array;
  private readonly nextSendMs: Float64Array;
  /** The earliest time at which PD can run the next operator of each kind. */
  private readonly nextOperatorMs = { replica: 0, region: 0 };
  /** The limits of each store, in peers per minute. */
  private rates: readonly Readonly<Record<LimitKind, number>>[] = [];
  /** The number of copies that a store receives in a slice. */
  private copiesPerSlice = 1;
  /** The time in which the quickest store receives a few copies. */
  private shortestSliceMs = 1;
  /** The same time for each store that its hardware slows down. Other stores have the shortest slice. */
  private sliceMsByStore: readonly number[] = [];
  /** What the hardware of each store allows. */
  private speeds: readonly (StoreSpeed | undefined)[] = [];
  /**
   * The start and the end of the current slice. They are set in the constructor, because V8 would treat a field that
   * is initialised to 0 as an int32.
   */
  private nowMs: number;
  private endMs: number;

  constructor(
    private described: Description,
    /** The number of real copies that one simulated copy represents. It takes as long to move as all of them. */
    private readonly weight: number,
  ) {
    [this.nowMs, this.endMs] = [0, 0];
    const { stores } = described;
    const storeIndexesWhere = (matches: (store: DescribedStore) => boolean) =>
      new Set(stores.flatMap((store, storeIndex) => (matches(store) ? [storeIndex] : [])));
    this.drained = storeIndexesWhere(({ state }) => state === 'Offline');
    this.down = storeIndexesWhere(({ node }) => absentNodes(described).silent.has(node));
    this.spareBytesPerSecond = new Float64Array(stores.length).fill(Number.POSITIVE_INFINITY);
    this.nextReceiveMs = new Float64Array(stores.length);
    this.nextRemoveMs = new Float64Array(stores.length);
    this.nextSendMs = new Float64Array(stores.length);
    this.lineMs = new Float64Array(stores.length);
    this.lines = new Lines(described);
    this.configure(described);
  }

  /** Applies the limits of this description from now on. */
  configure(described: Description): void {
    const { stores, storeLimits, data } = described;
    this.described = described;
    this.speeds = stores.map(({ node }) => described.hardware.get(node.id)?.copySpeed);
    this.rates = stores.map(({ store, node }) => {
      const rateOf = (kind: LimitKind) => {
        const limit =
          storeLimits(store.id, kind) ?? defaultPeersPerMinute[node.role === 'tiflash' ? 'tiflash' : 'tikv'];
        return limit <= 0 || limit >= unlimitedPeersPerMinute ? Number.POSITIVE_INFINITY : limit;
      };
      return { 'add-peer': rateOf('add-peer'), 'remove-peer': rateOf('remove-peer') };
    });
    // This estimates the simulated copies on a store, assuming three replicas.
    const copiesPerStore = (data.regions * 3) / Math.max(1, stores.length * this.weight);
    // A slice lasts as long as the quickest store takes to receive one copy, or several copies if a store holds many.
    const quickestMs = Math.min(...stores.map((_, storeIndex) => this.receiveMs(storeIndex, initialSize)));
    this.copiesPerSlice = Math.max(1, Math.floor(copiesPerStore / maxSlices));
    const sliceFor = (copyMs: number) => Math.ceil(Math.max(operatorMs, copyMs * this.copiesPerSlice));
    this.shortestSliceMs = sliceFor(quickestMs);
    this.sliceMsByStore = stores.map((_, storeIndex) =>
      sliceFor(Math.max(quickestMs, (data.copyBytes * this.weight * 1000) / this.hardwareRateAt(storeIndex))),
    );
  }

  /**
   * The length of the next time slice. It suits the quickest store that was receiving in the last one. Otherwise a
   * machine that is a hundred times slower than the others would take a hundred times as many slices. The same holds for
   * the stores that take turns on a link.
   */
  get sliceMs(): number {
    const isReceiving = (storeIndex: number) => (this.nextReceiveMs[storeIndex] ?? 0) > this.nowMs;
    const onLines = this.lineMs.filter((ms, storeIndex) => ms > 0 && isReceiving(storeIndex)).length;
    const receiving = this.sliceMsByStore
      .map((ms, storeIndex) =>
        Math.max(ms, Math.ceil((this.lineMs[storeIndex] ?? 0) * onLines * this.copiesPerSlice)),
      )
      .filter((_, storeIndex) => isReceiving(storeIndex));
    return receiving.length === 0 ? this.shortestSliceMs : Math.min(...receiving);
  }

  /** Marks a store as down or up. Removing a copy from a down store costs only a fifth as much of its limit. */
  setDown(storeIndex: number, isDown: boolean): void {
    if (isDown) this.down.add(storeIndex);
    else this.down.delete(storeIndex);
  }

  open(nowMs: number, endMs = nowMs + this.sliceMs): void {
    this.nowMs = nowMs;
    this.endMs = endMs;
    for (const kind of ['replica', 'region'] as const)
      this.nextOperatorMs[kind] = Math.max(this.nextOperatorMs[kind], nowMs);
    for (const times of [this.nextReceiveMs, this.nextRemoveMs, this.nextSendMs]) {
      for (let storeIndex = 0; storeIndex < times.length; storeIndex++)
        times[storeIndex] = Math.max(times[storeIndex] ?? 0, nowMs);
    }
  }

  /** Lifts all limits, so that PD's checkers report only permanent obstacles. */
  lift(): void {
    this.endMs = Number.POSITIVE_INFINITY;
  }

  canReceive(storeIndex: number): boolean {
    return (this.nextReceiveMs[storeIndex] ?? 0) < this.endMs;
  }

  canGive(storeIndex: number): boolean {
    return (this.nextRemoveMs[storeIndex] ?? 0) < this.endMs;
  }

  canRun(kind: MoveKind): boolean {
    return this.nextOperatorMs[kind] < this.endMs;
  }

  /**
   * Schedules a move and returns its start and end. Each limit keeps its own next free time, so a move that waits for
   * one limit does not use up the others.
   */
  move(move: Move): TransferTime {
    const { kind, sender, target, source, size } = move;
    if (!this.canReceive(target) || !this.canGive(source)) this.overruns++;
    const removalMs = this.nextRemoveMs[source] ?? this.nowMs;
    if (source >= 0)
      this.nextRemoveMs[source] = removalMs + this.limitMs(source, 'remove-peer') * size.regions;
    if (target < 0) return { fromMs: removalMs, toMs: removalMs };
    const onLine = this.lines.send(this.snapshotOf(move), this.nowMs);
    const fromMs = Math.max(
      removalMs,
      onLine.fromMs,
      this.nextOperatorMs[kind],
      this.nextReceiveMs[target] ?? 0,
      this.nextSendMs[sender] ?? 0,
    );
    this.nextOperatorMs[kind] += this.runMs(move);
    const pacedFromMs = this.nextReceiveMs[target] ?? 0;
    const paced = [pacedFromMs, pacedFromMs + this.receiveMs(target, size)] as const;
    this.nextReceiveMs[target] = Math.max(paced[1], onLine.fromMs - queuedCopiesMost * onLine.ms);
    this.lineMs[target] = onLine.ms;
    if (sender >= 0)
      this.nextSendMs[sender] = (this.nextSendMs[sender] ?? 0) + this.copyMsAt(sender) * size.bytes;
    return { fromMs, toMs: fromMs + Math.max(this.transferMs(move), onLine.ms) + operatorMs, paced };
  }

  /** True if a limit is used up for this slice. A blocked move may then succeed in a later slice. */
  get isUsedUp(): boolean {
    const isFull = (_: number, storeIndex: number) =>
      !this.canReceive(storeIndex) || !this.canGive(storeIndex);
    return !this.canRun('replica') || !this.canRun('region') || this.nextReceiveMs.some(isFull);
  }

  /** Returns the bottleneck of these moves: the limit that is busy longest. */
  limitOf(moves: readonly Move[]): PaceLimit | undefined {
    const transfers = moves.filter(({ target }) => target >= 0);
    // Returns, for each store on one side of the moves, its limit and how long the moves keep that limit busy.
    const byStore = (name: PaceLimit['name'], side: 'target' | 'source' | 'sender') => {
      // How much each store moves: Regions for a store limit, and bytes for snapshots. Both are relative to the initial
      // size of a simulated Region.
      const amounts = new Map<number, number>();
      const isStoreLimit = name === 'add-peer' || name === 'remove-peer';
      for (const { [side]: storeIndex, size } of name === 'remove-peer' ? moves : transfers)
        if (storeIndex >= 0)
          amounts.set(
            storeIndex,
            (amounts.get(storeIndex) ?? 0) + (isStoreLimit ? size.regions : size.bytes),
          );
      const maxAmount = Math.max(...amounts.values());
      // Count only the busy stores, because balancing also moves a few copies on others.
      const busyStores = [...amounts].flatMap(([storeIndex, amount]) =>
        amount > maxAmount / 4 ? storeIndex : [],
      );
      // One slow machine must not be reported as the speed of all.
      const nameAt = (storeIndex: number) => (isStoreLimit ? name : this.snapshotLimitAt(storeIndex));
      const busyByName = groupBy(busyStores, nameAt);
      return [...amounts].map(([storeIndex, amount]) => ({
        limit: {
          name: nameAt(storeIndex),
          value: isStoreLimit ? this.rateOf(storeIndex, name) : this.snapshotRateAt(storeIndex),
          stores: busyByName.get(nameAt(storeIndex))?.length ?? 1,
        },
        busyMs: amount * (isStoreLimit ? this.limitMs(storeIndex, name) : this.copyMsAt(storeIndex)),
      }));
    };
    const scheduleLimits = (['replica', 'region'] as const).map((kind) => ({
      limit: { name: `${kind}-schedule-limit` as const, value: this.maxOperatorsOf(kind), stores: 0 },
      busyMs: transfers.reduce((sum, move) => (move.kind === kind ? sum + this.runMs(move) : sum), 0),
    }));
    const candidates = [
      ...byStore('add-peer', 'target'),
      ...byStore('remove-peer', 'source'),
      ...byStore('snapshots', 'target'),
      ...byStore('snapshots', 'sender'),
      ...scheduleLimits,
    ];
    const slowest = candidates.sort((a, b) => b.busyMs - a.busyMs).find(({ busyMs }) => busyMs > 0);
    const line = this.lines.busiestFor(transfers.map((move) => this.snapshotOf(move)));
    if (slowest === undefined || line === undefined || line.busyMs <= slowest.busyMs) return slowest?.limit;
    const { between, bandwidth } = line.lane;
    const enough = roundedUpBandwidth((bandwidth * line.busyMs) / slowest.busyMs);
    return { name: 'link', value: bandwidth, stores: 0, link: { between, enough } };
  }

  private snapshotOf({ sender, target, size }: Move): SnapshotTransfer {
    return { sender, target, bytes: this.described.data.copyBytes * this.weight * size.bytes };
  }

  /** Returns the bytes a second that a store's network and disk allow. A stated 0 counts as 1, to keep times finite. */
  hardwareRateAt(storeIndex: number): number {
    return Math.max(1, this.speeds[storeIndex]?.bytesPerSecond ?? Number.POSITIVE_INFINITY);
  }

  /** Returns the bytes a second at which a store sends or receives snapshots. */
  snapshotRateAt(storeIndex: number): number {
    return Math.min(
      this.described.snapshotBytesPerSecond,
      this.hardwareRateAt(storeIndex),
      this.spareBytesPerSecond[storeIndex] ?? Number.POSITIVE_INFINITY,
    );
  }

  /** Returns what sets that rate. In a tie it is the hardware, because a higher setting would not help. */
  private snapshotLimitAt(storeIndex: number): PaceLimit['name'] {
    const [rate, speed] = [this.snapshotRateAt(storeIndex), this.speeds[storeIndex]];
    if (speed !== undefined && speed.bytesPerSecond <= rate) return speed.limit;
    if (rate === this.described.snapshotBytesPerSecond) return 'snapshots';
    // The writes leave only a part of the disk's speed.
    return speed?.limit === 'iops' ? 'iops' : 'disk-bandwidth';
  }

  /** Returns how long the snapshot of a move takes, at the speed of its slower end. */
  private transferMs({ sender, target, size }: Move): number {
    return Math.max(this.copyMsAt(target), sender < 0 ? 0 : this.copyMsAt(sender)) * size.bytes;
  }

  /** Returns how long a store takes to send or receive one simulated copy. */
  private copyMsAt(storeIndex: number): number {
    return (this.described.data.copyBytes * this.weight * 1000) / this.snapshotRateAt(storeIndex);
  }

  private rateOf(storeIndex: number, kind: LimitKind): number {
    const rate = this.rates[storeIndex]?.[kind] ?? Number.POSITIVE_INFINITY;
    if (kind === 'add-peer') return rate;
    if (this.drained.has(storeIndex)) return Number.POSITIVE_INFINITY;
    return this.down.has(storeIndex) ? rate / downStoreCost : rate;
  }

  /** Returns how much of a store's limit one simulated copy uses, as a time. */
  private limitMs(storeIndex: number, kind: LimitKind): number {
    return (60_000 / this.rateOf(storeIndex, kind)) * this.weight;
  }

  private receiveMs(storeIndex: number, { regions, bytes }: RegionScale): number {
    return Math.max(this.copyMsAt(storeIndex) * bytes, this.limitMs(storeIndex, 'add-peer') * regions);
  }

  private maxOperatorsOf(kind: MoveKind): number {
    const { replicaScheduleLimit, regionScheduleLimit } = this.described.view.config.schedule;
    return kind === 'replica' ? replicaScheduleLimit : regionScheduleLimit;
  }

  /** Returns a move's duration, divided by the number of operators of its kind that PD runs at once. */
  private runMs(move: Move): number {
    return (
      (operatorMs * this.weight * move.size.regions + this.transferMs(move)) /
      Math.max(1, this.maxOperatorsOf(move.kind))
    );
  }
}
