/** Judges the objectives of a plan with the methods that are fast enough for every keystroke. */

import { judgingObjectives, type ObjectiveJudgement } from '../../answers/objectives/objectives';
import { usualHorizon } from '../../answers/size/count-nodes';
import { groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { toEnd } from '../../base/steps';
import type { Place } from '../../base/text/tree/node';
import type { Cluster } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import { judgedObjectives } from '../../input/formats/plan/plan';
import { type Description, describeCluster } from '../../model/description/describe';

export interface PlacedJudgement extends ObjectiveJudgement {
  readonly at: Place;
}

/** The most stores for which a sample of Regions is placed. More would take too long. */
const storesMost = 200;

const judged = remembered((cluster: Description): PlacedJudgement[] => {
  const { objectives = {}, workload } = cluster.demand.subject.plan ?? {};
  const only = ['survive', 'headroom', 'rto', 'p99', 'restore'] as const;
  const quick = toEnd(judgingObjectives(cluster, 0, { only, depth: 'formulas' }));
  // Only a sample of Regions gives the same share as the other commands.
  const needsSample =
    cluster.stores.length <= storesMost &&
    quick.some(({ objective, status }) => objective === 'survive' && status !== 'met');
  const today = needsSample ? toEnd(judgingObjectives(cluster, 0, { only, depth: 'sample' })) : quick;
  const later =
    (workload?.growth ?? workload?.qpsGrowth)
      ? toEnd(
          judgingObjectives(cluster, usualHorizon, {
            only: ['survive', 'headroom', 'restore'],
            depth: 'capacity',
          }),
        )
      : [];
  const found = [...today, ...later].flatMap((one): PlacedJudgement[] => {
    const own = objectives[one.objective]?.at;
    // Surviving a failure needs the usual headroom, so report it on `survive` if the plan states no headroom.
    const at =
      own ?? (one.objective === 'headroom' && one.status === 'missed' ? objectives.survive?.at : undefined);
    return at === undefined || one.status === 'met' ? [] : [{ ...one, at }];
  });
  return [...groupBy(found, ({ at }) => at).values()].map(
    (own) => own.find(({ status }) => status === 'missed') ?? own[0],
  );
});

/** Returns the objectives that are missed or unknown, at most one for each line of `objectives`. */
export function openObjectives(cluster: Cluster, plan: Plan | undefined): PlacedJudgement[] {
  return plan === undefined || judgedObjectives.every((name) => plan.objectives[name] === undefined)
    ? []
    : judged(describeCluster(cluster, plan));
}

/** Returns the finding on the line of an objective that is met today. Such a finding is about headroom or growth. */
export function missedOnSameLine(
  cluster: Description,
  { objective, status }: ObjectiveJudgement,
): PlacedJudgement | undefined {
  const line = cluster.demand.subject.plan?.objectives[objective]?.at;
  if (status !== 'met') return undefined;
  return judged(cluster).find((open) => open.status === 'missed' && open.at === line);
}
