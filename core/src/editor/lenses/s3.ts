/** The lenses of TiFlash with its data in S3: its two kinds of nodes, the bucket and the caches. */

import { tr } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import { printBytes, printNumber, printShare, roundFamily } from '../../base/units/print';
import type { Instance } from '../../input/cluster/cluster';
import { instanceSettings } from '../../input/config/instance-settings';
import { backupSheet } from '../../model/capacity/durations';
import { hotDataInputs } from '../../model/capacity/hot-data';
import { familiesOf } from '../../model/sizing/families';
import { worstBudget } from './budgets';
import type { LensContext, LensFigure } from './figure';

const messages = {
  kind: tr('{count} {name}'),
  mark: tr(
    'The mark is for their disks and memory. The count of Compute Nodes is checked only with `workload.analytics` or `observed.tiflashCpu`.',
  ),
  bytes: tr('S3 {bytes}'),
  priced: tr('S3 {bytes}, {usd} USD/mo'),
  noBytes: tr('S3 size unknown'),
  bucket: tr('The bucket {bucket} holds each replica of the tables, with their old versions.'),
  requests: tr('The price leaves out requests.'),
  noPrice: tr('Set `prices.s3` in the plan to see its cost.'),
  noTables: tr('The plan lists no table with TiFlash replicas.'),
  noCache: tr('No cache'),
  each: tr('Cache {bytes} each'),
  all: tr('Cache {bytes} in all'),
  size: tr('Cache {bytes}'),
  ofHot: tr('{cache}, {share} of the hot data'),
  ofAll: tr('{cache}, {share} of the data'),
  hot: tr('Cache {share} of hot data'),
  rest: tr('Queries read from S3 what no cache holds.'),
};

/** As TiFlash's documentation calls them, in both languages. */
export const kindNames = { write: 'Write', compute: 'Compute' } as const;

/** The nodes of one section. */
export type Kinds = readonly (readonly [kind: keyof typeof kindNames, nodes: readonly Instance[]])[];

/** How many there are of each kind; the bucket where Write Nodes are among them, and the caches of the Compute Nodes. */
export function s3Figures(context: LensContext, kinds: Kinds): LensFigure[] {
  const { format, language } = context;
  const counts = kinds.map(([kind, { length }]) =>
    format(messages.kind, { count: length, name: kindNames[kind] }),
  );
  return [
    { titles: [counts.join(punctuation(language).comma)], explain: () => [format(messages.mark)] },
    ...kinds.map(([kind, nodes]) => (kind === 'write' ? bucketFigure : cacheFigure)(context, nodes)),
  ];
}

function bucketFigure({ described, format }: LensContext, nodes: readonly Instance[]): LensFigure {
  const budget = worstBudget(described, 's3', nodes);
  if (!budget?.neededBytes.mid)
    return { titles: [format(messages.noBytes)], explain: () => [format(messages.noTables)] };
  const { cluster, plan } = described.demand.subject;
  const bytes = printBytes(budget.neededBytes.mid, familiesOf(cluster, plan).data, 'rough');
  const usd = plan?.prices.s3 && backupSheet(described, 0).value('object_cost')?.mid;
  const words = usd === undefined ? messages.bytes : messages.priced;
  return {
    titles: [format(words, { bytes, usd: printNumber(Math.ceil(usd ?? 0)) })],
    explain: () => [
      format(messages.bucket, { bucket: budget.scope }),
      format(usd === undefined ? messages.noPrice : messages.requests),
    ],
  };
}

function cacheFigure({ described, format }: LensContext, nodes: readonly Instance[]): LensFigure {
  const { subject, sheet } = described.demand;
  const settingsOf = instanceSettings(subject.cluster, 'tiflash');
  const sizes = nodes.map((node) => settingsOf(node).amount('storage.remote.cache.capacity') ?? 0);
  const isEqual = sizes.every((size) => size === sizes[0]);
  const size = isEqual ? (sizes[0] ?? 0) : sizes.reduce((all, one) => all + one);
  const explain = () => [format(messages.rest)];
  if (size === 0) return { titles: [format(messages.noCache)], explain };
  const bytes = printBytes(size, roundFamily(size));
  const cache = format(isEqual ? messages.each : messages.all, { bytes });
  const least = format(messages.size, { bytes });
  const hasData = (sheet.value('tiflash_replica_storage')?.mid ?? 0) > 0;
  const hot = sheet.with(hotDataInputs(described)).value('tiflash_hot_cache_share');
  const share = hasData ? (hot ?? sheet.value('tiflash_cache_share')) : undefined;
  if (share === undefined) return { titles: [cache, least], explain };
  const args = { cache, share: printShare(Math.floor(100 * share.mid) / 100) };
  const longer =
    hot === undefined
      ? [format(messages.ofAll, args), cache]
      : [messages.ofHot, messages.hot].map((one) => format(one, args));
  return { titles: [...longer, least], explain };
}
