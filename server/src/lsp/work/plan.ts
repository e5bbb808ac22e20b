import { judgingObjectives, type ObjectiveJudgement, survivalOutcome } from '#core/answers';
import { render } from '#core/base';
import { type Analysis, errorsFirst, withErrors } from '#core/check';
import { objectiveVerdict, sizeDescribed, sizeVerdict } from '#core/commands';
import type { JudgedObjective } from '#core/input';
import {
  type AnswerOutcome,
  describeCluster,
  formatOutcome,
  formatShortOutcome,
  statusMarks,
} from '#core/model';
import { inlineMarkdown, sizeSummary, summaryMarkdown } from '#core/present';
import type { ReportTab } from '../../protocol/requests';
import type { Asked } from './asked';
import { basisOf } from './basis';
import { type LensAnswer, refusalOf } from './lens-answer';
import { LruCache } from './lru-cache';
import { subjectsOf } from './subjects';

/** The question of a plan's lens: what the workload needs, or whether an objective is met. */
export type PlanQuestion = 'needs' | JudgedObjective;

export interface PlanAsked extends Asked {
  readonly question: PlanQuestion;
  /** The index of the cluster among the document's clusters. */
  readonly cluster: number;
}

export interface ObjectiveAnswer extends LensAnswer {
  /** The failure that was simulated to judge the objective, in the syntax of `--fail`. */
  readonly fail?: string;
}

const judgements = new LruCache<readonly ObjectiveJudgement[]>(8);

/** Returns the answer for a lens of a plan, or undefined if there is no such cluster, plan or objective. */
export function* plan(
  analysis: Analysis,
  { path, language, question, cluster: index }: PlanAsked,
): Generator<unknown, ObjectiveAnswer | undefined> {
  const cluster = subjectsOf(analysis, path)[index];
  const own = cluster && analysis.plans.get(cluster);
  if (cluster === undefined || own === undefined) return undefined;
  const refusal = refusalOf(cluster, analysis, language);
  if (refusal !== undefined) return refusal;
  /** Builds the lens's answer. `sentence` is the full form of the headline. */
  const answerOf = (found: AnswerOutcome, sentence: string, tab: ReportTab): LensAnswer => {
    const outcome = errorsFirst(found, cluster, analysis, language);
    const mark = statusMarks[outcome.status];
    return {
      titles: [
        formatOutcome(outcome),
        formatShortOutcome(outcome),
        `${mark} ${question === 'needs' ? 'workload' : question}`,
      ],
      markdown: inlineMarkdown(
        outcome.headline === found.headline ? `${mark} ${sentence}` : formatOutcome(outcome),
      ),
      tab: outcome.headline === found.headline ? tab : 'findings',
    };
  };
  if (question === 'needs') {
    const answer = sizeDescribed(cluster, own, language);
    const outcome = sizeVerdict(answer, language);
    if (!answer.ok) return answerOf(outcome, render(answer.problem, language), 'capacity');
    const summary = sizeSummary(withErrors(answer.result, cluster, analysis, language), { language });
    const next = summary.next.filter(({ commands }) => commands.length === 0);
    return {
      ...answerOf(outcome, '', 'capacity'),
      markdown: summaryMarkdown({ ...summary, next }, { language }),
    };
  }
  const described = describeCluster(cluster, own);
  const [judgement] = yield* judgements.answer(basisOf(cluster, own, { question }), () =>
    judgingObjectives(described, 0, { only: [question] }),
  );
  if (judgement === undefined) return undefined;
  const verdict = objectiveVerdict(
    described,
    judgement,
    yield* survivalOutcome(described, language),
    language,
  );
  const fail = question === 'rto' && verdict.topic === 'failures' ? judgement.failure : undefined;
  return { ...answerOf(verdict, verdict.sentence, verdict.topic), ...(fail ? { fail } : {}) };
}
