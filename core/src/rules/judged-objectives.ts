import { hasLearnersAmongVoters } from '../answers/judge/losses';
import { judgingObjectives, type NamedObjectiveJudgement } from '../answers/objectives/objectives';
import { plannedMonths } from '../answers/size/schedule/period';
import { groupBy } from '../base/collections/maps';
import { remembered } from '../base/collections/remembered';
import { toEnd } from '../base/steps';
import type { Place } from '../base/text/tree/node';
import type { Cluster } from '../input/cluster/cluster';
import type { Plan } from '../input/formats/plan/plan';
import { judgedObjectives } from '../input/formats/plan/plan';
import { hasGrowth } from '../model/capacity/limit/deciding';
import { type Description, describeCluster } from '../model/description/describe';

/** A judgement with the place in the plan at which it is reported. */
export interface PlacedJudgement extends NamedObjectiveJudgement {
  readonly at: Place;
  /** True if the objective is met today, and missed by the horizon. */
  readonly isLater: boolean;
}

/** Above this number of stores, placing a sample of Regions would take too long. */
const maxSampledStores = 200;

/**
 * Returns the objectives that are missed or unknown, today or at the horizon. Each place in the plan gets at most one
 * judgement, and `missed` wins over `unknown`.
 */
const unmetJudgementsOf = remembered((described: Description): PlacedJudgement[] => {
  const { objectives = {} } = described.demand.subject.plan ?? {};
  const only = ['survive', 'headroom', 'rto', 'p99', 'restore'] as const;
  const byFormulas = toEnd(judgingObjectives(described, 0, { only, depth: 'formulas' }));
  // Formulas only estimate the share of Regions that a failure affects. If they find `survive` unmet, judge again with
  // a sample, as the other commands do.
  const needsSample =
    described.stores.length <= maxSampledStores &&
    byFormulas.some(
      ({ objective, status }) =>
        objective === 'survive' && (status !== 'met' || hasLearnersAmongVoters(described)),
    );
  const today = needsSample ? toEnd(judgingObjectives(described, 0, { only, depth: 'sample' })) : byFormulas;
  const atHorizon = hasGrowth(described.demand)
    ? toEnd(
        judgingObjectives(described, plannedMonths(described), {
          only: ['survive', 'headroom', 'restore'],
          depth: 'capacity',
        }),
      )
    : [];
  const unmet = [...today, ...atHorizon].flatMap((judgement): PlacedJudgement[] => {
    const statedAt = objectives[judgement.objective]?.at;
    // `survive` implies a default headroom. If the plan states no headroom, a miss is reported at `survive`.
    const at =
      statedAt ??
      (judgement.objective === 'headroom' && judgement.status === 'missed'
        ? objectives.survive?.at
        : undefined);
    return at === undefined || judgement.status === 'met'
      ? []
      : [{ ...judgement, at, isLater: atHorizon.includes(judgement) }];
  });
  return [...groupBy(unmet, ({ at }) => at).values()].map(
    (atSamePlace) => atSamePlace.find(({ status }) => status === 'missed') ?? atSamePlace[0],
  );
});

/** Returns the objectives that are missed or unknown, at most one for each line of `objectives`. */
export function unmetObjectives(cluster: Cluster, plan: Plan | undefined): PlacedJudgement[] {
  return plan === undefined || judgedObjectives.every((name) => plan.objectives[name] === undefined)
    ? []
    : unmetJudgementsOf(describeCluster(cluster, plan));
}

/**
 * Finds a miss on the plan's line for an objective, although the objective is met today. This happens if growth breaks
 * it by the horizon, or if the default headroom of `survive` is missed.
 */
export function missedOnSameLine(
  described: Description,
  { objective, status }: NamedObjectiveJudgement,
): PlacedJudgement | undefined {
  const line = described.demand.subject.plan?.objectives[objective]?.at;
  if (status !== 'met') return undefined;
  return unmetJudgementsOf(described).find(
    (judgement) => judgement.status === 'missed' && judgement.at === line,
  );
}
