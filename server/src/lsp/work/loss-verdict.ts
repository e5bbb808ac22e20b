import { lossOutcome } from '#core/answers';
import { rendered } from '#core/base';
import type { Analysis } from '#core/check';
import { withErrors } from '#core/check';
import { type AnswerOutcome, describeCluster, resolveFailure, statusMarks } from '#core/model';
import { unanswerable } from '#core/workspace';
import type { LossVerdict } from '../../protocol/loss-verdict';
import { failedParts } from '../../protocol/run-name';
import { type FailureAsked, isWanted } from './failure';
import { subjectsOf } from './subjects';

/** Returns the judge's verdict on a crash, for the first cluster that has its parts. */
// biome-ignore lint/correctness/useYield: Every work is a generator, and this one has a single step.
export function* lossVerdict(
  analysis: Analysis,
  asked: FailureAsked,
): Generator<unknown, LossVerdict | undefined> {
  const { path, language } = asked;
  for (const cluster of subjectsOf(analysis, path)) {
    if (cluster.fragment || !isWanted(cluster, asked.cluster) || unanswerable(cluster, analysis)) continue;
    const plan = analysis.plans.get(cluster);
    const described = describeCluster(cluster, plan);
    const domains = resolveFailure(described, failedParts(asked).join(','));
    const judged = domains.ok ? lossOutcome(described, domains.result) : undefined;
    if (judged === undefined) continue;
    const outcome = rendered<AnswerOutcome>(judged, language);
    const { status, headline } = withErrors({ outcome }, cluster, analysis, language).outcome;
    const isPending = status === 'ok' && plan?.objectives.rto !== undefined;
    return isPending
      ? { status: 'unknown', mark: '…', headline }
      : { status, mark: statusMarks[status], headline };
  }
  return undefined;
}
