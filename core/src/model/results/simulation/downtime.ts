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

/**
 * Returns true if slow disks are all that disturbs the requests. Every Region then keeps a leader and only writes
 * wait, so no text may call that downtime.
 */
export function hasOnlySlowDisks({
  absences,
  unavailable,
  stores,
  outage,
}: Pick<Unrendered<SimulateResult>, 'absences' | 'unavailable' | 'stores' | 'outage'>): boolean {
  return (
    absences.length > 0 &&
    absences.every(({ why }) => why === 'slowDisk') &&
    outage === undefined &&
    unavailable.every(({ share }) => share === 0) &&
    stores.every(({ fullAtMs }) => fullAtMs === null)
  );
}
