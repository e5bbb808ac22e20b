import { isEnough } from '#core/answers/size/order';
import { render } from '#core/base/messages/message';
import type { JudgedObjective } from '#core/input/formats/plan/judged-objectives';
import { describeCluster } from '#core/model/description/describe';
import type { Analysis } from '#core/service/analysis/analyse';
import {
  judgeHeadroom,
  judgeP99,
  judgeRpo,
  judgeSurvive,
  judgingRto,
  type ObjectiveAnswer,
} from '#core/service/analysis/objectives';
import { sizeDescribed } from '#core/service/analysis/size';
import type { Asked } from './asked';
import { basisOf } from './basis';
import { Lately } from './lately';
import { subjectsOf } from './subjects';
import { survivalOf } from './survival';

/** What a lens of a plan answers: what the workload needs, or whether an objective is met. */
export type PlanQuestion = 'needs' | JudgedObjective;

export interface PlanAsked extends Asked {
  readonly question: PlanQuestion;
}

const recoveries = new Lately<ObjectiveAnswer>(4);

/** What a lens of a plan says; nothing where that is not known. */
export function* plan(
  analysis: Analysis,
  { path, language, question }: PlanAsked,
): Generator<unknown, ObjectiveAnswer | undefined> {
  const [cluster] = subjectsOf(analysis, path);
  const own = cluster && analysis.plans.get(cluster);
  if (cluster === undefined || own === undefined) return undefined;
  if (question === 'needs' || question === 'headroom' || question === 'p99') {
    const answer = sizeDescribed(cluster, own, language);
    if (!answer.ok) return { sentence: `✕ ${render(answer.problem, language)}` };
    const size = answer.result;
    if (question === 'p99') return judgeP99(size);
    return question === 'needs'
      ? { sentence: `${signOf(isEnough(size.needs))} ${size.answer}` }
      : judgeHeadroom(own, size, language);
  }
  const { result, headline } = yield* survivalOf(analysis, cluster, language);
  if (result === undefined) return { sentence: headline };
  if (question === 'survive') return judgeSurvive(own, result, language);
  if (question === 'rpo') return judgeRpo(own, result, language);
  return yield* recoveries.answer(basisOf(cluster, own, { language }), () =>
    judgingRto(own, describeCluster(cluster, own), result, language),
  );
}

function signOf(ok: boolean | undefined): string {
  return ok === undefined ? '?' : ok ? '✓' : '✕';
}
