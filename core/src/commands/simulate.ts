/** Implements the `simulate` command, for one failure or for a scenario file. */

import { peakLoadCheck } from '../answers/conditions/measured-load';
import { type FailureRequest, simulating, simulatingScript } from '../answers/simulate/simulate';
import { withFields } from '../base/collections/lazy-fields';
import type { Language } from '../base/messages/message';
import { rendered } from '../base/messages/rendered';
import type { Result } from '../base/result';
import { mapProgress, Preview, type Steps, toEnd } from '../base/steps';
import { findingOutageMistake } from '../check/outage-mistake';
import { runnableScenario } from '../check/scenarios';
import { describeCluster } from '../model/description/describe';
import type { AnswerOutcome } from '../model/results/outcome';
import type { SimulateResult } from '../model/results/results';
import type { OutageMistake } from '../model/results/simulation/lasting';
import { withCheck } from '../model/results/verdict';
import { withPdLeader } from '../simulator/simulation/script/failure';
import type { InputFile } from '../workspace/files';
import { open } from '../workspace/open';
import type { OpenedCluster } from '../workspace/proposal/proposal';
import type { IgnoredValue } from '../workspace/record/ignored-value';
import { ignoredValues } from '../workspace/record/plan-values';
import type { Workspace } from '../workspace/workspace';
import { type AnswerOptions, answerOn } from './answer';
import { provingFailure } from './by-estimate';

/** Runs the library's `simulate` for one failure of one cluster. */
export function simulate(
  files: readonly InputFile[],
  options: FailureRequest & AnswerOptions<SimulateResult>,
): Result<SimulateResult> {
  const opened = open(files, options).proposal;
  if (!opened.ok) return opened;
  const { language } = options;
  const steps = simulatingOn(opened.result, language, ({ cluster, plan }) =>
    simulating(describeCluster(cluster, plan), options),
  );
  return toEnd(steps, options.onStep);
}

export interface ScenarioRequest extends AnswerOptions<SimulateResult> {
  /** The path of the scenario among the files. */
  readonly scenario: string;
  /** The random seed. This field and `untilMs` override the values in the scenario. */
  readonly seed?: number;
  readonly untilMs?: number;
  /** True to simulate the plan's writes and growth, as if the scenario had `writes: plan`. */
  readonly writes?: boolean;
  readonly regions?: boolean | undefined;
  /** The PD member that leads at the start, by its name, its address or its site. */
  readonly pdLeader?: string;
}

/**
 * Simulates a scenario. It runs on the cluster that the caller selected or passed as a file, or else on the cluster
 * that the scenario names.
 */
export function simulateScenario(
  files: readonly InputFile[],
  request: ScenarioRequest,
): Result<SimulateResult> {
  const { workspace, today: chosen } = open(files, request);
  if (!chosen.ok && request.cluster !== undefined) return chosen;
  // `companion` flags a file that was read only because another file, here the scenario, refers to it.
  const isChosenByCaller =
    chosen.ok &&
    (request.cluster !== undefined ||
      files.some(({ path, companion }) => path === chosen.result.cluster.path && companion !== true));
  const runnableIn = (one: Workspace) =>
    runnableScenario(one, request.scenario, isChosenByCaller ? chosen.result.cluster : undefined, {
      writes: request.writes,
      hasOwnEnd: request.untilMs !== undefined,
    });
  return toEnd(simulatingScenario(workspace, runnableIn, request), request.onStep);
}

/** Simulates the scenario that `runnableIn` finds in a workspace. The request overrides the scenario's own values. */
export function* simulatingScenario(
  workspace: Workspace,
  runnableIn: (workspace: Workspace) => ReturnType<typeof runnableScenario>,
  request: Omit<ScenarioRequest, 'scenario'> & { readonly withLikely?: boolean | undefined },
): Steps<Result<SimulateResult>> {
  const runnable = runnableIn(workspace);
  if (!runnable.ok) return runnable;
  const { cluster, ignored } = runnable.result;
  function* playing(one: OpenedCluster): Steps<Result<SimulateResult>> {
    const own = one.workspace === workspace ? runnable : runnableIn(one.workspace);
    if (!own.ok) return own;
    const { script } = own.result;
    const { seed = script.seed, untilMs = script.untilMs, regions, withLikely } = request;
    const led = withPdLeader({ ...script, seed, untilMs, regions, withLikely }, request.pdLeader);
    return led.ok ? yield* simulatingScript(led.result, request.language) : led;
  }
  const opened = { workspace, cluster, plan: workspace.plans.get(cluster) };
  return yield* simulatingOn(opened, request.language, playing, ignored);
}

/**
 * Runs a simulation, and adds the files' errors and warnings to its final result and to each early result (`Preview`).
 * The final result also names the mistake that causes its outage. `ignored` are the ignored values of its scenario.
 */
export function simulatingOn(
  opened: OpenedCluster,
  language: Language,
  playing: (opened: OpenedCluster) => Steps<Result<SimulateResult>>,
  ignored: readonly IgnoredValue[] = [],
): Steps<Result<SimulateResult>> {
  const answering = (one: OpenedCluster) => withRecord(one, language, playing(one), ignored);
  return provingFailure(opened, language, answering, ({ verdict }) => !verdict.ok);
}

function* withRecord(
  { workspace, cluster }: OpenedCluster,
  language: Language,
  steps: Steps<Result<SimulateResult>>,
  ignored: readonly IgnoredValue[],
): Steps<Result<SimulateResult>> {
  const withFileErrors = (answer: Result<SimulateResult>) =>
    answerOn(
      workspace,
      cluster,
      language,
      (_, plan) => {
        const check = answer.ok && peakLoadCheck(plan, answer.result.load);
        if (!answer.ok || !check) return answer;
        const outcome = rendered<AnswerOutcome>(withCheck(answer.result.outcome, check), language);
        return { ok: true, result: withFields(answer.result, { outcome }) };
      },
      { ignored: [...ignored, ...ignoredValues(cluster, workspace)] },
    );
  const answer = withFileErrors(
    yield* mapProgress(steps, (step) => {
      if (!(step instanceof Preview)) return step;
      const preview = withFileErrors({ ok: true, result: step.result });
      return preview.ok ? new Preview(preview.result) : undefined;
    }),
  );
  if (!answer.ok || answer.result.outage?.what !== 'quorums') return answer;
  const found = yield* findingOutageMistake(answer.result.failure, cluster, workspace);
  if (found === undefined) return answer;
  return { ok: true, result: { ...answer.result, mistake: rendered<OutageMistake>(found, language) } };
}
