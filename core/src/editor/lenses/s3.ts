/** Builds the lenses of TiFlash with its data in S3: the bucket, and the caches of the Compute Nodes. */

import { tr } from '../../base/messages/message';
import { printBytes, printShare } from '../../base/units/print';
import type { Instance } from '../../input/cluster/cluster';
import { hotDataInputs } from '../../model/capacity/hot-data';
import { familiesOf } from '../../model/sizing/families';
import { worstBudget } from './budgets';
import type { LensContext, LensFigure } from './figure';

const messages = {
  bytes: tr('S3 {bytes}'),
  bucket: tr('The bucket {bucket} holds each replica of the tables, with their old versions.'),
  noCache: tr('No cache'),
  ofHot: tr('Caches hold {share} of the hot data'),
  ofAll: tr('Caches hold {share} of the data'),
  share: tr('Caches {share}'),
  rest: tr('Queries read from S3 what no cache holds.'),
};

/** Returns the lens of today's bucket size for these Write Nodes. Empty if the plan has no data in TiFlash. */
export function bucketFigures({ described, format }: LensContext, nodes: readonly Instance[]): LensFigure[] {
  const budget = worstBudget(described, 's3', nodes);
  if (!budget?.neededBytes.mid) return [];
  const { cluster, plan } = described.demand.subject;
  const bytes = printBytes(budget.neededBytes.mid, familiesOf(cluster, plan).data, 'rough');
  const explain = () => [format(messages.bucket, { bucket: budget.scope })];
  return [{ titles: [format(messages.bytes, { bytes })], explain }];
}

/** Returns the lens of the share of data that the caches hold. It refers to the hot data if the plan states that. */
export function cacheFigures({ described, format }: LensContext): LensFigure[] {
  const { sheet } = described.demand;
  if (!sheet.value('tiflash_replica_storage')?.mid) return [];
  const hot = sheet.with(hotDataInputs(described)).value('tiflash_hot_cache_share');
  const held = (hot ?? sheet.value('tiflash_cache_share'))?.mid;
  if (held === undefined) return [];
  const share = printShare(Math.floor(100 * held) / 100);
  const words = held === 0 ? [messages.noCache] : [hot ? messages.ofHot : messages.ofAll, messages.share];
  return [{ titles: words.map((one) => format(one, { share })), explain: () => [format(messages.rest)] }];
}
