/** Connects the writes to the simulation: writes react to failures, and PD and the records react to writes. */

import type { Node } from '../../model/description/nodes';
import { type Service, stopsService } from '../../model/results/service';
import type { SeriesPoint } from '../../model/results/writes-result';
import type { Moment } from '../pd/moment';
import type { World } from '../pd/world';
import type { WriteRefusal } from '../writes/spread';
import type { Conditions, Writes } from '../writes/writes';
import { blocksWrites } from './blocked-requests';
import { Curve } from './curve';
import type { Faults } from './faults';
import type { Ledger } from './ledger';
import type { Pd } from './pd';
import type { Replication } from './replication';
import type { Script } from './script/script';

/** The part of `Stage` that writes need. */
interface Surroundings {
  readonly script: Script;
  readonly pd: Pd;
  readonly world: World;
  readonly ledger: Ledger;
  readonly faults: Faults;
  readonly replication: Replication | undefined;
  readonly before: readonly Moment[];
  readonly periods: readonly {
    readonly service: Service;
    readonly cutOff: number;
    readonly serving: readonly Node[];
  }[];
  readonly nowMs: number;
  storesOf(nodes: Iterable<Node>): { readonly place: number }[];
  update(): void;
}

/** The most points in a series. Every event has a point, and a scenario has at most 200 events. */
const pointsMost = 500;

/** Searching for moves is expensive, so PD retries a store only after it changes by this share of its used or free bytes. */
const noticeable = { ofUsed: 0.1, ofFree: 0.02 };

export class WriteSteps {
  /** The nodes whose disks the writes have filled. */
  readonly full = new Set<Node>();
  /** A counter of the changes after which different Regions may be hot. */
  changes = 0;
  private readonly curve = new Curve<Omit<SeriesPoint, 'tMs'>>();
  /** The times that expectations name. */
  private readonly asked: ReadonlySet<unknown>;
  /** For each store index, the used bytes when PD last tried to balance it. */
  private readonly balancedBytes: number[];
  private addedBytes = 0;
  private isStale = true;
  private isEvent = true;

  constructor(
    private readonly stage: Surroundings,
    readonly writes: Writes,
  ) {
    const { pd, ledger } = stage;
    this.asked = new Set(stage.script.expectations.flatMap(({ at, fromMs }) => [at, fromMs]));
    this.balancedBytes = stage.before.map(({ usedBytes }) => usedBytes);
    pd.listeners.add((_, done, isRepair) => {
      writes.noteMove(done);
      // A store that balancing has just chosen as a target need not be tried as a source.
      if (!isRepair && done.target >= 0)
        this.balancedBytes[done.target] =
          (this.balancedBytes[done.target] ?? 0) + stage.world.bytesOf([done]);
    });
    writes.pieces.listeners.push((parent, child) => {
      const lacks = ledger.inherit(child.id, parent.id);
      // PD's pending work for a Region applies to both parts of a split.
      if (lacks || !pd.patrol.isIdle) pd.patrol.enlist([child.id]);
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
   * Returns the ids of the stores that grew noticeably since PD last tried them, or of all stores if space was
   * reclaimed.
   */
  private unevenStores(): number[] {
    const { world } = this.stage;
    const isFreed = this.writes.garbage.addedBytes < this.addedBytes;
    let hasShrunk = false;
    const grown = world.now.stores.filter(({ usedBytes, availableBytes, capacityBytes }, storeIndex) => {
      const free = capacityBytes > 0 ? availableBytes : Number.POSITIVE_INFINITY;
      const change = usedBytes - (this.balancedBytes[storeIndex] ?? 0);
      if (Math.abs(change) <= Math.min(noticeable.ofUsed * usedBytes, noticeable.ofFree * free)) return false;
      this.balancedBytes[storeIndex] = usedBytes;
      hasShrunk ||= change < 0 && isFreed;
      return change > 0;
    });
    this.addedBytes = this.writes.garbage.addedBytes;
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
    this.isEvent ||= this.asked.has(nowMs);
    if (
      !this.isStale &&
      !this.isEvent &&
      nowMs < writes.nextMs &&
      nowMs < (untilMs ?? Number.POSITIVE_INFINITY)
    )
      return;
    this.advance();
    writes.followStores(stage.pd.cluster);
    this.followDisks();
    const offered = writes.flows?.offered ?? 0;
    const flows = writes.solve(this.conditions(), untilMs);
    const take = () => writes.record.point(flows);
    const startsOrEnds = Math.abs(flows.offered - offered) > 0.05 * offered;
    if (startsOrEnds) this.changes++;
    if (this.isEvent || startsOrEnds || nowMs === untilMs) this.curve.pin({ tMs: nowMs, ...take() });
    else this.curve.offer(nowMs, take);
    [this.isStale, this.isEvent] = [false, false];
    stage.world.receiveHeartbeats();
  }

  /** Returns the series at the end of the simulation. If it must be thinned, the points at the script's events are kept. */
  series(): SeriesPoint[] {
    const { stage, writes } = this;
    const { flows } = writes;
    const all = flows === undefined ? [] : this.curve.finish(stage.nowMs, () => writes.record.point(flows));
    const kept = new Set([0, stage.nowMs, ...this.asked, ...stage.script.steps.map(({ atMs }) => atMs)]);
    const every = Math.ceil(all.length / Math.max(1, pointsMost - kept.size - 1));
    return all.filter(({ tMs }, at) => kept.has(tMs) || at % every === 0);
  }

  /** Transfers the leaders of stores that have become full to writable stores, as TiKV does. */
  private followDisks(): void {
    const { stage, full } = this;
    const { world, pd } = stage;
    let hasChanged = false;
    for (const { place, isFull } of this.writes.disks) {
      const node = pd.cluster.stores[place]?.node;
      if (node === undefined || isFull === full.has(node)) continue;
      hasChanged = true;
      if (isFull) full.add(node);
      else full.delete(node);
      pd.keepLeadersOff(place, isFull, 'written');
    }
    if (!hasChanged) return;
    for (const { place } of stage.storesOf(full)) pd.evict(place, world.leadersOn(place));
    pd.reconsiderLeaders();
    stage.update();
  }

  private conditions(): Conditions {
    const { stage } = this;
    const { pd, faults, replication } = stage;
    const scene = stage.periods.at(-1);
    const blocked = new Map<number, WriteRefusal>();
    const slowness = new Map<number, number>();
    for (const { failure, nodes } of faults.lasting) {
      const { how } = failure;
      for (const { place } of stage.storesOf(nodes)) {
        if (blocksWrites(failure)) blocked.set(place, how.kind === 'fullDisk' ? 'disk-space' : 'unavailable');
        else if (how.kind === 'slowDisk') slowness.set(place, how.factor);
      }
    }
    return {
      cluster: pd.cluster,
      served: scene === undefined ? 1 : stopsService(scene.service) ? 0 : 1 - scene.cutOff,
      serving: stage.periods.at(-1)?.serving ?? stage.script.start.nodes,
      isPdWorking: pd.hasMajority && !pd.cluster.view.config.schedule.haltScheduling,
      blocked,
      blocks: replication && ((region, writing) => replication.blocks(region, writing)),
      slowness,
    };
  }
}
