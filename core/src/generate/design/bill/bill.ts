/** The monthly bill of a design. It reads the formulas of `size`, so both commands give the same total. */

import { usualHorizon } from '../../../answers/size/count-nodes';
import { sum } from '../../../base/collections/sum';
import { exactly } from '../../../base/units/quantity';
import { backupSheet } from '../../../model/capacity/durations';
import type { Description } from '../../../model/description/describe';
import type { BillLine, Design } from '../../../model/results/design-result';
import type { Wish } from '../wish';

const services = { s3: 'object_cost', traffic: 'traffic_cost', backups: 'backup_cost' } as const;

/** What a cluster pays besides its machines, in USD in the month of the horizon. What has no price has no line. */
export function serviceLines(cluster: Description, { options }: Wish): BillLine[] {
  const sheet = backupSheet(cluster, options.horizon ?? usualHorizon);
  return (['s3', 'traffic', 'backups'] as const).flatMap((what) => {
    const costPerMonth = sheet.value(services[what]);
    return costPerMonth !== undefined && costPerMonth.mid > 0 ? [{ what, costPerMonth }] : [];
  });
}

/** The sum of the middle values. */
export function totalOf(lines: readonly BillLine[]): number {
  return sum(lines.map(({ costPerMonth }) => costPerMonth.mid));
}

/** The costs of a design with these nodes and services, in whole cents. */
export function billOf(
  nodes: Design['nodes'],
  others: readonly BillLine[],
): Pick<Design, 'bill' | 'costPerMonth' | 's3CostPerMonth'> {
  const machines = nodes.map(({ component, costPerMonth }) => ({
    what: component,
    costPerMonth: exactly(costPerMonth),
  }));
  const bill = [...machines, ...others].map(({ what, costPerMonth: { low, mid, high } }) => ({
    what,
    costPerMonth: { low: cents(low), mid: cents(mid), high: cents(high) },
  }));
  const s3CostPerMonth = bill.find(({ what }) => what === 's3')?.costPerMonth.mid;
  return {
    bill,
    costPerMonth: cents(totalOf(bill)),
    ...(s3CostPerMonth !== undefined && { s3CostPerMonth }),
  };
}

/** The middle value of one line; 0 where the bill has none. */
export function costIn({ bill }: Pick<Design, 'bill'>, what: BillLine['what']): number {
  return totalOf(bill.filter((line) => line.what === what));
}

/** Rounds an amount of money. */
export function cents(cost: number): number {
  return Math.round(cost * 100) / 100;
}
