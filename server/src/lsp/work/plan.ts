import type { Judgement } from '#core/answers/objectives/judgement';
import { judgedOutcome } from '#core/answers/objectives/judgement';
import { judgingObjectives } from '#core/answers/objectives/objectives';
import { render } from '#core/base/messages/message';
import type { JudgedObjective } from '#core/input/formats/plan/judged-objectives';
import { describeCluster } from '#core/model/description/describe';
import { type AnswerOutcome, formatOutcome, outcomeOf } from '#core/model/results/outcome';
import type { Analysis } from '#core/service/analysis/analyse';
import { errorsFirst } from '#core/service/analysis/errors-first';
import { sizeDescribed } from '#core/service/analysis/size';
import { unanswerable } from '#core/service/analysis/unanswerable';
import { unfilled } from '#core/service/analysis/unfilled';
import { texts } from '../texts';
import type { Asked } from './asked';
import { basisOf } from './basis';
import { Lately } from './lately';
import { subjectsOf } from './subjects';

/** What a lens of a plan answers: what the workload needs, or whether an objective is met. */
export type PlanQuestion = 'needs' | JudgedObjective;

export interface PlanAsked extends Asked {
  readonly question: PlanQuestion;
}

export interface ObjectiveAnswer {
  /** With its mark: `✓ Recovers within 18 s`. */
  readonly sentence: string;
  /** The failure that was simulated for it, as `--fail` takes it. */
  readonly fail?: string;
}

const judgements = new Lately<readonly Judgement[]>(8);

/** What a lens of a plan says; nothing where that is not known. */
export function* plan(
  analysis: Analysis,
  { path, language, question }: PlanAsked,
): Generator<unknown, ObjectiveAnswer | undefined> {
  const [cluster] = subjectsOf(analysis, path);
  const own = cluster && analysis.plans.get(cluster);
  if (cluster === undefined || own === undefined) return undefined;
  const problem = unanswerable(cluster, analysis);
  if (problem !== undefined)
    return {
      sentence: unfilled(cluster, analysis) ? texts.notFilledIn[language] : render(problem, language),
    };
  const format = (outcome: AnswerOutcome) => formatOutcome(errorsFirst(outcome, cluster, analysis, language));
  if (question === 'needs') {
    const answer = sizeDescribed(cluster, own, language);
    return {
      sentence: format(answer.ok ? answer.result.outcome : outcomeOf('failed', language, answer.problem)),
    };
  }
  const [judgement] = yield* judgements.answer(basisOf(cluster, own, { question }), () =>
    judgingObjectives(describeCluster(cluster, own), 0, { only: [question] }),
  );
  if (judgement === undefined) return undefined;
  const fail = question === 'rto' ? judgement.failure : undefined;
  return { sentence: format(judgedOutcome(judgement, language)), ...(fail ? { fail } : {}) };
}
