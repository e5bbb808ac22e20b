import { type FailureRequest, simulating, simulatingScript } from '../answers/simulate/simulate';
import type { Language } from '../base/messages/message';
import type { Result } from '../base/result';
import { mapProgress, Preview, type Steps, toEnd } from '../base/steps';
import { runnableScenario } from '../check/scenarios';
import type { Cluster } from '../input/cluster/cluster';
import { describeCluster } from '../model/description/describe';
import type { SimulateResult } from '../model/results/results';
import { chooseCluster } from '../workspace/choose-cluster';
import type { InputFile } from '../workspace/files';
import { openWorkspace, type Workspace } from '../workspace/workspace';
import { type AnswerOptions, answerOn, openCluster } from './answer';

/** Runs the library's `simulate` for one failure of one cluster. */
export function simulate(
  files: readonly InputFile[],
  options: FailureRequest & AnswerOptions<SimulateResult>,
): Result<SimulateResult> {
  const opened = openCluster(files, options);
  if (!opened.ok) return opened;
  const { workspace, cluster, plan } = opened.result;
  const steps = simulating(describeCluster(cluster, plan), options);
  return toEnd(simulatingOn(workspace, cluster, options.language, steps), options.onStep);
}

export interface ScenarioRequest extends AnswerOptions<SimulateResult> {
  /** The path of the scenario among the files. */
  readonly scenario: string;
  /** The seed. Like `untilMs`, it overrides the scenario's value. */
  readonly seed?: number;
  readonly untilMs?: number;
  /** True to act as if the scenario had `writes: plan`. */
  readonly writes?: boolean;
}

/** Simulates a scenario on the cluster that the caller chose or passed, or else on the one that it names. */
export function simulateScenario(
  files: readonly InputFile[],
  request: ScenarioRequest,
): Result<SimulateResult> {
  const workspace = openWorkspace(files, request);
  const chosen = chooseCluster(workspace, request.cluster);
  if (!chosen.ok && request.cluster !== undefined) return chosen;
  const isGiven =
    chosen.ok &&
    (request.cluster !== undefined ||
      files.some(({ path, companion }) => path === chosen.result.path && companion !== true));
  const found = runnableScenario(
    workspace,
    request.scenario,
    isGiven ? chosen.result : undefined,
    request.writes,
  );
  if (!found.ok) return found;
  const { script, cluster } = found.result;
  const { seed = script.seed, untilMs = script.untilMs } = request;
  const steps = simulatingScript({ ...script, seed, untilMs }, request.language);
  return toEnd(simulatingOn(workspace, cluster, request.language, steps), request.onStep);
}

/** Runs a simulation, and adds the errors and warnings of the files to both its preview and its result. */
export function* simulatingOn(
  workspace: Workspace,
  cluster: Cluster,
  language: Language,
  steps: Steps<Result<SimulateResult>>,
): Steps<Result<SimulateResult>> {
  const finish = (answer: Result<SimulateResult>) => answerOn(workspace, cluster, language, () => answer);
  return finish(
    yield* mapProgress(steps, (step) => {
      if (!(step instanceof Preview)) return step;
      const early = finish({ ok: true, result: step.result });
      return early.ok ? new Preview(early.result) : undefined;
    }),
  );
}
