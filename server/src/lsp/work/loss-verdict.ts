import { lossOutcome } from '#core/answers';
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
import { unanswerable } from '#core/workspace';
import type { LossVerdict } from '../../protocol/loss-verdict';
import { failedParts, isLink } from '../../protocol/run-name';
import { clustersOfDocument } from './document-clusters';
import { failure, matchesIdOrName, type SimulationJobParams } from './failure';

/** Returns the verdict on a crash without simulating it, for the first cluster that has the failing domains. */
export function* lossVerdict(
  analysis: Analysis,
  params: SimulationJobParams,
): Generator<unknown, LossVerdict | undefined> {
  const { path, language } = params;
  if (failedParts(params).some(isLink)) return yield* cutVerdict(analysis, params);
  for (const cluster of clustersOfDocument(analysis, path)) {
    if (cluster.fragment || !matchesIdOrName(cluster, params.cluster) || unanswerable(cluster, analysis))
      continue;
    const plan = analysis.plans.get(cluster);
    const description = describeCluster(cluster, plan);
    const domains = resolveFailure(description, failedParts(params).join(','));
    const unrenderedOutcome = domains.ok ? lossOutcome(description, domains.result) : undefined;
    if (unrenderedOutcome === undefined) continue;
    const outcome = rendered<AnswerOutcome>(unrenderedOutcome, language);
    const { status, headline } = withErrors({ outcome }, cluster, analysis, language).outcome;
    // Only a simulation can check the objective for the recovery time (`rto`), so a ✓ would be premature.
    const needsSimulation = status === 'ok' && plan?.objectives.rto !== undefined;
    return needsSimulation
      ? { status: 'unknown', mark: '…', headline }
      : { status, mark: statusMarks[status], headline };
  }
  return undefined;
}

/** Returns the verdict of the simulation itself, because a cut is simulated quickly. The report then finds it cached. */
function* cutVerdict(
  analysis: Analysis,
  params: SimulationJobParams,
): Generator<unknown, LossVerdict | undefined> {
  const answer = yield* failure(analysis, { ...params, regions: true });
  if (answer === undefined || 'problem' in answer) return undefined;
  const { outcome }: SimulateResult = JSON.parse(answer.played);
  return { status: outcome.status, mark: statusMarks[outcome.status], headline: outcome.headline };
}
