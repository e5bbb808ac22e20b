/** Puts each doubt beside the measured values that it concerns, so that the plan file keeps what the screen said. */

import type { Message } from '../../base/messages/message';
import type { ImportedMeasurement } from './inventory';

export interface MeasurementCaveat {
  /** The paths in the plan, such as `workload.qps`. Those that were not measured are ignored. */
  readonly keys: readonly string[];
  readonly text: Message;
}

/** Returns the measurements, each with the doubts that name its key. */
export function withDoubts(
  measured: readonly ImportedMeasurement[],
  doubts: readonly MeasurementCaveat[],
): ImportedMeasurement[] {
  return measured.map((measurement) => {
    const added = doubts.filter(({ keys }) => keys.includes(measurement.key)).map(({ text }) => text);
    return { ...measurement, doubts: [...(measurement.doubts ?? []), ...added] };
  });
}
