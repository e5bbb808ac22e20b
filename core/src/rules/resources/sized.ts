/** A cluster and its plan as sizing sees them, worked out once for all rules. */

import type { Related } from '../../base/findings/finding';
import { tr } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import type { Sheet } from '../../engines/formula/sheet';
import type { Cluster } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import { isFilled, lowSpaceShare } from '../../model/capacity/disk-fill';
import { usagesAllUp } from '../../model/capacity/judge';
import type { Usage } from '../../model/capacity/usage';
import { type Description, describeCluster } from '../../model/description/describe';
import type { Resource } from '../../model/results/resource';
import type { Component } from '../../model/results/size-result';
import { familiesOf } from '../../model/sizing/families';
import type { Subject } from '../../model/sizing/subject';
import type { RuleContext } from '../context';
import { related } from '../messages';

export interface Sized {
  readonly plan: Plan | undefined;
  readonly subject: Subject;
  readonly sheet: Sheet;
  readonly described: Description;
  /** Share of a disk that PD fills, less what TiKV keeps for itself. */
  readonly fillMax: number;
  /** Sizes as the plan writes them. */
  readonly print: (bytes: number) => string;
}

const known = new WeakMap<Cluster, Sized>();

/** Nothing where neither a plan nor a dump says how much data there is. */
export function sizedOf(cluster: Cluster, { plan }: RuleContext): Sized | undefined {
  const cached = known.get(cluster);
  if (cached !== undefined && cached.plan === plan) return cached;
  if (plan === undefined && cluster.running === undefined) return undefined;
  const described = describeCluster(cluster, plan);
  const { subject, sheet } = described.demand;
  if (!subject.workload.knowsData) return undefined;

  const family = familiesOf(cluster, plan).data;
  const made: Sized = {
    plan,
    subject,
    sheet,
    described,
    fillMax: lowSpaceShare(described.demand),
    print: (bytes) => printBytes(bytes, family),
  };
  known.set(cluster, made);
  return made;
}

/** Whether all data finds room with all nodes up, as the judge counts it. True where no disk is known. */
export function fits({ described, fillMax }: Sized): boolean {
  return !isFilled(described, fillMax, { month: 0, end: 'mid' });
}

/** Where the plan says how much data there is; nowhere where PD has counted it. */
export function dataRelated({ plan, subject }: Sized): Related | undefined {
  if (plan === undefined || subject.measured.regions?.isCounted === true) return undefined;
  const { workload, observed, place } = plan;
  const at = workload.data?.at ?? observed.storeUsed?.at ?? workload.tables[0]?.place ?? place;
  return related(at, tr('The planned data.'));
}

/** Today's use of a resource on the busiest node of a component, all nodes up. */
export function usageToday(
  { described }: Sized,
  component: Component,
  resource: Resource,
): Usage | undefined {
  return usagesAllUp(placedFleetOf(described), described.demand, { month: 0, end: 'mid' }).find(
    (one) => one.component === component && one.resource === resource,
  );
}
