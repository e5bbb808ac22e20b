/** Compares the modelled latency with `objectives.p99`. `size` and the lens share the wording. */

import { message, tr } from '../../base/messages/message';
import type { Interval } from '../../base/units/quantity';
import { printFigure, printFigureInterval } from '../../engines/formula/derivation';
import { cpuSkew, usesOf } from '../../model/budgets/uses';
import type { Description } from '../../model/description/describe';
import type { Resource } from '../../model/results/resource';
import { sources } from '../../model/sizing/assumptions';
import { demandOf } from '../../model/sizing/demand';
import { value } from '../../model/sizing/given';
import type { Judgement } from './judgement';

const messages = {
  met: tr('p99 of about {got}, wanted {wanted}'),
  missed: tr('p99 of about {got}, wanted {wanted}'),
  open: tr('p99 of about {got} may miss {wanted}'),
  overloaded: tr('no p99 of {wanted}: the nodes cannot carry the load'),
  nearlyFull: tr('p99 may miss {wanted}: the CPUs may be full'),
  unknown: tr('p99 is not known without workload.qps'),
};

/** The resources for which queries queue. */
const queued: readonly Resource[] = ['cpu', 'iops', 'disk-bandwidth', 'network', 'timestamps'];

/** Returns today's p99 in ms and the use of the busiest CPU. The use is undefined if the QPS is unknown. */
export function modelledLatency(cluster: Description): Record<'p99' | 'use', Interval | undefined> {
  const { subject } = cluster.demand;
  // The `textbook` profile has no formula for latency, so the `physical` profile is used instead.
  const demand = subject.plan?.profile?.value === 'textbook' ? demandOf(subject, 'physical') : cluster.demand;
  const sheet = demand.sheet.with([['cpu_skew', value(cpuSkew(cluster, demand), sources.topology)]]);
  return {
    p99: sheet.value('query_latency'),
    use: subject.workload.knowsQueries ? sheet.value('busiest_cpu_use') : undefined,
  };
}

/** Judges `objectives.p99`, or returns undefined without one. It is met or missed only if the model's whole range is. */
export function judgeLatency(cluster: Description): Judgement | undefined {
  const { subject } = cluster.demand;
  const wanted = subject.plan?.objectives.p99?.value;
  if (wanted === undefined) return undefined;
  const { use, p99 } = modelledLatency(cluster);
  const args = { wanted: printFigure(wanted.mid, 'ms') };
  const isFull = usesOf(cluster, 0).some((one) => one.use >= 1 && queued.includes(one.resource));
  if (isFull || (use?.mid ?? 0) >= 1)
    return { status: 'missed', cause: 'capacity', message: message(messages.overloaded, args) };
  if (p99 === undefined || use === undefined)
    return { status: 'unknown', missing: 'workload', message: message(messages.unknown) };
  const figures = { ...args, got: printFigureInterval(p99, 'ms') };
  if (p99.low > wanted.high)
    return { status: 'missed', cause: 'time', message: message(messages.missed, figures) };
  if (use.high < 1 && p99.high <= wanted.mid)
    return { status: 'met', message: message(messages.met, figures) };
  return {
    status: 'unknown',
    missing: 'measurement',
    message: message(use.high >= 1 ? messages.nearlyFull : messages.open, figures),
  };
}
