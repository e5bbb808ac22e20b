import { lossOutcome, quickCutOutcome } from '#core/answers';
import { rendered } from '#core/base';
import type { Analysis } from '#core/check';
import { withErrors } from '#core/check';
import {
  type AnswerOutcome,
  describeCluster,
  resolveFailure,
  type SimulateResult,
  statusMarks,
} from '#core/model';
import { isAnswerable } from '#core/workspace';
import type { LossVerdict } from '../../protocol/loss-verdict';
import { failedParts, isLink } from '../../protocol/run-name';
import { clustersOfDocument } from './document-clusters';
import { failure, matchesIdOrName, type SimulationJobParams, scriptOf } from './failure';

/** Returns the verdict on a crash or on cut links, for the first cluster that has the failing parts. */
export function* lossVerdict(
  analysis: Analysis,
  params: SimulationJobParams,
): Generator<unknown, LossVerdict | undefined> {
  const { path, language } = params;
  const hasLinks = failedParts(params).some(isLink);
  for (const cluster of clustersOfDocument(analysis, path)) {
    if (!matchesIdOrName(cluster, params.cluster) || !isAnswerable(cluster, analysis)) continue;
    const plan = analysis.plans.get(cluster);
    const described = describeCluster(cluster, plan);
    const script = hasLinks ? scriptOf(described, plan, params) : undefined;
    const domains = hasLinks ? undefined : resolveFailure(described, failedParts(params).join(','));
    const unrenderedOutcome = script?.ok
      ? quickCutOutcome(script.result)
      : domains?.ok
        ? lossOutcome(described, domains.result)
        : undefined;
    if (unrenderedOutcome === undefined && script?.ok) return yield* simulatedVerdict(analysis, params);
    if (unrenderedOutcome === undefined) continue;
    const outcome = rendered<AnswerOutcome>(unrenderedOutcome, language);
    const { status, headline } = withErrors({ outcome }, cluster, analysis, language).outcome;
    // Only a simulation can check the objective for the recovery time (`rto`), so the mark may still turn to ✕.
    const needsSimulation =
      (hasLinks ? status !== 'failed' : status === 'ok') && plan?.objectives.rto !== undefined;
    return needsSimulation
      ? { status: 'unknown', mark: '…', headline }
      : { status, mark: statusMarks[status], headline };
  }
  return undefined;
}

/** Returns the verdict of the simulation itself, which the report then finds in the cache. */
function* simulatedVerdict(
  analysis: Analysis,
  params: SimulationJobParams,
): Generator<unknown, LossVerdict | undefined> {
  const answer = yield* failure(analysis, { ...params, regions: true });
  if (answer === undefined || 'problem' in answer) return undefined;
  const { outcome }: SimulateResult = JSON.parse(answer.played);
  return { status: outcome.status, mark: statusMarks[outcome.status], headline: outcome.headline };
}
