/** What an answer says about the prices of a built-in catalogue. */

import { formatIn, type Message, message, type Template } from '../../base/messages/message';
import type { Design, PriceSource } from '../../model/results/design-result';
import { priceSourceText } from '../../present/summaries/design';
import { awsInstances, awsOrigins, awsRegion } from './aws';
import { tikvMibps } from './aws-catalogue';
import { isOnAws, type Wish } from './wish';

const messages = {
  instances: { en: 'Instance', 'zh-cn': '实例' },
  volumes: { en: 'Volume', 'zh-cn': '云盘' },
  traffic: { en: 'Traffic', 'zh-cn': '流量' },
  s3: { en: 'S3', 'zh-cn': 'S3 存储' },
  terms: { en: '{region}, on demand', 'zh-cn': '{region}，按需付费' },
  left: {
    en: 'The cost leaves out boot disks, load balancers, EKS, taxes and discounts.',
    'zh-cn': '费用不含系统盘、负载均衡、EKS、税费和折扣。',
  },
  volume: {
    en: 'In a name, gp3-2t-4k is a volume of 2 TB with 4,000 IOPS. TiKV’s volumes have {mibps} MiB/s.',
    'zh-cn': 'gp3-2t-4k 表示 2 TB、4,000 IOPS 的云盘。TiKV 的云盘吞吐量请设为 {mibps} MiB/s。',
  },
  local: {
    en: 'An instance loses the data on its local disk when it is stopped.',
    'zh-cn': '实例停止后，本地盘上的数据会丢失。',
  },
} satisfies Record<string, Template>;

/** The source, terms and date of each kind of price that the user did not give. */
export function priceSourcesOf(wish: Wish): PriceSource[] {
  if (!isOnAws(wish)) return [];
  const format = formatIn(wish.options.language);
  return (['instances', 'volumes', ...(wish.listPrices ?? [])] as const).map((kind) => ({
    what: format(messages[kind]),
    terms: format(messages.terms, { region: awsRegion }),
    ...awsOrigins[kind],
  }));
}

/** The same as comments for the written plan, whose prices outlive the answer. */
export function priceComments(wish: Wish): string[] {
  const format = formatIn(wish.options.language);
  return priceSourcesOf(wish).map((one) => `# ${format(priceSourceText, { ...one })}`);
}

/** What a buyer of these machines must know. */
export function catalogueNotes(wish: Wish, { nodes }: Pick<Design, 'nodes'>): Message[] {
  if (!isOnAws(wish)) return [];
  const isLocal = nodes.some(({ component, machine }) => component === 'tikv' && machine in awsInstances);
  return [message(isLocal ? messages.local : messages.volume, { mibps: tikvMibps }), message(messages.left)];
}
