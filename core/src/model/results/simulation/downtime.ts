import type { Unrendered } from '../../../base/messages/rendered';
import type { SimulateResult } from '../results';

/**
 * Returns the usual length of the only interruption. Returns undefined if there are several, because the recovery
 * time counts from the first.
 */
export function usualDowntimeMs({
  client: { recoveredMs, longestMs },
  scenario,
  outage,
}: Pick<Unrendered<SimulateResult>, 'client' | 'scenario' | 'outage'>): number | undefined {
  const isOne = (scenario === undefined || recoveredMs?.high === longestMs) && outage === undefined;
  return isOne ? recoveredMs?.mid : undefined;
}
