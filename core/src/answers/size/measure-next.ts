/** Finds the measurements that narrow the counts most. Each is tried by fixing its quantity at the middle value. */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { message, tr } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import { printNumber } from '../../base/units/print';
import { exactly, type Interval } from '../../base/units/quantity';
import { usualSampling } from '../../engines/formula/sampling';
import type { Description } from '../../model/description/describe';
import type { Measurement, Need } from '../../model/results/size-result';
import { componentNames } from '../../model/sizing/components';
import { demandOf } from '../../model/sizing/demand';
import type { Subject } from '../../model/sizing/subject';
import { countersOf } from './count-nodes';

/** The plan's keys, each with the formula or input that it determines. The easier measurements come first. */
const settledBy: Readonly<Record<string, string>> = {
  'workload.data': 'data',
  'workload.qps': 'qps',
  'workload.reads': 'write_share',
  'observed.ingest': 'write_rate',
  'observed.storeUsed': 'storage_provisioned',
  'observed.tikvCpu': 'tikv_cores_needed',
  'observed.tidbCpu': 'tidb_cores_needed',
  'workload.analytics[].cpuTime': 'scan_time_error',
  'workload.tables[].row': 'row_bytes',
  'workload.statements': 'rows_read',
  'formulas.scan_bytes': 'scan_bytes',
  'formulas.cold_share': 'cold_share',
};

const narrowsCounts = tr(
  'Measure {key} and add it to the plan. That narrows the range of {component} from {before} to about {after}.',
);

/** Returns the measurements that narrow a count, sorted by the number of machines that each makes certain. */
export function measureNext(
  cluster: Description,
  needs: readonly Unrendered<Need>[],
  month: number,
): Unrendered<Measurement>[] {
  const { subject, sheet } = cluster.demand;
  if (needs.every(({ count }) => widthOf(count) === 0)) return [];
  const counters = countersOf(cluster, cluster.demand);
  const tried = (key: string, of: Subject, pinned: readonly string[]) => {
    const sampling = { ...usualSampling, pinned: new Set(pinned) };
    const counts = countersOf(cluster, demandOf(of, of.profile, sampling)).map(({ count }, at) => {
      // Fixing a value at its middle moves only the ends of the range, so the middle needs no new search.
      const mid = counters[at]?.count({ month, end: 'mid' }) ?? 0;
      const [low, high] = [count({ month, end: 'low' }), count({ month, end: 'high' })];
      return { low: Math.min(low, mid), mid, high: Math.max(high, mid) };
    });
    return narrowed(key, needs, counts);
  };
  const measured = new Set(Object.keys(subject.plan?.observed ?? {}).map((key) => `observed.${key}`));
  const ofFormulas = Object.entries(settledBy).flatMap(([key, name]) => {
    if (measured.has(key)) return [];
    // A measurement of today does not say how many queries there will be, so the QPS stays uncertain.
    const pinned = sheet.uncertaintiesOf(name).filter((other) => other !== 'qps' || name === 'qps');
    return pinned.length === 0 ? [] : tried(key, subject, pinned);
  });
  const ofGrowth = (['growth', 'qpsGrowth'] as const).flatMap((key) => {
    const { plan } = subject;
    const rate = plan?.workload[key];
    if (plan === undefined || rate === undefined || widthOf(rate.value) === 0) return [];
    const workload = {
      ...plan.workload,
      [key]: { ...rate, value: { ...rate.value, ...exactly(rate.value.mid) } },
    };
    return tried(`workload.${key}`, { ...subject, plan: { ...plan, workload } }, []);
  });
  const byKey = groupBy(
    [...ofFormulas, ...ofGrowth].sort((a, b) => gainOf(b) - gainOf(a)),
    ({ key }) => key,
  );
  return [...byKey.values()].sort((a, b) => sum(b.map(gainOf)) - sum(a.map(gainOf))).flat();
}

function narrowed(
  key: string,
  needs: readonly Unrendered<Need>[],
  measured: readonly Interval[],
): Unrendered<Measurement>[] {
  return needs.flatMap(({ component, count: before }, at) => {
    const after = measured[at] ?? before;
    const args = { key, component: componentNames[component], before: textOf(before), after: textOf(after) };
    const sentence = message(narrowsCounts, args);
    return widthOf(after) < widthOf(before) ? [{ key, component, before, after, sentence }] : [];
  });
}

function gainOf({ before, after }: Unrendered<Measurement>): number {
  return widthOf(before) - widthOf(after);
}

function widthOf({ low, high }: Interval): number {
  return high - low;
}

function textOf({ low, high }: Interval): string {
  return low === high ? printNumber(low) : `${printNumber(low)}–${printNumber(high)}`;
}
