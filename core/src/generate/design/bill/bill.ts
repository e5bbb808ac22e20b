/** Computes the monthly bill of a design: the bill of `size` for its files, or points if the machines have no prices. */

import { billOf, costIn, machineLine, totalOf } from '../../../answers/size/bill';
import type { Description } from '../../../model/description/describe';
import type { Design, DesignNodes } from '../../../model/results/design-result';
import type { Wish } from '../wish';

type Priced = Pick<Design, 'bill' | 'costPerMonth' | 'costUnit' | 's3CostPerMonth' | 'nodes'>;

/** Returns the nodes with all costs of their cluster. The costs in `nodes` are used only if `isPriced` is false. */
export function priced(
  { options }: Wish,
  cluster: Description,
  nodes: readonly DesignNodes[],
  isPriced: boolean,
): Priced {
  const bill = isPriced
    ? billOf(cluster, options.horizon)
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
