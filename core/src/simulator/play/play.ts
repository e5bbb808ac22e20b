/** A script on virtual time: its steps begin, PD works between them, and the clock jumps where nothing happens. */
import type { Layout } from '../pd/layout/regions';
import type { Process } from './agenda';
import type { Sample } from './curve';
import { fail, givingUp, heal } from './failures';
import { operating, type Progress, progressOf } from './operations';
import { Probes } from './probes';
import type { Script } from './script/script';
import { Stage } from './stage';

export interface Played {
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

/** Regions that are played one by one; beyond it each stands for several. */
export const playedMost = 8192;

/** After the last event nothing happens any more: this much is still shown. */
const quietMs = 10 * 60_000;

/** Plays up to `untilMs` at most, in steps of some milliseconds; each tells the share of the play that is done. */
export function* playing(script: Script, layout: Layout, untilMs: number): Generator<number, Played> {
  const stage = new Stage(script, layout);
  const { agenda, pd, world } = stage;
  const operations = script.steps.flatMap((step) => (step.kind === 'do' ? [progressOf(step)] : []));
  const probes = new Probes(stage);
  const meter = new Meter(script.steps.length);
  agenda.start(directing(stage, operations, () => meter.begin()));
  resumeDumped(stage, layout);
  if (stage.replication !== undefined) agenda.start(stage.replication.running(stage));
  for (;;) {
    while (agenda.resumeOne(world.nowMs)) yield meter.share;
    probes.read();
    if (world.nowMs >= untilMs) break;
    const dueMs = Math.min(
      agenda.nextMs,
      probes.nextMs,
      pd.resumesMs > world.nowMs ? pd.resumesMs : Number.POSITIVE_INFINITY,
    );
    const nextMs = Math.min(dueMs, untilMs);
    const isBusy = pd.isWorking && !pd.isSettled;
    if (isBusy) for (const part of pd.working(nextMs)) yield meter.reach(part / 2);
    if (isBusy && world.nowMs < nextMs) continue;
    for (const part of pd.balancingLeaders(nextMs)) yield meter.reach(nextMs < untilMs ? 0 : 0.5 + part / 2);
    if (!isBusy && !Number.isFinite(dueMs)) break;
    world.hear(nextMs);
  }
  const isCutShort = world.nowMs >= untilMs;
  stage.update();
  pd.pace.lift();
  world.renewLimits();
  const lastMs = stage.gaps.all.reduce(
    (last, { toMs }) => (Number.isFinite(toMs) ? Math.max(last, toMs) : last),
    world.nowMs,
  );
  const horizonMs = Math.min(untilMs, Math.max(lastMs, stage.ledger.outcome().endsMs ?? 0) + quietMs);
  return { stage, operations, probes, curve: stage.ledger.finish(), horizonMs, isCutShort };
}

/** Begins each step at its time. */
function* directing(stage: Stage, operations: readonly Progress[], onBegin: () => void): Process {
  let last: Progress | undefined;
  for (const step of stage.script.steps) {
    yield step.atMs === 'next'
      ? { until: () => last === undefined || last.endsMs !== undefined }
      : { atMs: step.atMs };
    onBegin();
    if (step.kind === 'fail') fail(stage, step);
    else if (step.kind === 'heal') heal(stage, step);
    else {
      last = operations.find(({ operation }) => operation === step);
      if (stage.scenes.length === 0) stage.update();
      if (last !== undefined) stage.agenda.start(operating(stage, last));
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
  for (const silentMs of new Set(silences)) stage.agenda.start(givingUp(stage, -silentMs, () => false));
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

  /** `part` of PD's work after the last step. The elections before it take a third, measured on 1,000 stores. */
  reach(part: number): number {
    this.share = Math.max(this.share, (this.begun - 0.7 + 0.65 * part) / Math.max(1, this.steps));
    return this.share;
  }
}
