import type { Unrendered } from '../../../base/messages/rendered';
import type { SimulateResult } from '../results';

/**
 * Returns the middle estimate of a simulation's downtime, if the simulation has a single short interruption.
 * Otherwise returns undefined. The estimate is `recoveredMs`, which counts from the first failure, so with several
 * interruptions it would include the time between them.
 */
export function usualDowntimeMs({
  client: { recoveredMs, longestMs },
  scenario,
  outage,
}: Pick<Unrendered<SimulateResult>, 'client' | 'scenario' | 'outage'>): number | undefined {
  // A scenario may have several interruptions. It has only one if the longest (`longestMs`) lasts until the recovery.
  // `outage` is set if an interruption lasts a minute or more.
  const isSingleInterruption =
    (scenario === undefined || recoveredMs?.high === longestMs) && outage === undefined;
  return isSingleInterruption ? recoveredMs?.mid : undefined;
}
