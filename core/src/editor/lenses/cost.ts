/** What the nodes that the files list cost today. `size` prices those that are needed at its horizon instead. */

import { machineInputs } from '../../answers/size/machines';
import { formatIn, type Language, type Template } from '../../base/messages/message';
import { printNumber } from '../../base/units/print';
import { exactly } from '../../base/units/quantity';
import type { Sheet } from '../../engines/formula/sheet';
import type { Cluster } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import { type Description, describeCluster } from '../../model/description/describe';
import { billedMonthInputs } from '../../model/sizing/billed-month';
import { countsOf } from './count';

const messages = {
  cost: { en: '{usd} USD a month', 'zh-cn': '每月 {usd} 美元' },
  short: { en: '{usd} USD/mo', 'zh-cn': '{usd} 美元/月' },
} satisfies Record<string, Template>;

/** Machines, S3 and traffic in a month, in ever fewer words. Undefined where a machine has no price. */
export function costLens(cluster: Cluster, plan: Plan | undefined, language: Language): string[] | undefined {
  if (!plan?.prices.nodes.size) return undefined;
  const described = describeCluster(cluster, plan);
  if (countsOf(described).problem !== undefined) return undefined;
  const usd = pricedSheet(described).value('total_cost')?.mid;
  if (usd === undefined) return undefined;
  const format = formatIn(language);
  return [messages.cost, messages.short].map((words) => format(words, { usd: printNumber(usd) }));
}

/** The formulas with the machines that the files list, and with today's traffic and data in S3. */
export function pricedSheet(described: Description): Sheet {
  const { subject, sheet } = described.demand;
  const listed = countsOf(described).orders.map((order) => ({
    ...order,
    count: exactly(order.present),
    add: [],
  }));
  return sheet.with([...machineInputs(subject, listed), ...billedMonthInputs(described.demand, 0)]);
}
