/** Computes the sizing of a cluster and its plan once, for all rules. */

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
  /** The fraction of a disk that PD fills, minus TiKV's own reserve. */
  readonly fillMax: number;
  /** Formats bytes in the units that the plan uses. */
  readonly print: (bytes: number) => string;
}

const known = new WeakMap<Cluster, Sized>();

/** Returns the cached sizing, or undefined if neither a plan nor a dump gives the amount of data. */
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

/** Returns true if all data fits today with all nodes up, or if no disk size is known. */
export function fits({ described, fillMax }: Sized): boolean {
  return !isFilled(described, fillMax, { month: 0, end: 'mid' });
}

/** Returns the plan's amount of data as a related place. Returns undefined if the amount comes from a dump. */
export function dataRelated({ plan, subject }: Sized): Related | undefined {
  if (plan === undefined || subject.measured.regions?.isCounted === true) return undefined;
  const { workload, observed, place } = plan;
  const at = workload.data?.at ?? observed.storeUsed?.at ?? workload.tables[0]?.place ?? place;
  return related(at, tr('The planned data.'));
}

/** Returns today's use of a resource on the busiest node of a component, with all nodes up. */
export function usageToday(
  { described }: Sized,
  component: Component,
  resource: Resource,
): Usage | undefined {
  return usagesAllUp(placedFleetOf(described), described.demand, { month: 0, end: 'mid' }).find(
    (one) => one.component === component && one.resource === resource,
  );
}
