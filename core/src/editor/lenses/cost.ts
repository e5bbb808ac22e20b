/** Builds the lens that shows the monthly cost of a cluster's nodes. */

import { monthlyPrice } from '../../answers/size/prices/bill';
import { formatIn, type Language, tr } from '../../base/messages/message';
import { printNumber } from '../../base/units/print';
import type { Cluster } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import { currencyOf, hasMachinePrices } from '../../input/formats/plan/plan';
import { describeCluster } from '../../model/description/describe';

const costTitle = tr('{cost} {currency} a month');

/** Returns the lens title with the monthly cost at today's load, or undefined if a machine has no price. */
export function costLens(cluster: Cluster, plan: Plan | undefined, language: Language): string | undefined {
  if (!hasMachinePrices(plan)) return undefined;
  const total = monthlyPrice(describeCluster(cluster, plan), 0);
  return total === undefined
    ? undefined
    : formatIn(language)(costTitle, { cost: printNumber(total), currency: currencyOf(plan) });
}
