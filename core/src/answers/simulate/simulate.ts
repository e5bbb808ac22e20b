/** Simulates a failure or a scenario from beginning to end. */

import { type Language, message, tr } from '../../base/messages/message';
import { rendered, type Unrendered } from '../../base/messages/rendered';
import type { Result } from '../../base/result';
import { mapProgress, Preview } from '../../base/steps';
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
import { likelyScript, withKnownMarks } from './likely';
import { resultOf } from './result';

export interface FailureRequest extends OneFailure {
  readonly language: Language;
}

const messages = {
  noStores: tr('This cluster has no TiKV: there is nothing to simulate.'),
  tooFar: tr('Cannot simulate {until} after the failure. The limit is {max} days.'),
  broken: tr(
    'The simulation failed its own checks ({names}), so it gives no answer. Please report this with your files.',
  ),
} as const;

/** The fractions of the run time after the layout of the Regions and after the simulation, measured on 1,000 stores. */
const doneAfter = { layout: 0.2, play: 0.85 };

/**
 * Simulates one failure, yielding every few milliseconds, usually with the fraction that is done. An unknown domain
 * is returned as a problem. `most` limits the number of Regions that are simulated individually.
 */
export function* simulating(
  cluster: Description,
  request: FailureRequest,
  most?: number,
): Generator<unknown, Result<SimulateResult>> {
  const script = failureScript(cluster, request);
  return script.ok ? yield* simulatingScript(script.result, request.language, most) : script;
}

/** Simulates any script, such as a scenario's. If zones are guessed from subnets, it runs with and without the guess. */
export function* simulatingScript(
  script: Script,
  language: Language,
  most?: number,
): Generator<unknown, Result<SimulateResult>> {
  return yield* simulatingAsKnown(script, language, most, likelyScript(script));
}

/** Simulates a script with the locations that the files state. If the script `guessed` is given, it provides the figures. */
export function* simulatingAsKnown(
  script: Script,
  language: Language,
  most?: number,
  guessed?: Script,
): Generator<unknown, Result<SimulateResult>> {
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
  const likely = guessed && (yield* mapProgress(runningScript(guessed, untilMs, most), () => undefined));
  const finished = (known: Unrendered<SimulateResult>) =>
    rendered<SimulateResult>(
      likely?.ok ? withKnownMarks(resultOf(likely.result), known, script) : known,
      language,
    );
  const cure = cureOf(ending.result);
  const { horizonMs } = ending.result;
  if (cure !== undefined) yield new Preview(finished(resultOf(ending.result)));
  const cured =
    cure &&
    (yield* mapProgress(
      runningScript({ ...cure.script, untilMs: horizonMs }, horizonMs, most),
      () => undefined,
    ));
  const tried = cure && cured?.ok ? cureStep(cure, ending.result, cured.result) : [];
  return { ok: true, result: finished(resultOf(ending.result, tried)) };
}

/** Lays out the Regions and runs the script, at most until `untilMs`. */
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
