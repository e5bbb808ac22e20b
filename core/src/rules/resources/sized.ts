/** Computes the sizing of a cluster and its plan once, for all rules. */

import type { Related } from '../../base/findings/finding';
import { tr } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import type { Sheet } from '../../engines/formula/sheet';
import type { Cluster } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import { usagesAllUp } from '../../model/capacity/judge';
import type { Usage } from '../../model/capacity/usage';
import { type Description, describeCluster } from '../../model/description/describe';
import { lowSpaceShare } from '../../model/disks/account/limits';
import type { Resource } from '../../model/results/resource';
import type { Component } from '../../model/results/size-result';
import { familiesOf } from '../../model/sizing/families';
import { statedFillOf } from '../../model/sizing/measured/stated-fill';
import type { Subject } from '../../model/sizing/subject';
import type { RuleContext } from '../context';
import { related } from '../messages';

/** The sizing of a cluster whose amount of data, or the fill of whose disks, is known. */
export interface ClusterSizing {
  readonly plan: Plan | undefined;
  readonly subject: Subject;
  readonly sheet: Sheet;
  readonly described: Description;
  /** The fraction of a disk that PD fills, minus TiKV's own reserve. */
  readonly maxDiskFill: number;
  /** Formats bytes in the units that the plan uses. */
  readonly print: (bytes: number) => string;
}

const sizingCache = new WeakMap<Cluster, ClusterSizing>();

/** Returns the cached sizing, or undefined if neither a plan nor a dump gives the amount of data or the fill of the disks. */
export function clusterSizingOf(cluster: Cluster, { plan }: RuleContext): ClusterSizing | undefined {
  const cached = sizingCache.get(cluster);
  if (cached !== undefined && cached.plan === plan) return cached;
  if (plan === undefined && cluster.running === undefined) return undefined;
  const described = describeCluster(cluster, plan);
  const { subject, sheet } = described.demand;
  if (!subject.workload.knowsData && statedFillOf(subject) === undefined) return undefined;

  // The family of units is decimal (GB) or binary (GiB).
  const unitFamily = familiesOf(cluster, plan).data;
  const sizing: ClusterSizing = {
    plan,
    subject,
    sheet,
    described,
    maxDiskFill: lowSpaceShare(described.demand),
    print: (bytes) => printBytes(bytes, unitFamily),
  };
  sizingCache.set(cluster, sizing);
  return sizing;
}

/**
 * Returns the place in the plan that gives the amount of data, for a finding's related places. Returns undefined if
 * the amount comes from a dump.
 */
export function relatedPlannedData({ plan, subject }: ClusterSizing): Related | undefined {
  if (plan === undefined || subject.measured.regions?.isCounted === true) return undefined;
  const { workload, observed, place } = plan;
  const at =
    (statedFillOf(subject) && observed.storeUsed?.at) ??
    workload.data?.at ??
    observed.storeUsed?.at ??
    workload.tables[0]?.place ??
    place;
  return related(at, tr('The planned data.'));
}

/** Returns today's use of a resource on the busiest node of a component, with all nodes up. */
export function usageToday(
  { described }: ClusterSizing,
  component: Component,
  resource: Resource,
): Usage | undefined {
  return usagesAllUp(placedFleetOf(described), described.demand, { month: 0, end: 'mid' }).find(
    (usage) => usage.component === component && usage.resource === resource,
  );
}
