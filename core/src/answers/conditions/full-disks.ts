/** Finds disks that the files describe as too full, in the cases that the account of the used bytes does not cover. */

import type { Description } from '../../model/description/describe';
import { statedShortageOf } from '../../model/disks/account/stated-fill';
import { type Trouble, trouble } from '../../model/results/verdict';
import { reserveShortageOf } from './reserve-shortage';

/**
 * Returns a trouble that exists without any loss, if the stated fill or TiKV's own reserve leaves no room. The mark is
 * a warning if TiKV still accepts writes. Saved stores show the real free space, so they outrank both.
 */
export function fullDisksTrouble(cluster: Description): Trouble | undefined {
  if (cluster.dumps.includes('store')) return undefined;
  const { subject } = cluster.demand;
  const stated = statedShortageOf(subject);
  if (stated) return trouble(stated.refusesWrites ? 'failed' : 'warning', stated.text);
  const reserve = reserveShortageOf(cluster);
  if (reserve === undefined || reserve.mayBeLarger) return undefined;
  return trouble(subject.workload.knowsData ? 'failed' : 'unknown', reserve.headline);
}
