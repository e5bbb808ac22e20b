/** The objectives of a plan, judged as far as a keystroke allows. */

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

/** Placing the copies of more stores takes too long. */
const storesMost = 200;

const judged = remembered((cluster: Description): PlacedJudgement[] => {
  const { objectives = {}, workload } = cluster.demand.subject.plan ?? {};
  const only = ['survive', 'headroom', 'rto', 'p99', 'restore'] as const;
  const quick = toEnd(judgingObjectives(cluster, 0, { only, depth: 'formulas' }));
  // Only a sample of Regions gives the share that the other commands show.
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
    // Surviving a failure takes the usual reserve, also where the plan names no headroom.
    const at =
      own ?? (one.objective === 'headroom' && one.status === 'missed' ? objectives.survive?.at : undefined);
    return at === undefined || one.status === 'met' ? [] : [{ ...one, at }];
  });
  return [...groupBy(found, ({ at }) => at).values()].map(
    (own) => own.find(({ status }) => status === 'missed') ?? own[0],
  );
});

/** At most one for each line of `objectives`: those that are missed or unknown. */
export function openObjectives(cluster: Cluster, plan: Plan | undefined): PlacedJudgement[] {
  return plan === undefined || judgedObjectives.every((name) => plan.objectives[name] === undefined)
    ? []
    : judged(describeCluster(cluster, plan));
}

/** An objective that holds today can have a finding on its line all the same, about the reserve or about growth. */
export function missedBesides(
  cluster: Description,
  { objective, status }: ObjectiveJudgement,
): PlacedJudgement | undefined {
  const line = cluster.demand.subject.plan?.objectives[objective]?.at;
  if (status !== 'met') return undefined;
  return judged(cluster).find((open) => open.status === 'missed' && open.at === line);
}
