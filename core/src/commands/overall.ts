/** Computes the overall verdict on a cluster, which the first lens, the side bar and the report's overview show. */

import { judgedOutcome } from '../answers/objectives/judgement';
import { judgingObjectives, type ObjectiveJudgement } from '../answers/objectives/objectives';
import { quickSize } from '../answers/size/quick-size';
import { survivalOutcome } from '../answers/survive/survive';
import { type Language, message, tr } from '../base/messages/message';
import { rendered } from '../base/messages/rendered';
import type { Result } from '../base/result';
import { printDuration } from '../base/units/print';
import { clusterErrors } from '../check/analyse';
import { errorsFirst } from '../check/errors-first';
import type { Cluster } from '../input/cluster/cluster';
import type { Description } from '../model/description/describe';
import { type AnswerOutcome, type Headline, headlineOf } from '../model/results/outcome';
import type { ObjectiveVerdict, OverallVerdict } from '../model/results/report';
import { isWorse, trouble, verdictOf } from '../model/results/verdict';
import { missedOnSameLine } from '../rules/plan/judged';
import type { Workspace } from '../workspace/workspace';

const messages = {
  error: { ...tr('The files have 1 error'), short: tr('1 error to fix first') },
  errors: { ...tr('The files have {count} errors'), short: tr('{count} errors to fix first') },
  withGoal: tr('{said}. The goal is {goal}'),
  runsShort: {
    ...tr('Holds today, but capacity runs short. {why}'),
    short: tr('Holds today, but capacity runs short'),
  },
};

/** The verdicts that make up the overall verdict. None of them considers errors in the files. */
export interface VerdictParts {
  readonly survival: AnswerOutcome;
  /** The verdict on capacity. Undefined if the plan has no workload and `size` has no warning. */
  readonly capacity: Headline | undefined;
  readonly objectives: readonly ObjectiveVerdict[];
}

/** Returns the worst of survival, capacity, the objectives and the errors of `check`. A tie goes to the first. */
export function overallVerdict(
  parts: VerdictParts,
  cluster: Cluster,
  workspace: Workspace,
  language: Language,
): OverallVerdict {
  const survival = errorsFirst(parts.survival, cluster, workspace, language);
  const files = survival.conditions.find(({ what }) => what === 'files');
  const count = clusterErrors(cluster, workspace).length;
  const errors = rendered<Headline>(
    headlineOf('failed', message(count === 1 ? messages.error : messages.errors, { count })),
    language,
  );
  // Objectives are ignored if the files have errors, because their verdicts would be unreliable.
  const others: OverallVerdict[] = [
    ...(parts.capacity ? [{ ...parts.capacity, topic: 'capacity' as const }] : []),
    ...(files === undefined ? parts.objectives : []),
    ...(files?.status === 'warning' ? [{ ...errors, topic: 'findings' as const }] : []),
  ];
  const { status, headline, short, topic } = others.reduce(
    (worst, one) => (isWorse(one.status, worst.status) ? one : worst),
    { ...survival, topic: survival.headline === parts.survival.headline ? 'failures' : 'findings' },
  );
  return { status, headline, ...(short !== undefined && { short }), topic };
}

/** Computes the parts of the verdict without full reports. At depth `sample`, `objectives.rto` is not simulated. */
export function* judgingParts(
  cluster: Description,
  depth: 'sample' | 'simulation',
  options: { readonly language: Language; readonly today?: string | undefined },
): Generator<unknown, VerdictParts> {
  const { language } = options;
  const survival = yield* survivalOutcome(cluster, language);
  const capacity = capacityVerdict(cluster, quickSize(cluster, options), language);
  const judged = yield* judgingObjectives(cluster, 0, { depth });
  return {
    survival,
    capacity,
    objectives: judged.map((one) => objectiveVerdict(cluster, one, survival, language)),
  };
}

/** Returns the verdict of `size`. If `size` found no sufficient number of nodes, the verdict is a failure. */
export function sizeVerdict(size: Result<{ outcome: AnswerOutcome }>, language: Language): AnswerOutcome {
  if (size.ok) return size.result.outcome;
  const outcome = verdictOf([{ what: 'nodes', trouble: trouble('failed', size.problem) }], []);
  return rendered<AnswerOutcome>(outcome, language);
}

/** Returns the part of `size` in the overall verdict. Without a workload, an unknown capacity is not reported. */
export function capacityVerdict(
  { demand }: Description,
  size: Result<{ outcome: AnswerOutcome }>,
  language: Language,
): Headline | undefined {
  const outcome = sizeVerdict(size, language);
  const { knowsData, knowsQueries } = demand.subject.workload;
  if (knowsData || knowsQueries || outcome.status !== 'unknown') return outcome;
  const headline = outcome.conditions.find(({ status }) => status === 'warning')?.reason;
  return headline === undefined ? undefined : { status: 'warning', headline };
}

/**
 * Returns the verdict on one objective. A met objective has no tick if `check` has a finding on its line. A met
 * `objectives.survive` takes the verdict of `survive`.
 */
export function objectiveVerdict(
  cluster: Description,
  judgement: ObjectiveJudgement,
  survival: AnswerOutcome,
  language: Language,
): ObjectiveVerdict {
  const { plan } = cluster.demand.subject;
  const { objective: key, status, message: said } = judgement;
  const missed = missedOnSameLine(cluster, judgement);
  if (missed !== undefined) {
    const why = missed.message;
    const general = missed.cause === 'capacity' ? [message(messages.runsShort, { why })] : [];
    const outcome = verdictOf(
      [{ what: `objectives.${key}`, trouble: trouble('warning', why, ...general) }],
      [],
    );
    const sentence = general[0] ?? why;
    return rendered<ObjectiveVerdict>({ ...outcome, key, topic: 'capacity', sentence }, language);
  }
  if (key === 'survive' && status === 'met' && plan?.objectives.survive?.unit !== 'nothing')
    return { ...survival, key, topic: 'failures', sentence: survival.headline };
  const topic = ['survive', 'rpo', 'rto'].includes(key) ? 'failures' : 'capacity';
  const goalMs = key === 'rto' && status === 'met' ? plan?.objectives.rto?.value.mid : undefined;
  const sentence = goalMs ? message(messages.withGoal, { said, goal: printDuration(goalMs) }) : said;
  return rendered<ObjectiveVerdict>({ ...judgedOutcome(judgement, key), key, topic, sentence }, language);
}
