/** Words the items of a bill that are no machines, for `size` and `design`. */

import { type Format, type Template, tr } from '../../base/messages/message';
import { printNumber } from '../../base/units/print';
import type { Design } from '../../model/results/design-result';
import type { BillLine } from '../../model/results/size-result';

const serviceNames = {
  traffic: tr('Traffic'),
  s3: tr('S3'),
  backups: tr('Backups'),
  other: tr('Other'),
} satisfies Partial<Record<BillLine['what'], Template>>;

const costRange = tr(
  '{name} may cost between {low} and {high} USD a month, instead of the estimated {cost} USD.',
);

/** The formatted monthly cost of one item of the bill that is not a machine. `range` is a sentence, or empty if the cost is certain. */
export interface ServiceCost {
  readonly name: string;
  readonly range: string;
  readonly cost: string;
}

/** Returns the bill's items for traffic, S3, backups and other services. */
export function serviceCosts({ bill }: Pick<Design, 'bill'>, format: Format): ServiceCost[] {
  return bill.flatMap(({ what, costPerMonth }) => {
    if (what !== 'traffic' && what !== 's3' && what !== 'backups' && what !== 'other') return [];
    const [low, high] = [printNumber(costPerMonth.low), printNumber(costPerMonth.high)];
    const [name, cost] = [format(serviceNames[what]), printNumber(costPerMonth.mid)];
    return [{ name, range: low === high ? '' : format(costRange, { name, low, high, cost }), cost }];
  });
}
