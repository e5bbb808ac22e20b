/** The lines of `design` about money: what is paid besides the machines, and when to buy them. */

import { type Format, formatIn, type Language, type Template } from '../../../base/messages/message';
import { joinList } from '../../../base/messages/punctuation';
import { printNumber, printShare } from '../../../base/units/print';
import type { BillLine, Design, Purchase } from '../../../model/results/design-result';
import { componentNames } from '../../../model/sizing/components';

const services = {
  traffic: { en: 'Traffic', 'zh-cn': '流量' },
  s3: { en: 'S3', 'zh-cn': 'S3' },
  backups: { en: 'Backups', 'zh-cn': '备份' },
} satisfies Partial<Record<BillLine['what'], Template>>;

const messages = {
  range: { en: 'likely {low} to {high}', 'zh-cn': '可能在 {low} 至 {high} 之间' },
  nodes: { en: '{count} {name}', 'zh-cn': '{count} 个 {name}' },
  now: { en: 'Buy {nodes} now.', 'zh-cn': '现在采购 {nodes}。' },
  nothingNow: { en: 'Buy nothing now.', 'zh-cn': '现在无需采购。' },
  step: { en: '{nodes} by month {month}', 'zh-cn': '第 {month} 个月前 {nodes}' },
  later: { en: '{now} Add {steps}.', 'zh-cn': '{now}之后扩容：{steps}。' },
  cache: {
    en: 'The Compute Nodes can cache {share} of TiFlash’s data. Queries read the rest from S3, which is slower.',
    'zh-cn': 'Compute Node 可缓存 TiFlash 数据的 {share}，其余数据需从 S3 读取，速度较慢。',
  },
  hotCache: {
    en: 'The Compute Nodes can cache {share} of TiFlash’s data, and {hot} of the hot data.',
    'zh-cn': 'Compute Node 可缓存 TiFlash 数据的 {share}、热数据的 {hot}。',
  },
  allCached: {
    en: 'The Compute Nodes can cache all of TiFlash’s data.',
    'zh-cn': 'Compute Node 可缓存 TiFlash 的全部数据。',
  },
} satisfies Record<string, Template>;

/** A line of the bill that is no machine, in words. `range` is empty where the cost is certain. */
export interface ServiceCost {
  readonly name: string;
  readonly range: string;
  readonly cost: string;
}

/** Traffic, S3 and backups, as far as the bill has them. */
export function serviceCosts({ bill }: Pick<Design, 'bill'>, format: Format): ServiceCost[] {
  return bill.flatMap(({ what, costPerMonth }) => {
    if (what !== 'traffic' && what !== 's3' && what !== 'backups') return [];
    const [low, high] = [printNumber(costPerMonth.low), printNumber(costPerMonth.high)];
    const range = low === high ? '' : format(messages.range, { low, high });
    return [{ name: format(services[what]), range, cost: printNumber(costPerMonth.mid) }];
  });
}

/** What to buy now and what later, and what the Compute Nodes cache. Nothing where neither applies. */
export function billNotes(design: Design, language: Language): string[] {
  return [...purchaseNotes(design, language), ...cacheNotes(design, language)];
}

function purchaseNotes({ purchases: [first, ...later] }: Design, language: Language): string[] {
  if (first === undefined || later.length === 0) return [];
  const format = formatIn(language);
  const added = ({ nodes }: Purchase) =>
    joinList(
      nodes
        .filter((one) => one.added > 0)
        .map(({ component, added: count }) =>
          format(messages.nodes, { count, name: componentNames[component] }),
        ),
      language,
    );
  const nodes = added(first);
  const now = nodes === '' ? messages.nothingNow : messages.now;
  const steps = later.map((one) => format(messages.step, { nodes: added(one), month: one.month }));
  return [
    format(messages.later, {
      now: format(now, { nodes }),
      steps: steps.join(language === 'en' ? '; ' : '；'),
    }),
  ];
}

function cacheNotes({ computeCache }: Design, language: Language): string[] {
  if (computeCache === undefined) return [];
  const { share, hotShare } = computeCache;
  const words = share >= 1 ? messages.allCached : hotShare === null ? messages.cache : messages.hotCache;
  return [formatIn(language)(words, { share: printShare(share), hot: printShare(hotShare ?? 0) })];
}
