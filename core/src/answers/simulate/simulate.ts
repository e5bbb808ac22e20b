/** A failure or a scenario, played from beginning to end. */

import { type Language, message, tr } from '../../base/messages/message';
import { rendered } from '../../base/messages/rendered';
import type { Result } from '../../base/result';
import { mapProgress, Preview, toEnd } from '../../base/steps';
import { printDuration } from '../../base/units/print';
import type { Description } from '../../model/description/describe';
import type { SimulateResult } from '../../model/results/results';
import { layingOut } from '../../simulator/pd/layout/regions';
import { brokenInvariants } from '../../simulator/simulation/invariants';
import { failureScript, type OneFailure } from '../../simulator/simulation/script/failure';
import { daysMost, nodesIn, type Script, silences } from '../../simulator/simulation/script/script';
import { runningSimulation, simulatedRegions } from '../../simulator/simulation/simulation';
import { expectedOutage, preparingOutages } from '../judge/outage';
import { type Ending, endingOf } from './ending';
import { cureOf, cureStep } from './hot-cure';
import { resultOf } from './result';

export interface SimulationRequest {
  readonly language: Language;
  /** What the plan wants: longest time until applications are served again, in ms. */
  readonly objectives?: { readonly rtoMs?: number };
}

export interface FailureRequest extends SimulationRequest, OneFailure {}

const messages = {
  noStores: tr('This cluster has no TiKV: there is nothing to simulate.'),
  tooFar: tr('Cannot simulate {until} after the failure. The limit is {max} days.'),
  broken: tr(
    'The simulation failed its own checks ({names}), so it gives no answer. Please report this with your files.',
  ),
} as const;

/** The shares of the time that pass until the Regions are laid out, and until the play is over: measured on 1,000 stores. */
const doneAfter = { layout: 0.2, play: 0.85 };

/** Plays a failure from beginning to end. `most`: Regions that are played one by one. */
export function simulateCluster(
  cluster: Description,
  request: FailureRequest,
  most?: number,
): Result<SimulateResult> {
  return toEnd(simulating(cluster, request, most));
}

/**
 * The same in steps of some milliseconds, most of which tell the share that is done. A domain that is unknown is an answer,
 * not an exception.
 */
export function* simulating(
  cluster: Description,
  request: FailureRequest,
  most?: number,
): Generator<unknown, Result<SimulateResult>> {
  const script = failureScript(cluster, request);
  return script.ok ? yield* simulatingScript(script.result, request, most) : script;
}

/** The same for any script, such as that of a scenario. */
export function* simulatingScript(
  script: Script,
  request: SimulationRequest,
  most?: number,
): Generator<unknown, Result<SimulateResult>> {
  const { language, objectives } = request;
  const horizonMaxDays = daysMost(script);
  const horizonMaxMs = horizonMaxDays * 86_400_000;
  const { untilMs = horizonMaxMs } = script;
  if (untilMs > horizonMaxMs) {
    return {
      ok: false,
      problem: message(messages.tooFar, { until: printDuration(untilMs), max: horizonMaxDays }),
    };
  }
  const ending = yield* runningScript(script, untilMs, most);
  if (!ending.ok) return ending;
  const cure = cureOf(ending.result);
  const { horizonMs } = ending.result;
  if (cure !== undefined)
    yield new Preview(rendered<SimulateResult>(resultOf(ending.result, objectives?.rtoMs), language));
  const cured =
    cure &&
    (yield* mapProgress(
      runningScript({ ...cure.script, untilMs: horizonMs }, horizonMs, most),
      () => undefined,
    ));
  const tried = cure && cured?.ok ? cureStep(cure, ending.result, cured.result) : [];
  return { ok: true, result: rendered(resultOf(ending.result, objectives?.rtoMs, tried), language) };
}

/** Lays the Regions out and plays the script up to `untilMs` at most. */
export function* runningScript(
  script: Script,
  untilMs: number,
  most = simulatedRegions(script),
): Generator<unknown, Result<Ending>> {
  if (!script.start.nodes.some(({ role }) => role === 'tikv'))
    return { ok: false, problem: message(messages.noStores) };
  const layout = yield* layingOut(script.start, most);
  if (silencesSeveral(script)) yield* preparingOutages(script.start);
  yield doneAfter.layout;
  const run = yield* mapProgress(
    runningSimulation(script, layout, untilMs, expectedOutage),
    (share) => doneAfter.layout + (doneAfter.play - doneAfter.layout) * share,
  );
  const broken = brokenInvariants(run);
  if (broken.length > 0)
    return { ok: false, problem: message(messages.broken, { names: broken.join(', ') }) };
  const ending = endingOf(run, layout);
  yield doneAfter.play;
  return { ok: true, result: ending };
}

function silencesSeveral({ steps }: Script): boolean {
  const nodes = steps.flatMap((step) =>
    step.kind === 'fail' && silences(step) ? nodesIn(step.domains) : [],
  );
  return new Set(nodes.filter(({ role }) => role === 'tikv')).size > 1;
}
