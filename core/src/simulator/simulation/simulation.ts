/**
 * Runs a script, which is the resolved list of a scenario's steps, in virtual time. It starts the steps, lets PD work
 * between them, and skips periods in which nothing happens.
 */

import { message, tr } from '../../base/messages/message';
import type { Result } from '../../base/result';
import { printDuration } from '../../base/units/print';
import { type RegionLayout, sampleSize } from '../pd/layout/regions';
import type { RepairSample } from './curve';
import type { SimulatedProcess } from './event-queue';
import { awaitingDownStores, fail, heal } from './failures';
import { levellingHotSpots } from './hot-spots';
import { operating, progressOf } from './operations';
import { Probes } from './probes';
import type { Script } from './script/script';
import { type OperationProgress, type SimulationJudge, Stage } from './stage';

export interface SimulationRun {
  /** The final state of the simulation. */
  readonly stage: Stage;
  /** The progress of each operation of the script. */
  readonly operations: readonly OperationProgress[];
  /** The values of the metrics that the scenario's expectations ask about. */
  readonly probes: Probes;
  /** The progress of the repair over time. */
  readonly curve: readonly RepairSample[];
  /** The end of the period that the result shows. */
  readonly horizonMs: number;
  /** True if the time ran out while something was still in progress. */
  readonly isCutShort: boolean;
}

/** Returns the number of Regions to simulate for a script. Each simulated Region may represent several real ones. */
export function simulatedRegions({ start, described, writing }: Script): number {
  const stores = described.stores.length;
  if (start.regions?.isWhole !== true) return sampleSize(stores);
  // A dump lists all Regions, and the sample is picked from them without balancing. A small sample would make evenly
  // filled stores look uneven, so use the largest size. With writes, each step visits every Region, so only raise the
  // size to that for 128 stores.
  return writing === undefined ? sampleSize(Number.POSITIVE_INFINITY) : sampleSize(Math.max(128, stores));
}

/** The time that is still shown after the last event. */
const quietMs = 10 * 60_000;

const tooMuchWork = tr(
  'The simulation reached its limit of work after {time} of simulated time, so it gives no answer. Try fewer steps at once, or a shorter time.',
);

/**
 * Simulates a script for at most `maxMs`. Yields the completed fraction every few milliseconds. Fails if the work
 * exceeds the limit of `Effort`, because the part that ran says nothing about the rest.
 */
export function* runningSimulation(
  script: Script,
  layout: RegionLayout,
  maxMs: number,
  judge: SimulationJudge,
): Generator<number, Result<SimulationRun>> {
  const stage = new Stage(script, layout, judge);
  const { queue, pd, world, writing } = stage;
  const operations = script.steps.flatMap((step) => (step.kind === 'do' ? [progressOf(step)] : []));
  const probes = new Probes(stage);
  const meter = new ProgressMeter(script.steps.length);
  queue.start(startingSteps(stage, operations, () => meter.begin()));
  resumeDumped(stage, layout);
  if (stage.replication !== undefined) queue.start(stage.replication.running(stage));
  if (writing !== undefined) queue.start(levellingHotSpots(stage, writing));
  if (writing !== undefined && script.steps[0]?.atMs !== 0) stage.update();
  let untilMs = maxMs;
  // The end of the simulation, if it is known. Without an `until` in the script, it is set once PD is idle and the
  // writes have ended.
  let endMs = script.untilMs;
  // True if PD has nothing to do and no event is scheduled.
  let isQuiet = false;
  const mayGoOn = () => {
    world.effort.add('round');
    return !world.effort.isUsedUp;
  };
  // Each round runs the events that are due, lets PD work until the next event, and then advances the clock.
  for (;;) {
    while (queue.resumeOne(world.nowMs) && mayGoOn()) yield meter.share;
    writing?.step(endMs);
    while (writing !== undefined && queue.resumeOne(world.nowMs) && mayGoOn()) writing.step(endMs);
    if (!mayGoOn()) return { ok: false, problem: message(tooMuchWork, { time: printDuration(world.nowMs) }) };
    if (writing !== undefined) yield meter.advanceByTime(world.nowMs / untilMs);
    probes.recordValues();
    stage.history?.noteChanges();
    if (world.nowMs >= untilMs) break;
    const dueMs = Math.min(
      queue.nextMs,
      probes.nextMs,
      pd.resumesMs > world.nowMs ? pd.resumesMs : Number.POSITIVE_INFINITY,
    );
    const nextMs = Math.min(dueMs, untilMs, writing?.writes.nextMs ?? untilMs);
    const isBusy = pd.isWorking && !pd.isSettled;
    // In the progress bar, this is the first half of PD's work, and balancing the leaders is the second.
    if (isBusy) for (const part of pd.working(nextMs)) yield meter.advanceInStep(part / 2);
    if (isBusy && world.nowMs < nextMs) continue;
    for (const part of pd.balancingLeaders(nextMs))
      yield meter.advanceInStep(nextMs < untilMs ? 0 : 0.5 + part / 2);
    stage.history?.noteChanges();
    isQuiet = !isBusy && !Number.isFinite(dueMs);
    if (isQuiet && writing === undefined) break;
    if (isQuiet && endMs === undefined && (writing?.writes.busyUntilMs(pd.described) ?? 0) <= world.nowMs) {
      untilMs = Math.min(untilMs, settledMs(stage) + quietMs);
      endMs = untilMs;
    }
    world.receiveHeartbeats(Math.min(nextMs, untilMs));
  }
  const isCutShort = world.nowMs >= untilMs && !isQuiet;
  stage.update();
  // Lift PD's rate limits, so that its checkers report only permanent obstacles in the end state.
  pd.pace.lift();
  world.renewLimits();
  const horizonMs = Math.min(untilMs, settledMs(stage) + quietMs);
  return {
    ok: true,
    result: { stage, operations, probes, curve: stage.ledger.finish(), horizonMs, isCutShort },
  };
}

/** Returns the time at which the last running election and the last running copy will be done. */
function settledMs({ gaps, ledger, nowMs }: Stage): number {
  return gaps.all.reduce(
    (last, { toMs }) => (Number.isFinite(toMs) ? Math.max(last, toMs) : last),
    Math.max(nowMs, ledger.outcome().endsMs ?? 0),
  );
}

/** Starts each step at its time. */
function* startingSteps(
  stage: Stage,
  operations: readonly OperationProgress[],
  onBegin: () => void,
): SimulatedProcess {
  let lastOperation: OperationProgress | undefined;
  for (const step of stage.script.steps) {
    yield step.atMs === 'next'
      ? { until: () => lastOperation === undefined || lastOperation.endsMs !== undefined }
      : { atMs: step.atMs };
    onBegin();
    stage.writing?.beforeEvent();
    if (step.kind === 'fail') fail(stage, step);
    else if (step.kind === 'heal') heal(stage, step);
    else {
      lastOperation = operations.find(({ operation }) => operation === step);
      if (stage.periods.length === 0) stage.update();
      if (lastOperation !== undefined) stage.queue.start(operating(stage, lastOperation));
    }
  }
}

/** Continues the work that the dumps show in progress: repairs, and the draining of stores. */
function resumeDumped(stage: Stage, layout: RegionLayout): void {
  const { pd, world } = stage;
  const { stores } = pd.described;
  if (layout.isDumped || stores.some(({ state }) => state === 'Offline'))
    pd.patrol.enqueue(world.regions.map(({ id }) => id));
  // For stores that are already silent at the start, begin the repair once they count as down.
  const silences = stores.flatMap(({ store }) => (world.isUp(store.id) ? [] : [world.silentMs(store.id)]));
  for (const silentMs of new Set(silences))
    stage.queue.start(awaitingDownStores(stage, -silentMs, () => false));
}

/**
 * Tracks the completed fraction for a progress bar. The fraction never decreases. All steps of the script count
 * equally.
 */
class ProgressMeter {
  share = 0;
  private begunSteps = 0;

  constructor(private readonly steps: number) {}

  begin(): void {
    this.begunSteps++;
    this.advanceInStep(0);
  }

  /** Advances to `part` of the total time, for a simulation with writes. */
  advanceByTime(part: number): number {
    this.share = Math.max(this.share, part);
    return this.share;
  }

  /**
   * Advances within the current step. `part` is the completed fraction of PD's work. That work spans 30 % to 95 % of a
   * step, because the elections take the first 30 % (measured on 1,000 stores).
   */
  advanceInStep(part: number): number {
    this.share = Math.max(this.share, (this.begunSteps - 0.7 + 0.65 * part) / Math.max(1, this.steps));
    return this.share;
  }
}
