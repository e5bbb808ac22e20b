/**
 * Runs a script in virtual time: starts its steps, lets PD work between them, and skips periods in which nothing
 * happens.
 */

import { type Layout, sampleSize } from '../pd/layout/regions';
import type { Sample } from './curve';
import type { Process } from './event-queue';
import { awaitingDownStores, fail, heal } from './failures';
import { levellingHotSpots } from './hot-spots';
import { operating, progressOf } from './operations';
import { Probes } from './probes';
import type { ExpectedOutage } from './reweighting';
import type { Script } from './script/script';
import { type Progress, Stage } from './stage';

export interface SimulationRun {
  /** The final state of the simulation. */
  readonly stage: Stage;
  /** The progress of each operation of the script. */
  readonly operations: readonly Progress[];
  readonly probes: Probes;
  readonly curve: readonly Sample[];
  readonly horizonMs: number;
  /** True if the time ran out while something was still in progress. */
  readonly isCutShort: boolean;
}

/**
 * Returns the number of Regions to simulate for a script; each may represent several. A dump gets the largest sample,
 * because its Regions are picked and not balanced, so a small sample would make even stores look uneven.
 */
export function simulatedRegions({ start, cluster, writing }: Script): number {
  const stores = cluster.stores.length;
  if (start.regions?.isWhole !== true) return sampleSize(stores);
  // Use fewer Regions with writes, because each step then iterates over all of them.
  return writing === undefined ? sampleSize(Number.POSITIVE_INFINITY) : sampleSize(Math.max(128, stores));
}

/** The time that is still shown after the last event. */
const quietMs = 10 * 60_000;

/** Simulates a script for at most `mostMs`. Yields the completed fraction every few milliseconds. */
export function* runningSimulation(
  script: Script,
  layout: Layout,
  mostMs: number,
  expected: ExpectedOutage,
): Generator<number, SimulationRun> {
  const stage = new Stage(script, layout, expected);
  const { queue, pd, world, writing } = stage;
  const operations = script.steps.flatMap((step) => (step.kind === 'do' ? [progressOf(step)] : []));
  const probes = new Probes(stage);
  const meter = new Meter(script.steps.length);
  queue.start(directing(stage, operations, () => meter.begin()));
  resumeDumped(stage, layout);
  if (stage.replication !== undefined) queue.start(stage.replication.running(stage));
  if (writing !== undefined) queue.start(levellingHotSpots(stage, writing));
  if (writing !== undefined && script.steps[0]?.atMs !== 0) stage.update();
  let untilMs = mostMs;
  // Writes may continue after everything else has ended. Without `until`, the end is known only then.
  let endMs = script.untilMs;
  let isQuiet = false;
  for (;;) {
    while (queue.resumeOne(world.nowMs)) yield meter.share;
    writing?.step(endMs);
    while (writing !== undefined && queue.resumeOne(world.nowMs)) writing.step(endMs);
    if (writing !== undefined) yield meter.pass(world.nowMs / untilMs);
    probes.read();
    if (world.nowMs >= untilMs) break;
    const dueMs = Math.min(
      queue.nextMs,
      probes.nextMs,
      pd.resumesMs > world.nowMs ? pd.resumesMs : Number.POSITIVE_INFINITY,
    );
    const nextMs = Math.min(dueMs, untilMs, writing?.writes.nextMs ?? untilMs);
    const isBusy = pd.isWorking && !pd.isSettled;
    if (isBusy) for (const part of pd.working(nextMs)) yield meter.reach(part / 2);
    if (isBusy && world.nowMs < nextMs) continue;
    for (const part of pd.balancingLeaders(nextMs)) yield meter.reach(nextMs < untilMs ? 0 : 0.5 + part / 2);
    isQuiet = !isBusy && !Number.isFinite(dueMs);
    if (isQuiet && writing === undefined) break;
    if (isQuiet && endMs === undefined && (writing?.writes.busyUntilMs(pd.cluster) ?? 0) <= world.nowMs) {
      untilMs = Math.min(untilMs, settledMs(stage) + quietMs);
      endMs = untilMs;
    }
    world.receiveHeartbeats(Math.min(nextMs, untilMs));
  }
  const isCutShort = world.nowMs >= untilMs && !isQuiet;
  stage.update();
  pd.pace.lift();
  world.renewLimits();
  const horizonMs = Math.min(untilMs, settledMs(stage) + quietMs);
  return { stage, operations, probes, curve: stage.ledger.finish(), horizonMs, isCutShort };
}

/** Returns the time at which the last running election and the last running copy will be done. */
function settledMs({ gaps, ledger, nowMs }: Stage): number {
  return gaps.all.reduce(
    (last, { toMs }) => (Number.isFinite(toMs) ? Math.max(last, toMs) : last),
    Math.max(nowMs, ledger.outcome().endsMs ?? 0),
  );
}

/** Starts each step at its time. */
function* directing(stage: Stage, operations: readonly Progress[], onBegin: () => void): Process {
  let last: Progress | undefined;
  for (const step of stage.script.steps) {
    yield step.atMs === 'next'
      ? { until: () => last === undefined || last.endsMs !== undefined }
      : { atMs: step.atMs };
    onBegin();
    stage.writing?.beforeEvent();
    if (step.kind === 'fail') fail(stage, step);
    else if (step.kind === 'heal') heal(stage, step);
    else {
      last = operations.find(({ operation }) => operation === step);
      if (stage.periods.length === 0) stage.update();
      if (last !== undefined) stage.queue.start(operating(stage, last));
    }
  }
}

/** Continues the work that the dumps show in progress: repairs, and the draining of stores. */
function resumeDumped(stage: Stage, layout: Layout): void {
  const { pd, world } = stage;
  const { stores } = pd.cluster;
  if (layout.isDumped || stores.some(({ state }) => state === 'Offline'))
    pd.patrol.enlist(world.regions.map(({ id }) => id));
  const silences = stores.flatMap(({ store }) => (world.isUp(store.id) ? [] : [world.silentMs(store.id)]));
  for (const silentMs of new Set(silences))
    stage.queue.start(awaitingDownStores(stage, -silentMs, () => false));
}

/** A progress value that never decreases. Each step of the script has an equal part. */
class Meter {
  share = 0;
  private begun = 0;

  constructor(private readonly steps: number) {}

  begin(): void {
    this.begun++;
    this.reach(0);
  }

  /** Advances to `part` of the total time, for a simulation with writes. */
  pass(part: number): number {
    this.share = Math.max(this.share, part);
    return this.share;
  }

  /**
   * Advances to `part` of PD's work after the latest step. The elections before it take a third, measured on 1,000
   * stores.
   */
  reach(part: number): number {
    this.share = Math.max(this.share, (this.begun - 0.7 + 0.65 * part) / Math.max(1, this.steps));
    return this.share;
  }
}
