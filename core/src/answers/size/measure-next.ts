/**
 * Finds what the user should measure next to make the node counts more certain. A measurement would settle some
 * uncertain inputs. To estimate its effect, those inputs are pinned to their middle values, and the nodes are counted
 * again.
 */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { message, tr } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import { printNumber } from '../../base/units/print';
import { exactly, type Interval } from '../../base/units/quantity';
import { defaultSampling } from '../../engines/formula/sampling';
import type { Description } from '../../model/description/describe';
import type { Measurement, Need } from '../../model/results/size-result';
import { componentNames } from '../../model/sizing/components';
import { demandOf } from '../../model/sizing/demand';
import type { Subject } from '../../model/sizing/subject';
import { countersOf } from './count-nodes';

/** The plan's keys, each with the formula or input that it determines. The easier measurements come first. */
const formulaByPlanKey: Readonly<Record<string, string>> = {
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

/**
 * Returns the measurements that narrow the range of a node count. The plan key that narrows the ranges most, summed
 * over all components, comes first.
 */
export function measureNext(
  cluster: Description,
  needs: readonly Unrendered<Need>[],
  month: number,
): Unrendered<Measurement>[] {
  const { subject, sheet } = cluster.demand;
  if (needs.every(({ count }) => widthOf(count) === 0)) return [];
  const counters = countersOf(cluster, cluster.demand);
  // Counts the nodes again with the `pinned` inputs at their middle values. Returns the ranges that became narrower.
  const tryMeasurement = (key: string, trialSubject: Subject, pinned: readonly string[]) => {
    const sampling = { ...defaultSampling, pinned: new Set(pinned) };
    const counts = countersOf(cluster, demandOf(trialSubject, trialSubject.profile, sampling)).map(
      ({ count }, index) => {
        // Fixing a value at its middle moves only the ends of the range, so the middle needs no new search.
        const mid = counters[index]?.count({ month, end: 'mid' }) ?? 0;
        const [low, high] = [count({ month, end: 'low' }), count({ month, end: 'high' })];
        return { low: Math.min(low, mid), mid, high: Math.max(high, mid) };
      },
    );
    return narrowedCounts(key, needs, counts);
  };
  const measuredKeys = new Set(Object.keys(subject.plan?.observed ?? {}).map((key) => `observed.${key}`));
  const formulaMeasurements = Object.entries(formulaByPlanKey).flatMap(([key, formula]) => {
    if (measuredKeys.has(key)) return [];
    // Pin `qps` only for the key `workload.qps`. The other keys measure today's load, which does not say how many
    // queries there will be.
    const pinned = sheet.uncertaintiesOf(formula).filter((input) => input !== 'qps' || formula === 'qps');
    return pinned.length === 0 ? [] : tryMeasurement(key, subject, pinned);
  });
  const growthMeasurements = (['growth', 'qpsGrowth'] as const).flatMap((key) => {
    const { plan } = subject;
    const rate = plan?.workload[key];
    if (plan === undefined || rate === undefined || widthOf(rate.value) === 0) return [];
    const workload = {
      ...plan.workload,
      [key]: { ...rate, value: { ...rate.value, ...exactly(rate.value.mid) } },
    };
    return tryMeasurement(`workload.${key}`, { ...subject, plan: { ...plan, workload } }, []);
  });
  const byKey = groupBy(
    [...formulaMeasurements, ...growthMeasurements].sort((a, b) => gainOf(b) - gainOf(a)),
    ({ key }) => key,
  );
  return [...byKey.values()].sort((a, b) => sum(b.map(gainOf)) - sum(a.map(gainOf))).flat();
}

/**
 * Returns one entry for each component whose range is narrower after measuring `key`. `needs` and `countsAfter` list
 * the components in the same order.
 */
function narrowedCounts(
  key: string,
  needs: readonly Unrendered<Need>[],
  countsAfter: readonly Interval[],
): Unrendered<Measurement>[] {
  return needs.flatMap(({ component, count: before }, index) => {
    const after = countsAfter[index] ?? before;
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

/** Prints a range of counts. */
function textOf({ low, high }: Interval): string {
  return low === high ? printNumber(low) : `${printNumber(low)}–${printNumber(high)}`;
}
