/** Compares the modelled latency with `objectives.p99`. The `size` command and the editor's lens show the same messages. */

import { message, tr } from '../../base/messages/message';
import type { Interval } from '../../base/units/quantity';
import { printFigure, printFigureInterval } from '../../engines/formula/derivation';
import { cpuSkew, usesOf } from '../../model/budgets/uses';
import type { Description } from '../../model/description/describe';
import type { Resource } from '../../model/results/resource';
import { sources } from '../../model/sizing/assumptions';
import { demandOf } from '../../model/sizing/demand';
import { givenValue } from '../../model/sizing/given';
import { needsSampleOf } from '../judge/losses';
import type { ObjectiveJudgement } from './judgement';

const messages = {
  met: tr('p99 of about {got}, wanted {wanted}'),
  missed: tr('p99 of about {got}, wanted {wanted}'),
  mayMiss: tr('p99 of about {got} may miss {wanted}'),
  overloaded: tr('no p99 of {wanted}: the nodes cannot carry the load'),
  nearlyFull: tr('p99 may miss {wanted}: the CPUs may be full'),
  unknown: tr('p99 is not known without workload.qps'),
};

/** The resources for which queries queue. */
const queueingResources: readonly Resource[] = ['cpu', 'iops', 'disk-bandwidth', 'network', 'timestamps'];

/** Returns today's p99 in ms, and the utilization of the busiest CPU (`use`). Without a known QPS, `use` is undefined. */
export function modelledLatency(described: Description): Record<'p99' | 'use', Interval | undefined> {
  const { subject } = described.demand;
  // The `textbook` profile has no formula for latency, so `physical` is used instead.
  const demand =
    subject.plan?.profile?.value === 'textbook' ? demandOf(subject, 'physical') : described.demand;
  // `cpu_skew` tells the formulas how unevenly the topology spreads the CPU load.
  const sheet = demand.sheet.with([['cpu_skew', givenValue(cpuSkew(described, demand), sources.topology)]]);
  return {
    p99: sheet.value('query_latency'),
    use: subject.workload.knowsQueries ? sheet.value('busiest_cpu_use') : undefined,
  };
}

/**
 * Judges `objectives.p99`, or returns undefined if the plan has no such objective. The model gives a range of
 * latencies. The status is unknown unless the whole range meets the objective, or the whole range misses it.
 */
export function judgeLatency(described: Description): ObjectiveJudgement | undefined {
  const { subject } = described.demand;
  const wanted = subject.plan?.objectives.p99?.value;
  if (wanted === undefined) return undefined;
  const { use: busiestCpuUse, p99 } = modelledLatency(described);
  const args = { wanted: printFigure(wanted.mid, 'ms') };
  const isSaturated = usesOf(described, 0, needsSampleOf(described)).some(
    (usage) => usage.use >= 1 && queueingResources.includes(usage.resource),
  );
  if (isSaturated || (busiestCpuUse?.mid ?? 0) >= 1)
    return { status: 'missed', cause: 'capacity', message: message(messages.overloaded, args) };
  if (p99 === undefined || busiestCpuUse === undefined)
    return { status: 'unknown', missing: 'workload', message: message(messages.unknown) };
  const figures = { ...args, got: printFigureInterval(p99, 'ms') };
  if (p99.low > wanted.high)
    return { status: 'missed', cause: 'time', message: message(messages.missed, figures) };
  if (busiestCpuUse.high < 1 && p99.high <= wanted.mid)
    return { status: 'met', message: message(messages.met, figures) };
  return {
    status: 'unknown',
    missing: 'measurement',
    message: message(busiestCpuUse.high >= 1 ? messages.nearlyFull : messages.mayMiss, figures),
  };
}
