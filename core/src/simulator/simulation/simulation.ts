/** A script on virtual time: its steps begin, PD works between them, and the clock jumps where nothing happens. */

import { type Layout, sampleSize } from '../pd/layout/regions';
import type { Sample } from './curve';
import type { Process } from './event-queue';
import { fail, givingUp, heal } from './failures';
import { levellingHotSpots } from './hot-spots';
import { operating, progressOf } from './operations';
import { Probes } from './probes';
import type { ExpectedOutage } from './reweighting';
import type { Script } from './script/script';
import { type Progress, Stage } from './stage';

export interface SimulationRun {
  /** As the play has left it. */
  readonly stage: Stage;
  /** One for each operation of the script. */
  readonly operations: readonly Progress[];
  readonly probes: Probes;
  readonly curve: readonly Sample[];
  readonly horizonMs: number;
  /** The time was up while something was still going on. */
  readonly isCutShort: boolean;
}

/**
 * How many Regions are simulated for a script. Each stands for several where the cluster has more. A dump gets the
 * largest sample: its Regions are picked, not balanced, so few would make even stores look uneven.
 */
export function simulatedRegions({ start, cluster, writing }: Script): number {
  const stores = cluster.stores.length;
  if (start.regions?.isWhole !== true) return sampleSize(stores);
  // With writes, each step goes over all Regions.
  return writing === undefined ? sampleSize(Number.POSITIVE_INFINITY) : sampleSize(Math.max(128, stores));
}

/** After the last event nothing happens any more: this much is still shown. */
const quietMs = 10 * 60_000;

/** Plays up to `mostMs` at most, in steps of some milliseconds; each tells the share of the play that is done. */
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
  // Writes may go on after all else is over. Without `until`, the end is known only then.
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
    world.hear(Math.min(nextMs, untilMs));
  }
  const isCutShort = world.nowMs >= untilMs && !isQuiet;
  stage.update();
  pd.pace.lift();
  world.renewLimits();
  const horizonMs = Math.min(untilMs, settledMs(stage) + quietMs);
  return { stage, operations, probes, curve: stage.ledger.finish(), horizonMs, isCutShort };
}

/** When the last election and the last copy that are under way will be done. */
function settledMs({ gaps, ledger, nowMs }: Stage): number {
  return gaps.all.reduce(
    (last, { toMs }) => (Number.isFinite(toMs) ? Math.max(last, toMs) : last),
    Math.max(nowMs, ledger.outcome().endsMs ?? 0),
  );
}

/** Begins each step at its time. */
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

/** What dumps show to be under way goes on: repairs, and stores that give their copies away. */
function resumeDumped(stage: Stage, layout: Layout): void {
  const { pd, world } = stage;
  const { stores } = pd.cluster;
  if (layout.isDumped || stores.some(({ state }) => state === 'Offline'))
    pd.patrol.enlist(world.regions.map(({ id }) => id));
  const silences = stores.flatMap(({ store }) => (world.isUp(store.id) ? [] : [world.silentMs(store.id)]));
  for (const silentMs of new Set(silences)) stage.queue.start(givingUp(stage, -silentMs, () => false));
}

/** Progress that never falls: each step of the script has an equal part. */
class Meter {
  share = 0;
  private begun = 0;

  constructor(private readonly steps: number) {}

  begin(): void {
    this.begun++;
    this.reach(0);
  }

  /** With writes, the share of the time that has passed. */
  pass(part: number): number {
    this.share = Math.max(this.share, part);
    return this.share;
  }

  /** `part` of PD's work after the last step. The elections before it take a third, measured on 1,000 stores. */
  reach(part: number): number {
    this.share = Math.max(this.share, (this.begun - 0.7 + 0.65 * part) / Math.max(1, this.steps));
    return this.share;
  }
}
