import {
  type FailureRequest,
  type PlayRequest,
  simulating,
  simulatingScript,
} from '../../answers/simulate/simulate';
import { toEnd } from '../../base/steps/steps';
import type { Plan } from '../../input/formats/plan/plan';
import { describeCluster } from '../../model/description/describe';
import type { SimulateResult } from '../../model/results/results';
import { type Answer, type AnswerOptions, answerFrom, answerOn } from './answer';
import { chooseCluster } from './choose-cluster';
import type { InputFile } from './files';
import { playable } from './scenarios';
import { openWorkspace } from './workspace';

/** `simulate` of the library: one failure of one cluster, played to its end. */
export function simulate(
  files: readonly InputFile[],
  options: FailureRequest & AnswerOptions,
): Answer<SimulateResult> {
  return answerFrom(files, options, (cluster, plan) =>
    toEnd(simulating(describeCluster(cluster, plan), withObjectives(options, plan)), options.onStep),
  );
}

export interface ScenarioRequest extends AnswerOptions {
  /** The path of the scenario among the files. */
  readonly scenario: string;
  /** Both outrank the scenario's own. */
  readonly seed?: number;
  readonly untilMs?: number;
  /** As `writes: plan` in the scenario. */
  readonly writes?: boolean;
}

/** Plays a scenario on the topology that it names, or on the only other one that was asked about. */
export function simulateScenario(
  files: readonly InputFile[],
  request: ScenarioRequest,
): Answer<SimulateResult> {
  const workspace = openWorkspace(files, request);
  const chosen = chooseCluster(workspace, request.cluster);
  if (!chosen.ok && request.cluster !== undefined) return chosen;
  const isGiven =
    chosen.ok &&
    (request.cluster !== undefined ||
      files.some(({ path, companion }) => path === chosen.cluster.path && companion !== true));
  const found = playable(workspace, request.scenario, isGiven ? chosen.cluster : undefined, request.writes);
  if (!found.ok) return found;
  const { script, cluster } = found.value;
  const { seed = script.seed, untilMs = script.untilMs } = request;
  return answerOn(workspace, cluster, request.language, (_, plan) =>
    toEnd(simulatingScript({ ...script, seed, untilMs }, withObjectives(request, plan)), request.onStep),
  );
}

/** The request with what the plan wants of a failure. */
export function withObjectives<R extends PlayRequest>(request: R, plan: Plan | undefined): R {
  const rtoMs = plan?.objectives.rto?.value.mid;
  return rtoMs === undefined ? request : { ...request, objectives: { rtoMs } };
}
