/** Puts each doubt beside the measured values that it concerns, so that the plan file keeps what the screen said. */

import type { Message } from '../../base/messages/message';
import type { Measurement } from './inventory';

export interface Doubt {
  /** The paths in the plan, such as `workload.qps`. Those that were not measured are ignored. */
  readonly keys: readonly string[];
  readonly text: Message;
}

/** Returns the measurements, each with the doubts that name its key. */
export function withDoubts(measured: readonly Measurement[], doubts: readonly Doubt[]): Measurement[] {
  return measured.map((measurement) => {
    const added = doubts.filter(({ keys }) => keys.includes(measurement.key)).map(({ text }) => text);
    return { ...measurement, doubts: [...(measurement.doubts ?? []), ...added] };
  });
}
