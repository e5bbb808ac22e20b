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
}: Pick<Unrendered<SimulateResult>, 'client' | 'scenario' | 'outage'>): number | undefined {
  // Only a scenario can have several interruptions. It has just one if its longest interruption equals the whole time
  // to recovery. `outage` is set if an interruption lasts a minute or more.
  const isSingleShortInterruption =
    (scenario === undefined || recoveredMs?.high === longestMs) && outage === undefined;
  return isSingleShortInterruption ? recoveredMs?.mid : undefined;
}
