/** Scales a cluster's data or QPS. Measurements are scaled too, and the listed tables keep their sizes. */

import type { DimensionName } from '../../base/units/dimension';
import { exactly, type Interval, type Quantity } from '../../base/units/quantity';
import type { Plan, Planned } from '../../input/formats/plan/plan';
import { type Demand, withForecast } from './demand';
import { partlyScaled } from './forecast/growing';
import { times } from './intervals';
import type { Measured, MeasuredValue } from './measured/measured';
import { type Subject, withWorkload } from './subject';

/** Returns the subject with `bytes` of data, counted as one copy before compression. Unless `isExact`, it keeps its range. */
export function withData(
  { subject, sheet }: Pick<Demand, 'subject' | 'sheet'>,
  bytes: number,
  isExact = false,
): Subject {
  const { plan, measured, workload } = subject;
  const planWithData = (value: Interval) =>
    plan && { ...plan, workload: { ...plan.workload, data: planned('bytes', value) } };
  const dataToday = workload.given.get('data')?.value;
  // Without data there is no factor by which to scale the measurements. The measured disk use and Region count are
  // dropped, so the formulas alone decide what the disks hold.
  if (!dataToday?.mid) {
    const { usedBytes: _, regions: __, ...otherMeasurements } = measured;
    return withWorkload(subject, planWithData(exactly(bytes)), otherMeasurements);
  }
  const factor = bytes / dataToday.mid;
  const { dataBytes, peers, regions, usedBytes } = measured;
  const regionFactor = partlyScaled(sheet, 'regions', factor);
  const scale = (measurement: MeasuredValue, by: number) => ({
    ...measurement,
    value: times(measurement.value, exactly(by)),
  });
  const scaled: Measured = {
    ...measured,
    dataFactor: (measured.dataFactor ?? 1) * factor,
    ...(dataBytes !== undefined && { dataBytes: dataBytes * factor }),
    ...(peers !== undefined && { peers: peers * regionFactor }),
    ...(regions && { regions: scale(regions, regionFactor) }),
    ...(usedBytes && { usedBytes: scale(usedBytes, partlyScaled(sheet, 'stored', factor)) }),
  };
  return withWorkload(
    subject,
    planWithData(isExact ? exactly(bytes) : times(dataToday, exactly(factor))),
    scaled,
  );
}

/**
 * Returns the subject with `qps` queries a second. If the plan lacks `observed.qps`, that key is set to today's QPS. A
 * measured CPU use then still refers to the load at which it was measured.
 */
export function withQps(subject: Subject, plan: Plan, qps: number): Subject {
  const { workload, observed } = plan;
  const qpsToday = workload.qps ?? observed.qps;
  const factor = qps / (qpsToday?.value.mid || qps);
  const { ingest } = observed;
  const scaledPlan: Plan = {
    ...plan,
    workload: { ...workload, qps: planned('rate', exactly(qps)) },
    observed: {
      ...(qpsToday && { qps: qpsToday }),
      ...observed,
      ...(ingest && { ingest: planned('byteRate', times(ingest.value, exactly(factor))) }),
    },
  };
  return withWorkload(subject, scaledPlan, subject.measured);
}

/** Returns the data in logical bytes, or the QPS, that is expected today. Undefined if no file gives it. */
export function valueToday({ sheet, growing }: Demand, quantity: 'data' | 'queries'): number | undefined {
  const stated = sheet.value(quantity === 'data' ? 'data' : 'qps')?.mid;
  return stated && stated * growing[quantity](0, 'mid');
}

/** Returns the demand whose data or QPS counts as today's, and no longer as that of an earlier day. */
export function asTodays(quantity: 'data' | 'queries', demand: Demand): Demand {
  if (demand.growing[quantity](0, 'mid') === 1) return demand;
  const { at, trend, events } = demand.forecast[quantity];
  const fromToday =
    (valueAt: typeof at): typeof at =>
    (month, end) =>
      valueAt(Math.max(0, month), end) / valueAt(0, end);
  const series = { at: fromToday(at), trend: fromToday(trend), firstDay: 0, events };
  return withForecast(demand, { ...demand.forecast, [quantity]: series });
}

/** Wraps an interval as a value that the plan states. */
function planned<D extends DimensionName>(dimension: D, value: Interval): Planned<D> {
  return { value: { ...value, dimension } as Quantity<D>, origin: 'plan' };
}
