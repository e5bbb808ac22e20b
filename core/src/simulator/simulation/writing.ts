/**
 * Connects the simulated writes to the rest of the simulation: failures affect the writes, and the writes affect PD and
 * the records.
 * - "Flows" are the current write rates. They stay constant until the next step.
 * - The "series" is the result's curve of the writes over time.
 */

import type { Node } from '../../model/description/nodes';
import { type Service, stopsService } from '../../model/results/service';
import type { SeriesPoint } from '../../model/results/simulation/writes-result';
import type { StoreFigures } from '../pd/store-figures';
import type { World } from '../pd/world';
import type { WriteRefusal } from '../writes/spread';
import type { Conditions, Writes } from '../writes/writes';
import { blocksWrites } from './blocked-requests';
import { CurveRecorder } from './curve';
import type { Faults } from './faults';
import type { Ledger } from './ledger';
import type { Pd } from './pd';
import type { SimulatedReplication } from './replication';
import type { Script } from './script/script';

/** The part of `Stage` that writes need. */
interface StagePart {
  readonly script: Script;
  readonly pd: Pd;
  readonly world: World;
  readonly ledger: Ledger;
  readonly faults: Faults;
  readonly replication: SimulatedReplication | undefined;
  readonly before: readonly StoreFigures[];
  readonly periods: readonly {
    readonly service: Service;
    readonly behindCut: { readonly mid: number } | undefined;
    readonly serving: readonly Node[];
  }[];
  readonly nowMs: number;
  storesOf(nodes: Iterable<Node>): { readonly storeIndex: number }[];
  update(): void;
}

/**
 * The maximum number of points in the series. This leaves room for a point at every event, because a scenario has at
 * most 200 events.
 */
const maxPoints = 500;

/**
 * PD tries to balance a store again once its data has changed by this fraction of its used bytes or of its free bytes,
 * whichever is less. Smaller changes are ignored, because searching for moves is expensive.
 */
const noticeable = { ofUsed: 0.1, ofFree: 0.02 };

/** Advances the writes step by step, in time with the rest of the simulation. */
export class WriteSteps {
  /** The nodes whose disks the writes have filled. */
  readonly fullNodes = new Set<Node>();
  /** Counts the changes that may make other Regions hot. The hot-region scheduler runs again after each increase. */
  changes = 0;
  private readonly curve = new CurveRecorder<Omit<SeriesPoint, 'tMs'>>();
  /** The times that the scenario's expectations refer to. */
  private readonly expectationTimes: ReadonlySet<unknown>;
  /** For each store index, the used bytes when PD last tried to balance it. */
  private readonly balancedBytes: number[];
  /** The value of `Garbage.addedBytes` at the previous step. A lower value now means that space was reclaimed. */
  private lastAddedBytes = 0;
  /** True if the flows must be recomputed. */
  private isStale = true;
  /** True if an event happens now, so that the series must keep a point for this time. */
  private isEvent = true;

  constructor(
    private readonly stage: StagePart,
    readonly writes: Writes,
  ) {
    const { pd, ledger } = stage;
    this.expectationTimes = new Set(stage.script.expectations.flatMap(({ at, fromMs }) => [at, fromMs]));
    this.balancedBytes = stage.before.map(({ usedBytes }) => usedBytes);
    pd.listeners.add((_, done, isRepair) => {
      writes.noteMove(done);
      // Growth through balancing must not trigger more balancing, so add the moved bytes to the target's baseline.
      if (!isRepair && done.target >= 0)
        this.balancedBytes[done.target] =
          (this.balancedBytes[done.target] ?? 0) + stage.world.bytesOf([done]);
    });
    writes.pieces.listeners.push((parent, child) => {
      const lacksCopy = ledger.inherit(child.id, parent.id);
      // PD's pending work for a Region applies to both parts of a split.
      if (lacksCopy || !pd.patrol.isIdle) pd.patrol.enqueue([child.id]);
      // A single Region that receives a share of the inserts may become hot.
      if (child.share > 0 && child.regions < 2) this.changes++;
    });
  }

  /** Applies the writes up to now. Call it before any change that the writes depend on. */
  advance(): void {
    const { pd, ledger } = this.stage;
    this.isStale = true;
    if (!this.writes.advance(this.conditions())) return;
    ledger.followWrites();
    pd.rebalance(this.unevenStores());
  }

  /**
   * Returns the ids of the stores that have grown noticeably since PD last tried to balance them. Returns all ids if
   * reclaimed space has made a store noticeably smaller.
   */
  private unevenStores(): number[] {
    const { world } = this.stage;
    const isFreed = this.writes.garbage.addedBytes < this.lastAddedBytes;
    let hasShrunk = false;
    const grown = world.now.stores.filter(({ usedBytes, availableBytes, capacityBytes }, storeIndex) => {
      const free = capacityBytes > 0 ? availableBytes : Number.POSITIVE_INFINITY;
      const change = usedBytes - (this.balancedBytes[storeIndex] ?? 0);
      if (Math.abs(change) <= Math.min(noticeable.ofUsed * usedBytes, noticeable.ofFree * free)) return false;
      this.balancedBytes[storeIndex] = usedBytes;
      hasShrunk ||= change < 0 && isFreed;
      return change > 0;
    });
    this.lastAddedBytes = this.writes.garbage.addedBytes;
    return (hasShrunk ? world.now.stores : grown).map(({ id }) => id);
  }

  /** Applies the writes up to an event, and adds a point for that event to the series. */
  beforeEvent(): void {
    this.advance();
    this.isEvent = true;
    this.changes++;
  }

  /** Recomputes the flows if a step is due or something has changed. `untilMs` is the end of the simulation, if known. */
  step(untilMs: number | undefined): void {
    const { stage, writes } = this;
    const { nowMs } = stage;
    this.isEvent ||= this.expectationTimes.has(nowMs);
    if (
      !this.isStale &&
      !this.isEvent &&
      nowMs < writes.nextMs &&
      nowMs < (untilMs ?? Number.POSITIVE_INFINITY)
    )
      return;
    this.advance();
    stage.world.effort.add('region', stage.world.regions.length);
    writes.followStores();
    this.followDisks();
    // `offered` is the write rate that the applications send, in bytes per second.
    const offeredBefore = writes.flows?.offered ?? 0;
    const flows = writes.solve(this.conditions(), untilMs);
    const takePoint = () => writes.record.point(flows);
    const hasLoadJumped = Math.abs(flows.offered - offeredBefore) > 0.05 * offeredBefore;
    if (hasLoadJumped) this.changes++;
    // `pin` adds a point that is never dropped, and `offer` adds one only if a sample is due.
    if (this.isEvent || hasLoadJumped || nowMs === untilMs) this.curve.pin({ tMs: nowMs, ...takePoint() });
    else this.curve.offer(nowMs, takePoint);
    [this.isStale, this.isEvent] = [false, false];
    stage.world.receiveHeartbeats();
  }

  /** Returns the series at the end of the simulation. If it must be thinned, the points at the script's events are kept. */
  series(): SeriesPoint[] {
    const { stage, writes } = this;
    const { flows } = writes;
    const points =
      flows === undefined ? [] : this.curve.finish(stage.nowMs, () => writes.record.point(flows));
    const keptTimes = new Set([
      0,
      stage.nowMs,
      ...this.expectationTimes,
      ...stage.script.steps.map(({ atMs }) => atMs),
    ]);
    const stride = Math.ceil(points.length / Math.max(1, maxPoints - keptTimes.size - 1));
    return points.filter(({ tMs }, index) => keptTimes.has(tMs) || index % stride === 0);
  }

  /** Transfers the leaders of stores that have become full to writable stores, as TiKV does. */
  private followDisks(): void {
    const { stage, fullNodes } = this;
    const { world, pd } = stage;
    let hasChanged = false;
    for (const { storeIndex, isFull } of this.writes.disks) {
      const node = pd.described.stores[storeIndex]?.node;
      if (node === undefined || isFull === fullNodes.has(node)) continue;
      hasChanged = true;
      if (isFull) fullNodes.add(node);
      else fullNodes.delete(node);
      pd.keepLeadersOff(storeIndex, isFull, 'written');
    }
    if (!hasChanged) return;
    for (const { storeIndex } of stage.storesOf(fullNodes)) pd.evict(storeIndex, world.leadersOn(storeIndex));
    pd.reconsiderLeaders();
    stage.update();
  }

  private conditions(): Conditions {
    const { stage } = this;
    const { pd, faults, replication } = stage;
    const period = stage.periods.at(-1);
    const blocked = new Map<number, WriteRefusal>();
    const slowness = new Map<number, number>();
    for (const { failure, nodes } of faults.active) {
      const { how } = failure;
      for (const { storeIndex } of stage.storesOf(nodes)) {
        if (blocksWrites(failure))
          blocked.set(storeIndex, how.kind === 'fullDisk' ? 'disk-space' : 'unavailable');
        else if (how.kind === 'slowDisk') slowness.set(storeIndex, how.factor);
      }
    }
    return {
      described: pd.described,
      // The share of the requests that reach TiKV.
      served: period === undefined ? 1 : stopsService(period.service) ? 0 : 1 - (period.behindCut?.mid ?? 0),
      serving: stage.periods.at(-1)?.serving ?? stage.script.start.nodes,
      isPdWorking: pd.hasMajority && !pd.described.view.config.schedule.haltScheduling,
      blocked,
      waitsForSite: replication && ((region, writing) => replication.blocksWrites(region, writing)),
      slowness,
    };
  }
}
