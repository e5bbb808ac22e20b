/** Simulates writes as flows with constant rates from one step to the next. Single rows are not simulated. */

import { sum } from '../../base/collections/sum';
import { randomStream } from '../../base/random';
import type { Description } from '../../model/description/describe';
import type { Node } from '../../model/description/nodes';
import type { Layout } from '../pd/layout/regions';
import type { Move, Pace } from '../pd/pace';
import type { World } from '../pd/world';
import { assignRegions } from './assign-regions';
import { Absences } from './catch-up';
import { Costs } from './costs';
import { Disk } from './disk';
import { type Flows, flowsOf } from './flows';
import { Garbage } from './garbage';
import { gatesOf } from './gates';
import { Merges } from './merges';
import { partsOf } from './parts';
import { Pieces } from './pieces';
import { WriteRecord } from './record';
import type { BlockedStores, Blocks } from './spread';
import { type Load, loadStreams, noReads, planStreams } from './streams';

export interface Writing {
  /** True if the plan's writes and growth continue throughout. */
  readonly isPlanned: boolean;
  /** The tables that the scenario names. */
  readonly tables: ReadonlySet<string>;
  /** A table whose rising keys are sharded from the start, in order to try that advice. */
  readonly sharded?: { readonly table: string; readonly shards: number };
}

/** The state of the cluster, as far as writes depend on it. */
export interface Conditions {
  /** The cluster with the current settings. */
  readonly cluster: Description;
  /** The share of the requests that reach TiKV. */
  readonly served: number;
  readonly serving: readonly Node[];
  /** True if PD can allocate ids for splits, and can merge. */
  readonly isPdWorking: boolean;
  /** By store index: the stores that a failure stops from writing, and the factors by which other disks are slowed. */
  readonly blocked: BlockedStores;
  readonly slowness: ReadonlyMap<number, number>;
  readonly blocks: Blocks;
}

/**
 * The limits on a step. There are at least `least` steps. A disk near a limit advances by at least `diskShare` of its
 * size, and rising keys add at most `storeShare` to a store's data.
 */
const steps = { least: 200, diskShare: 0.001, storeShare: 0.05 };

export class Writes {
  readonly costs: Costs;
  readonly pieces: Pieces;
  readonly merges: Merges;
  readonly garbage: Garbage;
  readonly absences: Absences;
  readonly record: WriteRecord;
  /** The disk of each store, by store index. */
  readonly disks: readonly Disk[];
  readonly loads: Load[] = [];
  flows: Flows | undefined;
  /** The time at which the rates must be recomputed. */
  nextMs = 0;
  private lastMs = 0;
  private stepSeconds = 1;
  /** True if, since the disks were last measured, a copy has moved to a disk without room for all of it. */
  private hasFilledDisk = false;
  private readonly tiflashScale: number;

  constructor(
    private readonly world: World,
    private readonly pace: Pace,
    layout: Layout,
    readonly writing: Writing,
    {
      start,
      cluster,
      seed,
    }: { readonly start: Description; readonly cluster: Description; readonly seed: number },
  ) {
    const costs = new Costs(start);
    const copyBytes = start.data.copyBytes * world.weight;
    const parts = partsOf(start, costs, writing.tables, !layout.isDumped);
    this.costs = costs;
    this.pieces = new Pieces(world, parts, start.view.config.regionLimits, {
      diskPerByte: costs.diskPerByte,
      copyBytes,
    });
    assignRegions(world, layout, this.pieces, randomStream(seed, 'tables'));
    const [rows] = writing.sharded ? this.pieces.rangesOf(writing.sharded.table) : [];
    for (const piece of rows?.pieces ?? []) piece.tails *= writing.sharded?.shards ?? 1;
    this.pieces.publish();
    world.countFromNow();
    // The description includes TiKV's Raft log in a copy's bytes. Here the log is separate, and TiFlash has none.
    this.tiflashScale =
      (start.data.regions * start.data.copyBytes) / (costs.dataBytes * costs.diskPerByte) || 1;
    this.merges = new Merges(world, this.pieces);
    this.garbage = new Garbage(this.pieces, this.merges, costs);
    this.absences = new Absences(world, this.pieces, cluster.raftstore);
    this.disks = cluster.stores.map((_, storeIndex) => new Disk(world, storeIndex, cluster, costs));
    this.record = new WriteRecord(world, this.disks);
    this.measure();
  }

  /** Returns the end of the work in progress that ends by itself: a load, garbage collection, merges, or a catch-up. */
  busyUntilMs(cluster: Description): number {
    const ends = [
      this.garbage.nextMs(this.world.nowMs, this.lifeMs(cluster)),
      this.merges.nextMs,
      ...this.loads.map(({ toMs }) => toMs),
      ...[...this.absences.caughtUp.values()].map(({ endsMs }) => endsMs),
    ];
    return Math.max(0, ...ends.filter(Number.isFinite));
  }

  /**
   * True if bytes are conserved: the pieces hold the initial data plus inserts minus freed bytes, and the stores hold
   * the pieces.
   */
  get isConserved(): boolean {
    const { world, pieces } = this;
    const all = pieces.ranges.flatMap((range) => range.pieces);
    const expected = this.costs.dataBytes + this.record.inserted + this.garbage.addedBytes;
    const copies = (id: number) =>
      world.regions[id - 1]?.peers.filter(({ isWitness }) => !isWitness).length ?? 0;
    const isNear = (a: number, b: number) =>
      Math.abs(a - b) <= 1e-6 * Math.max(a, b, this.costs.dataBytes) + 1;
    const held = sum(this.disks.map(({ place }) => world.copiesOn(place)));
    return (
      isNear(sum(all.map(({ bytes }) => bytes)), expected) &&
      isNear(held * pieces.usualBytes, sum(all.map(({ id, bytes }) => copies(id) * bytes)))
    );
  }

  /** Records the disk traffic of a moved copy, which one disk has read and another has written. */
  noteMove({ sender, target, size }: Move): void {
    this.hasFilledDisk ||= (this.disks[target]?.roomBytes ?? 0) < 0;
    for (const disk of target < 0 ? [] : [this.disks[sender], this.disks[target]])
      if (disk !== undefined) disk.snapshotBytes += this.world.copyBytesAt(disk.place) * size.bytes;
  }

  /** Applies the writes since the last step. Returns true if the data has changed. */
  advance({ cluster, isPdWorking }: Conditions): boolean {
    const { flows, pieces, lastMs } = this;
    const { nowMs } = this.world;
    if (flows === undefined || nowMs <= lastMs) return this.hasFilledDisk && this.measure();
    const seconds = (nowMs - lastMs) / 1000;
    let overwritten = 0;
    for (const piece of flows.pieces) {
      if (piece.inserts > 0) pieces.add(piece, piece.inserts * seconds);
      overwritten += piece.updates * seconds;
      this.absences.note(piece, seconds);
    }
    for (const disk of this.disks) {
      const rate = flows.copies[disk.place] ?? 0;
      disk.compaction.advance(rate, disk.traffic, seconds);
      disk.writtenBytes += rate * seconds;
    }
    this.record.inserted += flows.accepted * seconds - overwritten;
    this.record.add(flows, seconds, this.costs);
    this.garbage.collect(lastMs, nowMs, this.lifeMs(cluster), overwritten);
    if (isPdWorking) pieces.split();
    this.merges.run(cluster, lastMs, isPdWorking);
    for (const disk of this.disks)
      [disk.snapshotRate, disk.snapshotBytes] = [disk.snapshotBytes / seconds, 0];
    [this.lastMs, this.stepSeconds] = [nowMs, seconds];
    return this.measure();
  }

  /** Updates `World` with the contents of the disks. Returns true if the data has changed. */
  measure(): boolean {
    const { world } = this;
    const hasChanged = this.pieces.publish();
    this.hasFilledDisk = false;
    for (const disk of this.disks) {
      const { place } = disk;
      disk.measure(
        (world.diskBytesAt(place) && this.absences.missedBytes(place)) -
          (disk.isTikv ? 0 : (this.tiflashScale - 1) * world.copiesBytesOn(place)),
      );
    }
    world.renewStores();
    return hasChanged;
  }

  /** Starts the catch-up of the stores that have returned, and returns their indexes. */
  followStores({ snapshotBytesPerSecond }: Description): number[] {
    const returned = this.absences.follow((storeIndex) => {
      const spare = this.pace.spareBytesPerSecond[storeIndex] ?? Number.POSITIVE_INFINITY;
      // A store applies logs with two threads, and `hot_region_bytes` is the rate of one thread.
      const log = Math.min(
        2 * this.costs.figure('hot_region_bytes'),
        spare / (this.disks[storeIndex]?.traffic.work ?? 1),
      );
      return { log, snapshots: Math.min(snapshotBytesPerSecond, spare) };
    });
    if (returned.length > 0) this.measure();
    return returned;
  }

  /** Computes the flows from now on, and how long they last. `untilMs` is the end of the simulation, if known. */
  solve(conditions: Conditions, untilMs: number | undefined): Flows {
    const { world, pieces, costs, disks } = this;
    const { cluster, served, slowness } = conditions;
    const { nowMs } = world;
    const longestMs = Math.max(1000, (untilMs ?? 4 * nowMs) / steps.least);
    const span = [nowMs, nowMs + Math.min(longestMs, Math.max(1000, 1000 * this.stepSeconds))] as const;
    const plan = this.writing.isPlanned
      ? planStreams(cluster, span, pieces, costs)
      : { streams: [], reads: noReads };
    const loads = this.loads.filter(({ toMs }) => toMs > nowMs);
    const streams = [...plan.streams, ...loads.flatMap((load) => loadStreams(load, pieces, costs))];
    const leaders = sum(disks.map(({ place }) => world.leadersOn(place)));
    const readsOf = (storeIndex: number) => world.leadersOn(storeIndex) / (leaders || 1);
    const blocked = new Map(conditions.blocked);
    for (const disk of disks) {
      disk.load(slowness.get(disk.place) ?? 1, plan.reads.diskBytesPerSecond * readsOf(disk.place));
      if (disk.isFull) blocked.set(disk.place, 'disk-space');
    }
    for (const piece of this.flows?.pieces ?? []) {
      piece.inserts = 0;
      piece.updates = 0;
    }
    const flows = flowsOf(world, streams, costs, {
      served,
      gates: gatesOf(cluster)(conditions.serving),
      reads: plan.reads,
      readShare: readsOf,
      blocked,
      storesOnMachine: (storeIndex) => disks[storeIndex]?.storesOnMachine ?? 1,
      blocks: conditions.blocks,
      cores: (storeIndex) => {
        const cores = disks[storeIndex]?.cores ?? Number.POSITIVE_INFINITY;
        // Writes still get a tenth of the cores if reads alone would use all of them.
        return Math.max(cores / 10, cores - plan.reads.cores * readsOf(storeIndex));
      },
      admitted: (storeIndex, rate) =>
        disks[storeIndex]?.compaction.admitted(rate, disks[storeIndex].traffic) ?? 1,
    });
    for (const disk of disks) {
      this.pace.spareBytesPerSecond[disk.place] = disk.spareBeside(flows.copies[disk.place] ?? 0);
      disk.carry(flows.copies[disk.place] ?? 0, flows.cores[disk.place] ?? 0);
      if (disk.isFull && flows.offered > 0) disk.refusesAtMs ??= nowMs;
    }
    this.flows = flows;
    this.lastMs = nowMs;
    const leftSeconds = ((untilMs ?? nowMs) - nowMs) / 1000;
    const isChanging = streams.length > 0;
    this.nextMs = Math.min(
      nowMs +
        Math.ceil(
          Math.max(
            100,
            Math.min(
              longestMs,
              isChanging ? 1000 * this.secondsToChange(flows, cluster, leftSeconds) : longestMs,
            ),
          ),
        ),
      ...loads.map(({ toMs }) => toMs),
      this.garbage.nextMs(nowMs, this.lifeMs(cluster)),
      Math.max(nowMs + 1000, this.merges.nextMs),
    );
    return flows;
  }

  /** Returns the seconds until a piece must split, a disk reaches a limit, or flow control starts. */
  private secondsToChange(flows: Flows, { view }: Description, leftSeconds: number): number {
    const { world, pieces } = this;
    const tailBytes = this.tailBytes(flows, view.config.schedule.lowSpaceRatio, leftSeconds);
    let [seconds, inserts, all] = [Number.POSITIVE_INFINITY, 0, 0];
    for (const piece of flows.pieces) {
      inserts += piece.inserts;
      all += piece.inserts + piece.updates;
      const { splitBytes } = piece.range;
      // A few Regions with many inserts must be simulated split by split.
      const step =
        piece.tails === 1 ? Math.max(tailBytes, splitBytes) : Math.max(piece.bytes, splitBytes) / 2;
      seconds = Math.min(seconds, step / piece.inserts);
    }
    for (const disk of this.disks) {
      const { place } = disk;
      const rate = flows.copies[place] ?? 0;
      if (rate === 0) continue;
      seconds = Math.min(seconds, disk.compaction.secondsToChange(rate, disk.traffic));
      if (disk.isFull) continue;
      const capacity = world.capacityOf(place);
      const toLowSpace =
        disk.roomBytes < Number.POSITIVE_INFINITY
          ? world.freeBytes(place) - (1 - view.config.schedule.lowSpaceRatio) * capacity
          : -1;
      const room = Math.min(disk.roomBytes, toLowSpace < 0 ? disk.roomBytes : toLowSpace);
      seconds = Math.min(
        seconds,
        disk.secondsToFill(room, steps.diskShare * capacity, rate, pieces.onDisk((rate * inserts) / all)),
      );
    }
    return seconds;
  }

  /**
   * Returns the bytes that rising keys may add to their stores in one step, before PD spreads them. The amount is
   * smaller near a limit and near the end, where it would make a store look too full.
   */
  private tailBytes({ copies, accepted }: Flows, lowSpaceRatio: number, leftSeconds: number): number {
    const { world, pieces } = this;
    let most = Number.POSITIVE_INFINITY;
    for (const { place, roomBytes } of this.disks) {
      if (!copies[place]) continue;
      const room = Math.min(roomBytes, (lowSpaceRatio - world.usedShare(place)) * world.capacityOf(place));
      most = Math.min(most, steps.storeShare * world.momentOf(place).usedBytes, room / 4);
    }
    return Math.max(pieces.quantumBytes, Math.min(most / pieces.onDisk(1), (accepted * leftSeconds) / 2));
  }

  private lifeMs({ gcLifeMs }: Description): number {
    return gcLifeMs ?? 1000 * this.costs.figure('gc_life_time');
  }
}
