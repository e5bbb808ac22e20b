import { type Judgement, judgedOutcome, judgingObjectives } from '#core/answers';
import { render, rendered, translate, type Unrendered } from '#core/base';
import { type Analysis, errorsFirst, withErrors } from '#core/check';
import { sizeDescribed } from '#core/commands';
import type { JudgedObjective } from '#core/input';
import {
  type AnswerOutcome,
  describeCluster,
  formatOutcome,
  formatShortOutcome,
  statusMarks,
  trouble,
  verdictOf,
} from '#core/model';
import { inlineMarkdown, sizeSummary, summaryMarkdown } from '#core/present';
import { followsVerdict, missedBesides } from '#core/rules';
import { messages } from '../messages';
import type { Asked } from './asked';
import { basisOf } from './basis';
import { Lately } from './lately';
import { type LensAnswer, refusalOf } from './lens-answer';
import { subjectsOf } from './subjects';
import { survival } from './survival';

/** What a lens of a plan answers: what the workload needs, or whether an objective is met. */
export type PlanQuestion = 'needs' | JudgedObjective;

export interface PlanAsked extends Asked {
  readonly question: PlanQuestion;
  /** Of the clusters that the document is about, from 0. */
  readonly cluster: number;
}

export interface ObjectiveAnswer extends LensAnswer {
  /** The failure that was simulated for it, as `--fail` takes it. */
  readonly fail?: string;
}

const judgements = new Lately<readonly Judgement[]>(8);

/** What a lens of a plan says; nothing where that is not known. */
export function* plan(
  analysis: Analysis,
  { path, language, question, cluster: index }: PlanAsked,
): Generator<unknown, ObjectiveAnswer | undefined> {
  const cluster = subjectsOf(analysis, path)[index];
  const own = cluster && analysis.plans.get(cluster);
  if (cluster === undefined || own === undefined) return undefined;
  const refusal = refusalOf(cluster, analysis, language);
  if (refusal !== undefined) return refusal;
  /** `sentence`: what the headline says, however long. */
  const answerOf = (verdict: Unrendered<AnswerOutcome>, sentence: string): LensAnswer => {
    const found = rendered<AnswerOutcome>(verdict, language);
    const outcome = errorsFirst(found, cluster, analysis, language);
    const mark = statusMarks[outcome.status];
    const isCapacity = ['needs', 'headroom', 'p99', 'restore'].includes(question);
    return {
      titles: [
        formatOutcome(outcome),
        formatShortOutcome(outcome),
        `${mark} ${question === 'needs' ? 'workload' : question}`,
      ],
      markdown: inlineMarkdown(
        outcome.headline === found.headline ? `${mark} ${sentence}` : formatOutcome(outcome),
      ),
      tab: outcome.headline !== found.headline ? 'findings' : isCapacity ? 'capacity' : 'failures',
    };
  };
  if (question === 'needs') {
    const answer = sizeDescribed(cluster, own, language);
    if (!answer.ok)
      return answerOf(
        verdictOf([{ what: 'nodes', trouble: trouble('failed', answer.problem) }], []),
        render(answer.problem, language),
      );
    const summary = sizeSummary(withErrors(answer.result, cluster, analysis, language), { language });
    return { ...answerOf(answer.result.outcome, ''), markdown: summaryMarkdown(summary, { language }) };
  }
  const [judgement] = yield* judgements.answer(basisOf(cluster, own, { question }), () =>
    judgingObjectives(describeCluster(cluster, own), 0, { only: [question] }),
  );
  if (judgement === undefined) return undefined;
  const judged = { ...judgement, objective: question };
  const missed = missedBesides(cluster, own, judged);
  if (missed !== undefined) {
    const what = `objectives.${missed.objective}`;
    const outcome = verdictOf([{ what, trouble: trouble('warning', missed.message) }], []);
    const answer = answerOf(outcome, render(missed.message, language));
    if (answer.tab === 'findings') return answer;
    const titles = [
      ...answer.titles.slice(0, -1),
      translate(messages.runsShort, language),
      ...answer.titles.slice(-1),
    ];
    return { ...answer, titles, tab: 'capacity' };
  }
  const verdict = followsVerdict(own, judged)
    ? yield* survival(analysis, { path, language, cluster: index })
    : undefined;
  if (verdict !== undefined && verdict.status !== 'ok') {
    const { status, headline, titles, tab } = verdict;
    return {
      titles: [headline, ...titles.slice(0, 1), `${statusMarks[status]} ${question}`],
      markdown: inlineMarkdown(headline),
      tab,
    };
  }
  const fail = question === 'rto' ? judgement.failure : undefined;
  return {
    ...answerOf(judgedOutcome(judgement, question), render(judgement.message, language)),
    ...(fail ? { fail } : {}),
  };
}
