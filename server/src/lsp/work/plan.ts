/** Defines the background job that computes the lenses of a plan. */

import { judgingObjectives, type NamedObjectiveJudgement, provenOf, survivalOutcome } from '#core/answers';
import { type Analysis, errorsFirst, withErrors } from '#core/check';
import { objectiveVerdict, sizingForPage } from '#core/commands';
import type { JudgedObjective } from '#core/input';
import {
  type AnswerOutcome,
  describeCluster,
  formatOutcome,
  formatShortOutcome,
  hasSameCause,
  type SizeResult,
  statusMarks,
} from '#core/model';
import { inlineMarkdown, sizeSummary, summaryMarkdown } from '#core/present';
import type { ReportPlace } from '../../protocol/report-place';
import { answerCacheKey, checkedCacheKey } from './cache-key';
import { clustersOfDocument } from './document-clusters';
import type { JobParams } from './job-params';
import { type LensAnswer, refusalLensAnswer } from './lens-answer';
import { LruCache } from './lru-cache';

/** The question of a plan's lens: what the workload needs, or whether an objective is met. */
export type PlanLensQuestion = 'needs' | JudgedObjective;

export interface PlanJobParams extends JobParams {
  readonly question: PlanLensQuestion;
  /** The index of the cluster among the document's clusters. */
  readonly cluster: number;
}

export interface ObjectiveAnswer extends LensAnswer {
  /** The failure that was simulated to judge the recovery time (`rto`), in the syntax of `--fail`. */
  readonly fail?: string;
}

const sizeCache = new LruCache<SizeResult>(2);
const survivalCache = new LruCache<AnswerOutcome>(2);
const judgementCache = new LruCache<readonly NamedObjectiveJudgement[]>(8);

/** Returns the answer for a lens of a plan, or undefined if there is no such cluster, plan or objective. */
export function* plan(
  analysis: Analysis,
  { path, language, question, cluster: index }: PlanJobParams,
): Generator<unknown, ObjectiveAnswer | undefined> {
  const cluster = clustersOfDocument(analysis, path)[index];
  const clusterPlan = cluster && analysis.plans.get(cluster);
  if (cluster === undefined || clusterPlan === undefined) return undefined;
  const refusal = refusalLensAnswer(cluster, analysis, language);
  if (refusal !== undefined) return refusal;
  /**
   * Builds the lens's answer. `sentence` is the full form of the headline. If the files have errors, the errors
   * replace the headline, and the lens opens the findings.
   */
  const answerOf = (plainOutcome: AnswerOutcome, sentence: string, tab: ReportPlace): LensAnswer => {
    const outcome = errorsFirst(plainOutcome, cluster, analysis, language);
    const mark = statusMarks[outcome.status];
    return {
      titles: [
        formatOutcome(outcome),
        formatShortOutcome(outcome),
        `${mark} ${question === 'needs' ? 'workload' : question}`,
      ],
      markdown: inlineMarkdown(
        hasSameCause(outcome, plainOutcome) ? `${mark} ${sentence}` : formatOutcome(outcome),
      ),
      tab: hasSameCause(outcome, plainOutcome) ? tab : 'findings',
    };
  };
  if (question === 'needs') {
    const options = { language, today: analysis.today };
    const answer = yield* sizeCache.getOrCompute(checkedCacheKey(cluster, analysis, options), () =>
      sizingForPage(cluster, analysis, options),
    );
    const { outcome } = answer;
    const summary = sizeSummary(withErrors(answer, cluster, analysis, language), { language });
    return {
      ...answerOf(outcome, '', 'capacity'),
      markdown: summaryMarkdown(summary, language, 'hover'),
    };
  }
  const described = describeCluster(cluster, clusterPlan);
  // An expected amount proves no failure. `objectiveVerdict` warns of what only that amount shows.
  const stated = provenOf(described);
  const [judgement] = yield* judgementCache.getOrCompute(
    answerCacheKey(cluster, clusterPlan, { question }),
    () => judgingObjectives(stated, 0, { only: [question] }),
  );
  if (judgement === undefined) return undefined;
  const verdict = objectiveVerdict(
    described,
    judgement,
    yield* survivalCache.getOrCompute(answerCacheKey(cluster, clusterPlan, { language }), () =>
      survivalOutcome(stated, language),
    ),
    language,
  );
  const fail = question === 'rto' && verdict.topic === 'failures' ? judgement.failure : undefined;
  return { ...answerOf(verdict, verdict.sentence, verdict.topic), ...(fail ? { fail } : {}) };
}
