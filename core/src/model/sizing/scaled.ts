/** Scales a cluster's data or QPS. Measurements are scaled too, and the listed tables keep their sizes. */

import type { DimensionName } from '../../base/units/dimension';
import { exactly, type Interval, type Quantity } from '../../base/units/quantity';
import type { Plan, Planned } from '../../input/formats/plan/plan';
import { times } from './intervals';
import type { Measured, Measurement } from './measured';
import { type Subject, withWorkload } from './subject';

/** Returns the subject with `bytes` of data, counted as one copy before compression. */
export function withData(subject: Subject, bytes: number): Subject {
  const { plan, measured, workload } = subject;
  const sized = (value: Interval) =>
    plan && { ...plan, workload: { ...plan.workload, data: planned('bytes', value) } };
  const today = workload.given.get('data')?.value;
  // Without data there is nothing to scale, so the formulas alone decide what the disks hold.
  if (!today?.mid) {
    const { usedBytes: _, regions: __, ...others } = measured;
    return withWorkload(subject, sized(exactly(bytes)), others);
  }
  const factor = bytes / today.mid;
  const { dataBytes, peers, regions, usedBytes } = measured;
  const more = (one: Measurement) => ({ ...one, value: times(one.value, exactly(factor)) });
  const scaled: Measured = {
    ...measured,
    ...(dataBytes !== undefined && { dataBytes: dataBytes * factor }),
    ...(peers !== undefined && { peers: peers * factor }),
    ...(regions && { regions: more(regions) }),
    ...(usedBytes && { usedBytes: more(usedBytes) }),
  };
  return withWorkload(subject, sized(times(today, exactly(factor))), scaled);
}

/** Returns the subject with `qps` queries a second. A measured CPU use still refers to today's QPS. */
export function withQps(subject: Subject, plan: Plan, qps: number): Subject {
  const { workload, observed } = plan;
  const today = workload.qps ?? observed.qps;
  const factor = qps / (today?.value.mid || qps);
  const { ingest } = observed;
  const scaled: Plan = {
    ...plan,
    workload: { ...workload, qps: planned('rate', exactly(qps)) },
    observed: {
      ...(today && { qps: today }),
      ...observed,
      ...(ingest && { ingest: planned('byteRate', times(ingest.value, exactly(factor))) }),
    },
  };
  return withWorkload(subject, scaled, subject.measured);
}

function planned<D extends DimensionName>(dimension: D, value: Interval): Planned<D> {
  return { value: { ...value, dimension } as Quantity<D>, origin: 'plan' };
}
