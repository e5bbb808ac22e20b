/** How much of TiFlash's data in S3 the Compute Nodes of a design can cache. */

import { hotDataInputs } from '../../../model/capacity/hot-data';
import type { Description } from '../../../model/description/describe';
import type { Design } from '../../../model/results/design-result';
import { sources } from '../../../model/sizing/assumptions';
import { value } from '../../../model/sizing/given';
import { isDisaggregated } from '../../../model/sizing/subject';

/** By the middle figures, in month `horizon`. Nothing without Compute Nodes. */
export function computeCacheOf(cluster: Description, horizon: number): Pick<Design, 'computeCache'> {
  const { subject, sheet, growing } = cluster.demand;
  if (!isDisaggregated(subject.cluster)) return {};
  // The formulas know today's data. The same caches over more data are as good as smaller ones.
  const caches = (sheet.value('compute_caches')?.mid ?? 0) / growing.data(horizon, 'mid');
  const later = sheet.with([...hotDataInputs(cluster), ['compute_caches', value(caches, sources.grown)]]);
  const share = later.value('tiflash_cache_share')?.mid;
  const hotShare = later.value('tiflash_hot_cache_share')?.mid ?? null;
  return share === undefined ? {} : { computeCache: { share, hotShare } };
}
