/** Simulates a failure or a scenario from beginning to end. */

import { type Language, message, tr } from '../../base/messages/message';
import { rendered, type Unrendered } from '../../base/messages/rendered';
import type { Result } from '../../base/result';
import { mapProgress, Preview } from '../../base/steps';
import { printDuration } from '../../base/units/print';
import { atLowEnd, guessedLoadIn, guessedLoadsOf } from '../../model/capacity/guesses';
import { withAssumedData } from '../../model/capacity/losses/assumed-fill';
import { guessOf } from '../../model/capacity/serving-load';
import type { Description } from '../../model/description/describe';
import type { Guess } from '../../model/results/outcome';
import type { SimulateResult } from '../../model/results/results';
import { smallerAmounts } from '../../simulator/pd/assumed-fill';
import { layingOut } from '../../simulator/pd/layout/regions';
import { brokenInvariants } from '../../simulator/simulation/invariants';
import { failureScript, type OneFailure } from '../../simulator/simulation/script/failure';
import { maxSimulatedDays, nodesIn, type Script, silences } from '../../simulator/simulation/script/script';
import { runningSimulation, simulatedRegions } from '../../simulator/simulation/simulation';
import { placedDataOf } from '../judge/kinds/placed-data';
import { expectedOutage, preparingOutages } from '../judge/outage';
import { clusterOf } from './after-simulation';
import { type Ending, endingOf } from './ending';
import { cureStep, hotTableCureOf } from './hot-cure';
import { likelyScript, withKnownMarks } from './likely';
import { simulationResultOf } from './result';
import { losesWrites, writesResultOf } from './writes';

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

/**
 * The progress to report once the Regions are laid out, and once the simulation has run. The values are fractions of
 * the total run time, measured on 1,000 stores.
 */
const progressAfter = { layout: 0.2, simulation: 0.85 };

/**
 * Simulates one failure, yielding every few milliseconds, usually with the fraction that is done. An unknown failure
 * domain is returned as a problem. `maxRegions` limits the number of Regions that are simulated individually.
 */
export function* simulating(
  described: Description,
  request: FailureRequest,
  maxRegions?: number,
): Generator<unknown, Result<SimulateResult>> {
  const script = failureScript(described, request);
  return script.ok ? yield* simulatingScript(script.result, request.language, maxRegions) : script;
}

/**
 * Simulates any script, such as a scenario's. If zones can be guessed from subnets, the script also runs with those
 * zones. The result then takes its figures from that run, but its marks from the run with the known locations.
 */
export function* simulatingScript(
  script: Script,
  language: Language,
  maxRegions?: number,
): Generator<unknown, Result<SimulateResult>> {
  const guessedScript = likelyScript(script);
  const maxDays = maxSimulatedDays(script);
  const maxMs = maxDays * 86_400_000;
  const { untilMs = maxMs } = script;
  if (untilMs > maxMs) {
    return {
      ok: false,
      problem: message(messages.tooFar, { until: printDuration(untilMs), max: maxDays }),
    };
  }
  // The examples come from the same run as the figures.
  const ending = yield* runningScript(
    guessedScript ? { ...script, regions: false } : script,
    untilMs,
    maxRegions,
  );
  if (!ending.ok) return ending;
  const guessedEnding =
    guessedScript && (yield* mapProgress(runningScript(guessedScript, untilMs, maxRegions), () => undefined));
  const writesGuess = yield* findingWritesGuess(ending.result, maxRegions);
  const finalResult = (known: Unrendered<SimulateResult>) =>
    rendered<SimulateResult>(
      guessedEnding?.ok ? withKnownMarks(simulationResultOf(guessedEnding.result), known, script) : known,
      language,
    );
  // If a table is hot, a cure is simulated too: a change that spreads the table's writes. The result without the cure
  // is yielded first, as a preview.
  const cure = hotTableCureOf(ending.result);
  const { horizonMs } = ending.result;
  if (cure !== undefined) yield new Preview(finalResult(simulationResultOf(ending.result, [], writesGuess)));
  const curedRun =
    cure &&
    (yield* mapProgress(
      runningScript({ ...cure.script, untilMs: horizonMs, regions: false }, horizonMs, maxRegions),
      () => undefined,
    ));
  const triedSteps = cure && curedRun?.ok ? cureStep(cure, ending.result, curedRun.result) : [];
  return { ok: true, result: finalResult(simulationResultOf(ending.result, triedSteps, writesGuess)) };
}

/** Returns the guess on which a loss of writes rests. For that, the script runs again at the low ends. */
function* findingWritesGuess(ending: Ending, maxRegions?: number): Generator<unknown, Guess | undefined> {
  const { script, horizonMs } = ending;
  const lostWrites = (one: Ending) => {
    const writes = writesResultOf(one)?.writes;
    return writes && losesWrites(writes) ? writes : undefined;
  };
  const lost = guessedLoadsOf(script.start).length > 0 ? lostWrites(ending) : undefined;
  const load =
    lost &&
    guessedLoadIn(script.start, lost.fullMs === null ? 'cpu' : 'disk-space', lost.component ?? 'tikv');
  if (load === undefined) return undefined;
  const low = {
    ...script,
    start: atLowEnd(script.start),
    described: atLowEnd(script.described),
    regions: false,
  };
  const run = yield* mapProgress(
    runningScript({ ...low, untilMs: horizonMs }, horizonMs, maxRegions),
    () => undefined,
  );
  return run.ok && !lostWrites(run.result) ? guessOf(script.start, load) : undefined;
}

/**
 * Runs the script, at most until `untilMs`. A guess must prove no failure, so an assumed amount of data that finds no
 * room gives way to a smaller one.
 */
export function* runningScript(
  script: Script,
  untilMs: number,
  maxRegions = simulatedRegions(script),
): Generator<unknown, Result<Ending>> {
  if (!script.start.nodes.some(({ role }) => role === 'tikv'))
    return { ok: false, problem: message(messages.noStores) };
  const start = withAssumedData(script.start);
  const first = yield* runningOnce(startingFrom(script, start), untilMs, maxRegions);
  if (!first.ok || !start.data.isAssumed || !lacksRoom(first.result)) return first;
  for (const data of smallerAmounts(start)) {
    const run = runningOnce(startingFrom(script, { ...start, data }), untilMs, maxRegions);
    const ending = yield* mapProgress(run, () => undefined);
    if (ending.ok && !lacksRoom(ending.result)) return ending;
  }
  return first;
}

/** Returns the script for a `start` that differs from its own only in the data. */
function startingFrom(script: Script, start: Description): Script {
  if (start === script.start) return script;
  const described = script.described === script.start ? start : { ...script.described, data: start.data };
  return { ...script, start, described };
}

/** Returns true if full disks keep PD from repairing, from emptying a store or from meeting new rules. */
function lacksRoom({ obstacles, obstaclesByOperation, unmetRules }: Ending): boolean {
  return [obstacles, unmetRules(), ...obstaclesByOperation.values()]
    .flat()
    .some(({ reason }) => reason === 'low-space');
}

/** Lays out the Regions and runs the script. */
function* runningOnce(
  script: Script,
  untilMs: number,
  maxRegions: number,
): Generator<unknown, Result<Ending>> {
  const layout = yield* layingOut(script.start, maxRegions);
  // When several stores fail, the simulation calls `expectedOutage`. Its first call is slow and cannot yield, so do the
  // slow part here in advance.
  if (stopsSeveralStores(script)) yield* preparingOutages(script.start);
  yield progressAfter.layout;
  const run = yield* mapProgress(
    runningSimulation(script, layout, untilMs, {
      expectedOutage,
      placedData: (members) => placedDataOf(clusterOf(script, { settings: script.described, members })),
    }),
    (share) => progressAfter.layout + (progressAfter.simulation - progressAfter.layout) * share,
  );
  if (!run.ok) return run;
  const broken = brokenInvariants(run.result);
  if (broken.length > 0)
    return { ok: false, problem: message(messages.broken, { names: broken.join(', ') }) };
  const ending = endingOf(run.result, layout);
  yield progressAfter.simulation;
  return { ok: true, result: ending };
}

/** Returns true if the script's failures make more than one TiKV store stop responding. */
function stopsSeveralStores({ steps }: Script): boolean {
  const nodes = steps.flatMap((step) =>
    step.kind === 'fail' && silences(step) ? nodesIn(step.domains) : [],
  );
  return new Set(nodes.filter(({ role }) => role === 'tikv')).size > 1;
}
