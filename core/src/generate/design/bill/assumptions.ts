/** The defaults on which the disks and the traffic of a design rest, each with the key that replaces it. */

import { type Message, message, type Template } from '../../../base/messages/message';
import { printBytes, printNumber, printShare } from '../../../base/units/print';
import { demandOf } from '../../../model/sizing/demand';
import type { Found } from '../attempt';
import { costIn } from './bill';

const messages = {
  compression: {
    en: 'The data shrinks to {share} on disk (formulas.compression_ratio), so all copies take {own} today. With `profile: textbook`, the capacity-planning text asks for {textbook}.',
    'zh-cn':
      '数据在磁盘上压缩到 {share}（formulas.compression_ratio），当前全部副本共占 {own}。设置 `profile: textbook` 后，按容量规划教材需要 {textbook}。',
  },
  noGrowth: {
    en: 'Neither the data nor the QPS grows. Give workload.growth and workload.qpsGrowth if they do.',
    'zh-cn': '假设数据量和 QPS 均不增长。如有增长，请填写 workload.growth 和 workload.qpsGrowth。',
  },
  traffic: {
    en: 'Traffic is billed for rows of {row} (workload.tables), {rows} rows a query (workload.statements), and a mean load of {load} of the peak (formulas.mean_load).',
    'zh-cn':
      '流量费用按每行 {row}（workload.tables）、每查询 {rows} 行（workload.statements）、平均负载为峰值的 {load}（formulas.mean_load）计算。',
  },
} satisfies Record<string, Template>;

/** What the plan measures or overrides is left out. */
export function billAssumptions({ cluster, design }: Found): Message[] {
  const { subject, sheet } = cluster.demand;
  const { plan } = subject;
  const mid = (name: string) => sheet.value(name)?.mid ?? 0;
  const isSet = (formula: string) => plan?.formulas.some(({ name }) => name === formula);
  const assumed: Message[] = [];
  if (
    mid('compression_ratio') > 0 &&
    !isSet('compression_ratio') &&
    subject.measured.usedBytes === undefined
  ) {
    const textbook = demandOf(subject, 'textbook').sheet.value('storage_provisioned')?.mid ?? 0;
    assumed.push(
      message(messages.compression, {
        share: printShare(mid('compression_ratio')),
        own: printBytes(mid('storage_provisioned'), 'decimal'),
        textbook: printBytes(textbook, 'decimal'),
      }),
    );
  }
  if ((plan?.workload.growth ?? plan?.workload.qpsGrowth) === undefined)
    assumed.push(message(messages.noGrowth));
  if (costIn(design, 'traffic') > 0 && subject.workload.knowsQueries && !isSet('crossing_traffic'))
    assumed.push(
      message(messages.traffic, {
        row: printBytes(mid('row_bytes'), 'decimal'),
        rows: printNumber(mid('query_bytes') / mid('row_bytes')),
        load: printShare(mid('mean_load')),
      }),
    );
  return assumed;
}
