/** Finds the most data and the most QPS that the nodes in service can take, given the failure that the plan must survive. */

import { cached } from '../../base/collections/maps';
import { remembered, rememberedPair } from '../../base/collections/remembered';
import { fleetInService } from '../../model/capacity/in-service';
import { judgedUsages, type Shortfall } from '../../model/capacity/judge';
import { onStatedDisks, withUnknownDisks } from '../../model/capacity/stated-disks';
import type { Description } from '../../model/description/describe';
import type { Headroom, HeadroomLimit } from '../../model/results/size-result';
import { roleOf } from '../../model/sizing/components';
import { type Demand, demandOf } from '../../model/sizing/demand';
import type { End } from '../../model/sizing/growing';
import { lazily } from '../../model/sizing/intervals';
import { withData, withQps } from '../../model/sizing/scaled';
import type { Subject } from '../../model/sizing/subject';

/** The starting values of the search if the plan lacks the quantity. The result does not depend on them. */
const [anyData, anyQps] = [1e12, 10_000];

/** Returns both limits. Their ranges are sampled only when they are read. */
export const headroomOf = remembered((cluster: Description): Headroom => {
  const { subject, sheet } = cluster.demand;
  const { plan, shapes, workload } = subject;
  const knowsDisks = shapes.tikv.count > 0 && !withUnknownDisks(subject).includes('tikv');
  const canScaleData = knowsDisks && (plan !== undefined || workload.knowsData);
  // A measured CPU use can be scaled only if the load at which it was measured is known and above zero.
  const hasMeasuredLoad = Boolean((plan?.observed.qps ?? plan?.workload.qps)?.value.mid);
  const knowsCpu = (role: 'tidb' | 'tikv') =>
    plan?.observed[`${role}Cpu`] === undefined ? shapes[role].cpuCores !== undefined : hasMeasuredLoad;
  const canScaleQps = plan !== undefined && knowsCpu('tikv') && (subject.isTikvAlone || knowsCpu('tidb'));
  return {
    data: canScaleData
      ? limitOf(cluster, sheet.value('data')?.mid, anyData, (bytes) => withData(subject, bytes))
      : null,
    qps: canScaleQps
      ? limitOf(cluster, sheet.value('qps')?.mid, anyQps, (qps) => withQps(subject, plan, qps))
      : null,
  };
});

/** The use of one resource, with all nodes up or after one failure, as a line through two tried values. */
interface Line {
  readonly key: string;
  readonly usage: Shortfall;
  /** Returns the value at which the use, multiplied by `factor`, reaches its limit. */
  readonly crossing: (factor: number) => number;
}

/** The search ends when two values differ by less than this fraction. */
const precision = 0.002;
const stepsMost = 8;

/** Finds the limit by the secant method. Each use is nearly proportional to the quantity, so a few steps are enough. */
function limitOf(
  cluster: Description,
  today: number | undefined,
  usual: number,
  scaled: (value: number) => Subject,
): HeadroomLimit | null {
  const tried = (value: number) => {
    const demand = value === today ? cluster.demand : demandOf(scaled(value));
    return { value, demand, usages: usagesOf(cluster, demand, 'mid') };
  };
  const start = today || usual;
  const first = tried(start);
  let [before, last] = [first, tried(2 * start)];
  for (let step = 0; ; step++) {
    const lines = linesThrough(before, last);
    const [lowest] = lines.toSorted((a, b) => a.crossing(1) - b.crossing(1));
    if (lowest === undefined) return null;
    const most = lowest.crossing(1);
    if (step < stepsMost && most > 0 && Math.abs(most / last.value - 1) > precision) {
      [before, last] = [last, tried(most)];
      continue;
    }
    const endOf = (end: End) => {
      if (end === 'mid') return most;
      // The high end of the uses gives the low end of what the cluster can take.
      const ends = usagesOf(cluster, first.demand, end === 'low' ? 'high' : 'low');
      const factorOf = (key: string) => useOf(ends.get(key)) / useOf(first.usages.get(key)) || 1;
      return Math.min(...lines.map(({ key, crossing }) => crossing(factorOf(key))));
    };
    const { component, resource } = lowest.usage;
    return {
      most: lazily((end) => Number(endOf(end).toPrecision(4))),
      today: today || null,
      component,
      resource,
    };
  }
}

interface Tried {
  readonly value: number;
  readonly usages: ReadonlyMap<string, Shortfall>;
}

/** Returns a line for each use that the quantity raises. */
function linesThrough(one: Tried, other: Tried): Line[] {
  return [...other.usages].flatMap(([key, usage]) => {
    const use = useOf(usage);
    const slope = (use - useOf(one.usages.get(key))) / (other.value - one.value);
    if (!(slope * other.value > precision * use)) return [];
    const crossing = (factor: number) => Math.max(0, other.value + (usage.limit / factor - use) / slope);
    return { key, usage, crossing };
  });
}

/** Returns the use that limits the cluster. More nodes do not lower PD's use, but that use is still a limit. */
function useOf(usage: Shortfall | undefined): number {
  return (usage?.component === 'pd' ? usage.use : usage?.scalable) ?? Number.NaN;
}

/** A cache of the usages, because the searches for the data and for the QPS both begin with today's demand. */
const usagesByEnd = rememberedPair((_: Description, _demand: Demand) => new Map<End, Tried['usages']>());

function usagesOf(cluster: Description, demand: Demand, end: End): Tried['usages'] {
  return cached(usagesByEnd(cluster, demand), end, () => knownUsages(cluster, demand, end));
}

/** Returns the uses on known hardware, by a key that is the same for every demand on these nodes. */
function knownUsages(cluster: Description, demand: Demand, end: End): Map<string, Shortfall> {
  const { shapes } = demand.subject;
  const known = judgedUsages(fleetInService(cluster), onStatedDisks(demand), { month: 0, end }).filter(
    ({ isAssumed, component }) => !isAssumed || shapes[roleOf(component)].cpuCores !== undefined,
  );
  return new Map(
    known.map((one) => [`${one.component} ${one.resource} ${one.failure} ${one.isDeadline}`, one]),
  );
}
