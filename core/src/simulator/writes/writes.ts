/** Simulates writes as flows whose rates are constant within each time step. Single rows are not simulated. */

import { sum } from '../../base/collections/sum';
import { randomStream } from '../../base/random';
import type { Description } from '../../model/description/describe';
import type { Node } from '../../model/description/nodes';
import { logRuleOf } from '../../model/disks/kept-log';
import type { RegionLayout } from '../pd/layout/regions';
import type { Move, Pace } from '../pd/pace';
import type { World } from '../pd/world';
import { assignRegions } from './assign-regions';
import { Absences } from './catch-up';
import { Costs } from './costs';
import { SimulatedDisk } from './disk';
import { type Flows, flowsOf } from './flows';
import { Garbage } from './garbage';
import { gatesOf } from './gates';
import { Merges } from './merges';
import { partsOf } from './parts';
import { Pieces } from './pieces';
import { WriteRecord } from './record';
import type { BlockedStores, WaitsForSite } from './spread';
import { loadStreams, noReads, planStreams, type WriteLoad } from './streams';

export interface Writing {
  /** True if the plan's writes and growth continue throughout. */
  readonly isPlanned: boolean;
  /** The tables that the scenario names. */
  readonly tables: ReadonlySet<string>;
  /**
   * A table to shard from the start, to test whether sharding would spread its rising keys, such as auto-increment ids.
   */
  readonly sharded?: { readonly table: string; readonly shards: number };
}

/** The state of the cluster, as far as writes depend on it. */
export interface Conditions {
  /** The cluster with the current settings. */
  readonly described: Description;
  /** The share of the requests that reach TiKV. */
  readonly served: number;
  readonly serving: readonly Node[];
  /** True if PD can allocate ids for splits and can merge Regions. */
  readonly isPdWorking: boolean;
  /** The stores that cannot write because of a failure, by store index. */
  readonly blocked: BlockedStores;
  /** The factor by which a failure slows the disk of a store, by store index. */
  readonly slowness: ReadonlyMap<number, number>;
  readonly waitsForSite: WaitsForSite;
}

/**
 * The limits on the length of a step:
 * - `minSteps`: a simulation has at least this many steps.
 * - `diskShare`: steps get shorter as a disk nears a space limit, but may always fill this share of the disk.
 * - `storeShare`: in one step, rising keys add at most this share to a store's data.
 */
const stepLimits = { minSteps: 200, diskShare: 0.001, storeShare: 0.05 };

export class Writes {
  readonly costs: Costs;
  readonly pieces: Pieces;
  readonly merges: Merges;
  readonly garbage: Garbage;
  /** Tracks what the stores miss while they are down. */
  readonly absences: Absences;
  readonly record: WriteRecord;
  /** The disk of each store, by store index. */
  readonly disks: readonly SimulatedDisk[];
  /** The loads of the scenario's `do: write` events. */
  readonly loads: WriteLoad[] = [];
  flows: Flows | undefined;
  /** The time at which the rates must be recomputed. */
  nextMs = 0;
  private lastMs = 0;
  private stepSeconds = 1;
  /** True if, since the disks were last measured, a copy has moved to a disk without room for all of it. */
  private hasFilledDisk = false;

  constructor(
    private readonly world: World,
    private readonly pace: Pace,
    layout: RegionLayout,
    readonly writing: Writing,
    {
      start,
      described,
      seed,
    }: { readonly start: Description; readonly described: Description; readonly seed: number },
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
    // A tail is a point in a key range where rising keys arrive. Sharding multiplies the number of tails.
    const [rows] = writing.sharded ? this.pieces.rangesOf(writing.sharded.table) : [];
    for (const piece of rows?.pieces ?? []) piece.tails *= writing.sharded?.shards ?? 1;
    this.pieces.publish();
    world.resetBaseline();
    this.merges = new Merges(world, this.pieces);
    this.garbage = new Garbage(this.pieces, this.merges, costs);
    this.absences = new Absences(world, this.pieces, logRuleOf(start));
    this.disks = described.stores.map(
      (_, storeIndex) => new SimulatedDisk(world, storeIndex, described, costs),
    );
    this.record = new WriteRecord(world, this.disks);
    this.measure();
  }

  /**
   * Returns the time at which the last work in progress ends by itself: a load, garbage collection, merges, or the
   * catch-up of a store that has returned.
   */
  busyUntilMs(described: Description): number {
    const ends = [
      this.garbage.nextMs(this.world.nowMs, this.lifeMs(described)),
      this.merges.nextMs,
      ...this.loads.map(({ toMs }) => toMs),
      ...[...this.absences.caughtUp.values()].map(({ endsMs }) => endsMs),
    ];
    return Math.max(0, ...ends.filter(Number.isFinite));
  }

  /**
   * True if no bytes were lost or invented. The pieces must add up to the initial data plus inserts minus freed bytes,
   * and the stores' data must add up to all copies of the pieces.
   */
  get isConserved(): boolean {
    const { world, pieces } = this;
    const allPieces = pieces.ranges.flatMap((range) => range.pieces);
    const expected = this.costs.dataBytes + this.record.inserted + this.garbage.addedBytes;
    const copies = (id: number) =>
      world.regions[id - 1]?.peers.filter(({ isWitness }) => !isWitness).length ?? 0;
    const isNear = (a: number, b: number) =>
      Math.abs(a - b) <= 1e-6 * Math.max(a, b, this.costs.dataBytes) + 1;
    const heldCopies = sum(this.disks.map(({ storeIndex }) => world.copiesSizeOn(storeIndex)));
    return (
      isNear(sum(allPieces.map(({ bytes }) => bytes)), expected) &&
      isNear(
        heldCopies * pieces.initialRegionBytes,
        sum(allPieces.map(({ id, bytes }) => copies(id) * bytes)),
      )
    );
  }

  /** Records the disk traffic of a moved copy, which one disk has read and another has written. */
  noteMove({ sender, target, size }: Move): void {
    this.hasFilledDisk ||= (this.disks[target]?.roomBytes ?? 0) < 0;
    for (const disk of target < 0 ? [] : [this.disks[sender], this.disks[target]])
      if (disk !== undefined) disk.snapshotBytes += this.world.copyBytesAt(disk.storeIndex) * size.bytes;
  }

  /** Applies the writes since the last step. Returns true if the data has changed. */
  advance({ described, isPdWorking }: Conditions): boolean {
    const { flows, pieces, lastMs } = this;
    const { nowMs } = this.world;
    if (flows === undefined || nowMs <= lastMs) return this.hasFilledDisk && this.measure();
    const seconds = (nowMs - lastMs) / 1000;
    let overwritten = 0;
    for (const piece of flows.pieces) {
      if (piece.inserts > 0) pieces.add(piece, piece.inserts * seconds);
      overwritten += piece.updates * seconds;
      this.absences.recordWrites(piece, seconds);
    }
    for (const disk of this.disks) {
      const rate = flows.copies[disk.storeIndex] ?? 0;
      disk.compaction.advance(rate, disk.traffic, seconds);
      disk.writtenBytes += rate * seconds;
    }
    this.record.inserted += flows.accepted * seconds - overwritten;
    this.record.add(flows, seconds, this.costs);
    this.garbage.collect(lastMs, nowMs, this.lifeMs(described), overwritten);
    if (isPdWorking) pieces.split();
    this.merges.run(described, lastMs, isPdWorking);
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
    const keptLogs = this.absences.keptLogs();
    // A Write Node misses no bytes on its disk, because its copies are in S3.
    for (const disk of this.disks)
      disk.measure(
        world.diskBytesAt(disk.storeIndex) && this.absences.missedBytes(disk.storeIndex),
        keptLogs[disk.storeIndex] ?? 0,
      );
    world.renewStores();
    for (const disk of this.disks) disk.noteCause();
    return hasChanged;
  }

  /** Starts the catch-up of the stores that have returned, and returns their indexes. */
  followStores(): number[] {
    const returned = this.absences.follow((storeIndex, together) => {
      const leaders = this.disks.map((disk) => this.world.leadersOn(disk.storeIndex));
      const lineRate = this.pace.lines.catchUpRate(storeIndex, together, leaders);
      const spareBandwidth = this.pace.spareBytesPerSecond[storeIndex] ?? Number.POSITIVE_INFINITY;
      // `hot_region_bytes` is the rate at which one thread applies the Raft log, and a store has two such threads.
      const logRate = Math.min(
        2 * this.costs.figure('hot_region_bytes'),
        this.pace.hardwareRateAt(storeIndex),
        lineRate,
        spareBandwidth / (this.disks[storeIndex]?.traffic.trafficPerByte ?? 1),
      );
      return { log: logRate, snapshots: Math.min(lineRate, this.pace.snapshotRateAt(storeIndex)) };
    });
    if (returned.length > 0) this.measure();
    return returned;
  }

  /** Computes the flows from now on, and how long they last. `untilMs` is the end of the simulation, if known. */
  solve(conditions: Conditions, untilMs: number | undefined): Flows {
    const { world, pieces, costs, disks } = this;
    const { described, served, slowness } = conditions;
    const { nowMs } = world;
    const maxStepMs = Math.max(1000, (untilMs ?? 4 * nowMs) / stepLimits.minSteps);
    // The plan's rates are taken over this span, which assumes that the next step is as long as the last one.
    const span = [nowMs, nowMs + Math.min(maxStepMs, Math.max(1000, 1000 * this.stepSeconds))] as const;
    const planned = this.writing.isPlanned
      ? planStreams(described, span, pieces, costs)
      : { streams: [], reads: noReads };
    const loads = this.loads.filter(({ toMs }) => toMs > nowMs);
    const streams = [...planned.streams, ...loads.flatMap((load) => loadStreams(load, pieces, costs))];
    const leaders = sum(disks.map(({ storeIndex }) => world.leadersOn(storeIndex)));
    const readShareOf = (storeIndex: number) => world.leadersOn(storeIndex) / (leaders || 1);
    const blocked = new Map(conditions.blocked);
    for (const disk of disks) {
      disk.updateTraffic(
        slowness.get(disk.storeIndex) ?? 1,
        planned.reads.diskBytesPerSecond * readShareOf(disk.storeIndex),
      );
      if (disk.isFull) blocked.set(disk.storeIndex, 'disk-space');
    }
    for (const piece of this.flows?.pieces ?? []) {
      piece.inserts = 0;
      piece.updates = 0;
    }
    const flows = flowsOf(world, streams, costs, {
      served,
      gates: gatesOf(described)(conditions.serving),
      reads: planned.reads,
      readShare: readShareOf,
      blocked,
      storesOnMachine: (storeIndex) => disks[storeIndex]?.storesOnMachine ?? 1,
      waitsForSite: conditions.waitsForSite,
      cores: (storeIndex) => {
        const cores = disks[storeIndex]?.cores ?? Number.POSITIVE_INFINITY;
        // Writes still get a tenth of the cores if reads alone would use all of them.
        return Math.max(cores / 10, cores - planned.reads.cores * readShareOf(storeIndex));
      },
      admitted: (storeIndex, rate) =>
        disks[storeIndex]?.compaction.admitted(rate, disks[storeIndex].traffic) ?? 1,
    });
    for (const disk of disks) {
      this.pace.spareBytesPerSecond[disk.storeIndex] = disk.snapshotBandwidthBeside(
        flows.copies[disk.storeIndex] ?? 0,
      );
      disk.checkSpeed(flows.copies[disk.storeIndex] ?? 0, flows.cores[disk.storeIndex] ?? 0);
      if (disk.isFull && flows.offered > 0) disk.refusesAtMs ??= nowMs;
    }
    // The length of the step depends on the logs that are about to grow, so those pieces must be listed already.
    for (const piece of flows.pieces) this.absences.recordWrites(piece, 0);
    this.flows = flows;
    this.lastMs = nowMs;
    const remainingSeconds = ((untilMs ?? nowMs) - nowMs) / 1000;
    const hasWrites = streams.length > 0;
    // The step lasts until the rates change, from 100 ms up to `maxStepMs`. It ends earlier if a load ends, if a store
    // has caught up, or if garbage collection or merges are due.
    this.nextMs = Math.min(
      nowMs +
        Math.ceil(
          Math.max(
            100,
            Math.min(
              maxStepMs,
              hasWrites ? 1000 * this.secondsToChange(flows, described, remainingSeconds) : maxStepMs,
            ),
          ),
        ),
      ...loads.map(({ toMs }) => toMs),
      this.absences.nextMs,
      this.garbage.nextMs(nowMs, this.lifeMs(described)),
      Math.max(nowMs + 1000, this.merges.nextMs),
    );
    return flows;
  }

  /** Returns the seconds until a piece must split, a disk reaches a limit, or flow control starts. */
  private secondsToChange(flows: Flows, { view }: Description, remainingSeconds: number): number {
    const { world, pieces } = this;
    const tailBytes = this.tailBytes(flows, view.config.schedule.lowSpaceRatio, remainingSeconds);
    let [seconds, inserts, allWrites] = [Number.POSITIVE_INFINITY, 0, 0];
    for (const piece of flows.pieces) {
      inserts += piece.inserts;
      allWrites += piece.inserts + piece.updates;
      const { splitBytes } = piece.range;
      // A piece with a single tail may grow by `tailBytes` in one step, and any other piece by half its size.
      const stepBytes =
        piece.tails === 1 ? Math.max(tailBytes, splitBytes) : Math.max(piece.bytes, splitBytes) / 2;
      seconds = Math.min(seconds, stepBytes / piece.inserts);
    }
    const [keptLogs, keptLogsSoon] = [this.absences.keptLogs(), this.absences.keptLogs(1)];
    for (const disk of this.disks) {
      const { storeIndex } = disk;
      const rate = flows.copies[storeIndex] ?? 0;
      if (rate === 0) continue;
      seconds = Math.min(seconds, disk.compaction.secondsToChange(rate, disk.traffic));
      if (disk.isFull) continue;
      const capacity = world.space.capacityOf(storeIndex);
      // These are the bytes left until PD counts the disk as low on space. A negative value is ignored.
      const toLowSpace =
        disk.roomBytes < Number.POSITIVE_INFINITY
          ? world.space.freeBytes(storeIndex) - (1 - view.config.schedule.lowSpaceRatio) * capacity
          : -1;
      const logRate = (keptLogsSoon[storeIndex] ?? 0) - (keptLogs[storeIndex] ?? 0);
      const room = Math.min(disk.roomBytes, toLowSpace < 0 ? disk.roomBytes : toLowSpace);
      seconds = Math.min(
        seconds,
        disk.secondsToFill(
          room,
          stepLimits.diskShare * capacity,
          rate,
          pieces.onDisk((rate * inserts) / allWrites) + logRate,
        ),
      );
    }
    return seconds;
  }

  /**
   * Returns the bytes that a tail may add to its stores in one step, before PD can spread them. The amount shrinks near
   * a disk's limit and near the end of the simulation, because a large step would then make a store look too full.
   */
  private tailBytes({ copies, accepted }: Flows, lowSpaceRatio: number, remainingSeconds: number): number {
    const { world, pieces } = this;
    let maxBytes = Number.POSITIVE_INFINITY;
    for (const { storeIndex, roomBytes } of this.disks) {
      if (!copies[storeIndex]) continue;
      const room = Math.min(
        roomBytes,
        (lowSpaceRatio - world.space.usedShare(storeIndex)) * world.space.capacityOf(storeIndex) -
          world.space.reservedOn(storeIndex),
      );
      maxBytes = Math.min(maxBytes, stepLimits.storeShare * world.figuresOf(storeIndex).usedBytes, room / 4);
    }
    return Math.max(
      pieces.targetPieceBytes,
      Math.min(maxBytes / pieces.onDisk(1), (accepted * remainingSeconds) / 2),
    );
  }

  /** Returns how long old versions of rows are kept. */
  private lifeMs({ gcLifeMs }: Description): number {
    return gcLifeMs ?? 1000 * this.costs.figure('gc_life_time');
  }
}
