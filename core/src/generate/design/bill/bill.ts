/**
 * Computes the monthly bill of a design. It is in USD if the machines have prices. Otherwise it is in points, a
 * relative cost that follows from their cores, memory and disk.
 */

import { costIn, machineLine, pricedLines, totalOf } from '../../../answers/size/prices/bill';
import type { Description } from '../../../model/description/describe';
import type { Design, DesignNodes } from '../../../model/results/design-result';
import type { Wish } from '../wish';

type DesignCosts = Pick<Design, 'bill' | 'costPerMonth' | 'costUnit' | 's3CostPerMonth' | 'nodes'>;

/**
 * Returns the bill, its total, and the nodes with their costs. With `isPriced`, the bill is the same as in the `size`
 * command, except that it may lack the traffic between regions, which `catalogueNotes` says. Otherwise it
 * lists only each node's `costPerMonth`, which is in points.
 */
export function designCostsOf(
  { options }: Wish,
  described: Description,
  nodes: readonly DesignNodes[],
  isPriced: boolean,
): DesignCosts {
  const bill = isPriced
    ? pricedLines(described, options.horizon)
    : nodes.map(({ component, costPerMonth }) => machineLine(component, costPerMonth));
  const s3CostPerMonth = costIn({ bill }, 's3');
  return {
    bill,
    costPerMonth: totalOf(bill),
    ...(s3CostPerMonth > 0 && { s3CostPerMonth }),
    costUnit: isPriced ? 'USD' : 'relative',
    nodes: nodes.map((one) => ({ ...one, costPerMonth: costIn({ bill }, one.component) })),
  };
}
