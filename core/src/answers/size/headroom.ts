/**
 * Finds the most data and the most QPS that the nodes in service can take, given the failure that the plan must
 * survive. Below, "the quantity" is the data size or the QPS. An `End` is the low, middle or high end of an uncertain
 * figure.
 */

import { lazyFields } from '../../base/collections/lazy-fields';
import { cached } from '../../base/collections/maps';
import { remembered, rememberedPair } from '../../base/collections/remembered';
import { fleetInService } from '../../model/capacity/in-service';
import { judgedUsages, type Shortfall } from '../../model/capacity/judge';
import { componentsWithUnknownDisks, withoutGuessedDisks } from '../../model/capacity/stated-disks';
import type { Description } from '../../model/description/describe';
import type { Headroom, HeadroomLimit } from '../../model/results/size-result';
import { roleOf } from '../../model/sizing/components';
import { type Demand, demandOf } from '../../model/sizing/demand';
import type { End } from '../../model/sizing/growing';
import { lazyInterval } from '../../model/sizing/intervals';
import { wasNearlyIdle } from '../../model/sizing/measured/nearly-idle';
import { withData, withQps } from '../../model/sizing/scaled';
import type { Subject } from '../../model/sizing/subject';
import { unreadForCounts } from '../conditions/unread';

/** The starting values of the search if the plan lacks the quantity. The result does not depend on them. */
const [startDataBytes, startQps] = [1e12, 10_000];

/**
 * Returns the limit on the data and the limit on the QPS. Their low and high ends are computed only when they are
 * read.
 */
export const headroomOf = remembered((cluster: Description): Headroom => {
  const { subject, sheet } = cluster.demand;
  const { plan, shapes, workload } = subject;
  if (unreadForCounts(plan) !== undefined) return { data: null, qps: null };
  const knowsDisks = shapes.tikv.count > 0 && !componentsWithUnknownDisks(subject).includes('tikv');
  const canScaleData = knowsDisks && (plan !== undefined || workload.knowsData);
  // A measured CPU use can be scaled only if the load at which it was measured is known, and explains that use.
  const hasMeasuredLoad =
    Boolean((plan?.observed.qps ?? plan?.workload.qps)?.value.mid) && !wasNearlyIdle(plan);
  const knowsCpu = (role: 'tidb' | 'tikv') =>
    plan?.observed[`${role}Cpu`] === undefined ? shapes[role].cpuCores !== undefined : hasMeasuredLoad;
  const canScaleQps = plan !== undefined && knowsCpu('tikv') && (subject.isTikvAlone || knowsCpu('tidb'));
  return lazyFields<Headroom>({
    data: () =>
      canScaleData
        ? limitOf(cluster, sheet.value('data')?.mid, startDataBytes, (bytes) =>
            withData(cluster.demand, bytes),
          )
        : null,
    // Writes leave old versions on the disks, but a disk that is past its headroom still serves queries.
    qps: () =>
      canScaleQps
        ? limitOf(
            cluster,
            sheet.value('qps')?.mid,
            startQps,
            (qps) => withQps(subject, plan, qps),
            'disk-space',
          )
        : null,
  });
});

/**
 * The use of one resource, with all nodes up or after one failure, as a linear function of the quantity. The line goes
 * through the uses at two trial values of the quantity.
 */
interface UseLine {
  readonly key: string;
  readonly usage: Shortfall;
  /** Returns the quantity at which the use, multiplied by `factor`, reaches its limit. */
  readonly quantityAtLimit: (factor: number) => number;
}

/** The search ends when two values differ by less than this fraction. */
const precision = 0.002;
/** The search also ends after this many steps. */
const maxSteps = 8;

/**
 * Finds the limit by the secant method. Each use is nearly proportional to the quantity, so a few steps are enough.
 * `today` is the present quantity, and `subjectWith` returns the sizing inputs for any other value of the quantity.
 */
function limitOf(
  cluster: Description,
  today: number | undefined,
  defaultStart: number,
  subjectWith: (value: number) => Subject,
  ignored?: HeadroomLimit['resource'],
): HeadroomLimit | null {
  const trialAt = (value: number) => {
    const demand = value === today ? cluster.demand : demandOf(subjectWith(value));
    return { value, demand, usages: usagesOf(cluster, demand, 'mid') };
  };
  const start = today || defaultStart;
  const first = trialAt(start);
  let [previous, last] = [first, trialAt(2 * start)];
  for (let step = 0; ; step++) {
    const lines = linesThrough(previous, last).filter(({ usage }) => usage.resource !== ignored);
    const [limitingLine] = lines.toSorted((a, b) => a.quantityAtLimit(1) - b.quantityAtLimit(1));
    if (limitingLine === undefined) return null;
    const maxQuantity = limitingLine.quantityAtLimit(1);
    if (step < maxSteps && maxQuantity > 0 && Math.abs(maxQuantity / last.value - 1) > precision) {
      [previous, last] = [last, trialAt(maxQuantity)];
      continue;
    }
    const maxQuantityAt = (end: End) => {
      if (end === 'mid') return maxQuantity;
      // The high end of the uses gives the low end of what the cluster can take.
      const usagesAtEnd = usagesOf(cluster, first.demand, end === 'low' ? 'high' : 'low');
      // The factor by which a use at that end differs from its middle estimate.
      const factorOf = (key: string) => useOf(usagesAtEnd.get(key)) / useOf(first.usages.get(key)) || 1;
      return Math.min(...lines.map(({ key, quantityAtLimit }) => quantityAtLimit(factorOf(key))));
    };
    const { component, resource } = limitingLine.usage;
    return {
      most: lazyInterval((end) => Number(maxQuantityAt(end).toPrecision(4))),
      today: today || null,
      component,
      resource,
    };
  }
}

/** The uses of all resources for one value of the quantity. */
interface Trial {
  readonly value: number;
  readonly usages: ReadonlyMap<string, Shortfall>;
}

/** Returns a line for each use that grows with the quantity. */
function linesThrough(one: Trial, other: Trial): UseLine[] {
  return [...other.usages].flatMap(([key, usage]) => {
    const use = useOf(usage);
    const slope = (use - useOf(one.usages.get(key))) / (other.value - one.value);
    // The comparison is false for NaN, so an unknown use is dropped too.
    const grows = slope * other.value > precision * use;
    if (!grows) return [];
    const quantityAtLimit = (factor: number) =>
      Math.max(0, other.value + (usage.limit / factor - use) / slope);
    return { key, usage, quantityAtLimit };
  });
}

/**
 * Returns the scalable part of a use: the part that shrinks when nodes are added. For PD, returns the whole use. More
 * nodes do not relieve PD, but it still limits the cluster.
 */
function useOf(usage: Shortfall | undefined): number {
  return (usage?.component === 'pd' ? usage.use : usage?.scalable) ?? Number.NaN;
}

/** A cache of the usages, because the searches for the data and for the QPS both begin with today's demand. */
const usageCache = rememberedPair((_: Description, _demand: Demand) => new Map<End, Trial['usages']>());

function usagesOf(cluster: Description, demand: Demand, end: End): Trial['usages'] {
  return cached(usageCache(cluster, demand), end, () => knownUsages(cluster, demand, end));
}

/** Returns the uses on known hardware. A use has the same key under every demand, so that trials can be compared. */
function knownUsages(cluster: Description, demand: Demand, end: End): Map<string, Shortfall> {
  const { shapes } = demand.subject;
  const usages = judgedUsages(fleetInService(cluster), withoutGuessedDisks(demand), { month: 0, end }).filter(
    ({ isAssumed, component }) => !isAssumed || shapes[roleOf(component)].cpuCores !== undefined,
  );
  return new Map(
    usages.map((usage) => [
      `${usage.component} ${usage.resource} ${usage.failure} ${usage.isDeadline} ${usage.isFirstTarget}`,
      usage,
    ]),
  );
}
