import type { Unrendered } from '../../../base/messages/rendered';
import type { SimulateResult } from '../results';

/**
 * Returns the middle estimate of the downtime, or undefined unless the simulation has a single short interruption.
 * `recoveredMs` counts from the first failure, so with several interruptions it would include the time between them.
 */
export function usualDowntimeMs({
  client: { recoveredMs, longestMs },
  scenario,
  outage,
  writes,
}: Pick<Unrendered<SimulateResult>, 'client' | 'scenario' | 'outage' | 'writes'>): number | undefined {
  // Only a scenario or a disk that fills can add interruptions. There is just one if the longest equals the whole time
  // to recovery. `outage` is set if an interruption lasts a minute or more.
  const mayHaveSeveral = scenario !== undefined || typeof writes?.fullMs === 'number';
  const isSingleShortInterruption =
    (!mayHaveSeveral || recoveredMs?.high === longestMs) && outage === undefined;
  return isSingleShortInterruption ? recoveredMs?.mid : undefined;
}
