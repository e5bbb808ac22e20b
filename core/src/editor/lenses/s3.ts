/**
 * Builds the lenses for a TiFlash that keeps its data in S3: the size of the bucket, and the caches of the Compute
 * Nodes.
 */

import { tr } from '../../base/messages/message';
import { printEstimatedBytes, printShare } from '../../base/units/print';
import type { Instance } from '../../input/cluster/cluster';
import { hotDataInputs } from '../../model/capacity/hot-data';
import { familiesOf } from '../../model/sizing/families';
import { worstBudget } from './budgets';
import type { LensContext, LensFigure } from './figure';

const messages = {
  bytes: tr('{bytes} in S3'),
  bucket: tr('The bucket {bucket} holds each replica of the tables, with their old versions.'),
  noCache: tr('No cache'),
  ofHot: tr('Hot data {share} cached'),
  ofAll: tr('Data {share} cached'),
  uncachedReads: tr('Queries read from S3 what no cache holds.'),
};

/** Returns a lens with the current size of the Write Nodes' bucket, or none if the plan has no data in TiFlash. */
export function bucketFigures({ described, format }: LensContext, nodes: readonly Instance[]): LensFigure[] {
  const budget = worstBudget(described, 's3', nodes);
  if (!budget?.neededBytes.mid) return [];
  const { cluster, plan } = described.demand.subject;
  const bytes = printEstimatedBytes(budget.neededBytes.mid, familiesOf(cluster, plan).data);
  const explain = () => [format(messages.bucket, { bucket: budget.scope })];
  return [{ topic: 'disks', titles: [format(messages.bytes, { bytes })], explain }];
}

/**
 * Returns a lens with the share of the data that the caches hold. If the plan says how much data is hot (often read),
 * the share refers to the hot data.
 */
export function cacheFigures({ described, format }: LensContext): LensFigure[] {
  const { sheet } = described.demand;
  if (!sheet.value('tiflash_replica_storage')?.mid) return [];
  const hotShare = sheet.with(hotDataInputs(described)).value('tiflash_hot_cache_share');
  const cachedShare = (hotShare ?? sheet.value('tiflash_cache_share'))?.mid;
  if (cachedShare === undefined) return [];
  // Rounding down keeps caches that hold almost everything from showing 100 %.
  const share = printShare(Math.floor(100 * cachedShare) / 100);
  const title = cachedShare === 0 ? messages.noCache : hotShare ? messages.ofHot : messages.ofAll;
  return [
    { topic: 'disks', titles: [format(title, { share })], explain: () => [format(messages.uncachedReads)] },
  ];
}
