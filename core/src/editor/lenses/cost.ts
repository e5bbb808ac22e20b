/** The lens with the cost of the nodes that the files list. */

import { monthlyPrice } from '../../answers/size/bill';
import { formatIn, type Language, tr } from '../../base/messages/message';
import { printNumber } from '../../base/units/print';
import type { Cluster } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import { describeCluster } from '../../model/description/describe';

const messages = {
  cost: tr('{usd} USD a month'),
  short: tr('{usd} USD/mo'),
};

/** Returns the total of the bill in ever fewer words. Undefined where a machine has no price. */
export function costLens(cluster: Cluster, plan: Plan | undefined, language: Language): string[] | undefined {
  if (!plan?.prices.nodes.size) return undefined;
  const usd = monthlyPrice(describeCluster(cluster, plan));
  if (usd === undefined) return undefined;
  const format = formatIn(language);
  return [messages.cost, messages.short].map((words) => format(words, { usd: printNumber(usd) }));
}
