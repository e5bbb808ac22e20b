/** Gives a plan the day of a new measurement. Its other figures must then be true on that day too. */

import { type Day, daysBetween, monthDays } from '../base/units/day';
import { isExact } from '../base/units/quantity';
import type { PlanEntry } from '../input/formats/plan/entries';
import { describeCluster } from '../model/description/describe';
import { atEachEnd } from '../model/sizing/intervals';
import type { PlannedCluster } from '../workspace/plans';
import { openWorkspace } from '../workspace/workspace';

/** A caller that has only a plan file leaves out the cluster. */
type Planned = Pick<PlannedCluster, 'plan'> & Partial<PlannedCluster>;

/** The growth of the QPS does not depend on the nodes, so any cluster can stand in. */
export const anyCluster = () =>
  openWorkspace([{ path: 'a.yaml', text: 'tikv_servers: [{ host: a }]' }]).clusters[0];

/**
 * Returns the entries that go with an amount of data that was measured on `day`: `asOf`, and the QPS that the growth and
 * the events give for that day. `written` are the caller's own entries, whose keys are left to it.
 */
export function measuredOnDay(planned: Planned, day: Day, written: readonly PlanEntry[] = []): PlanEntry[] {
  const writes = (key: string) => written.some(({ path }) => path.join('.') === key);
  if (writes('asOf') || planned.plan?.asOf?.value === day) return [];
  const qpsEntries = writes('workload.qps') || writes('observed.qps') ? [] : qpsOnDay(planned, day);
  return [{ path: ['asOf'], yaml: day }, ...qpsEntries];
}

/** Returns the entries that state the QPS of a later day. There are none if it has not changed since `asOf`. */
function qpsOnDay({ plan, ...planned }: Planned, day: Day): PlanEntry[] {
  const qps = (plan?.workload.qps ?? plan?.observed.qps)?.value;
  if (plan?.asOf === undefined || qps === undefined || day < plan.asOf.value) return [];
  const cluster = planned.cluster ?? anyCluster();
  if (cluster === undefined) return [];
  // An event that begins on the new day is no part of the figures yet.
  const events = (plan.workload.events ?? []).filter(({ from }) => from < day);
  const { forecast } = describeCluster(cluster, { ...plan, workload: { ...plan.workload, events } }).demand;
  const month = daysBetween(forecast.today ?? day, day) / monthDays;
  const grown = atEachEnd((end) => Math.max(0, Math.round(qps[end] * forecast.queries.at(month, end))));
  if (grown.mid === Math.round(qps.mid)) return [];
  const { low, mid, high } = grown;
  // Without `observed.qps`, the CPU would count as measured at the new QPS.
  const { tidbCpu, tikvCpu, qps: measuredAt } = plan.observed;
  return [
    {
      path: ['workload', 'qps'],
      yaml: isExact(grown) ? `${mid}` : `{ low: ${low}, mid: ${mid}, high: ${high} }`,
    },
    ...((tidbCpu ?? tikvCpu) && !measuredAt ? [{ path: ['observed', 'qps'], yaml: `${qps.mid}` }] : []),
  ];
}
