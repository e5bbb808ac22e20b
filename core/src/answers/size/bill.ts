/** The one monthly bill of a cluster. `size`, `design`, the lenses, the report and *What if* take their price from here. */

import { sum } from '../../base/collections/sum';
import { exactly } from '../../base/units/quantity';
import { backupSheet } from '../../model/capacity/durations';
import type { Description } from '../../model/description/describe';
import type { BillLine, SizeResult } from '../../model/results/size-result';
import { lazily } from '../../model/sizing/intervals';
import { usualHorizon } from './count-nodes';
import { listedCosts } from './machines';

const services = { s3: 'object_cost', traffic: 'traffic_cost', backups: 'backup_cost' } as const;

/** Returns the bill of `month` in the plan's currency, for the nodes that the files list. Empty where a machine has no price. */
export function billOf(cluster: Description, month: number): BillLine[] {
  const machines = listedCosts(cluster.demand.subject);
  if (machines === undefined) return [];
  return [...[...machines].map(([what, cost]) => machineLine(what, cost)), ...serviceLines(cluster, month)];
}

/** Returns the total of that bill. Undefined where it is empty. */
export function monthlyPrice(cluster: Description, month = usualHorizon): number | undefined {
  const bill = billOf(cluster, month);
  return bill.length === 0 ? undefined : totalOf(bill);
}

/** Returns the total once all additions are bought. Undefined where nothing is added, or a price is unknown. */
export function priceAfterOrder({ costPerMonth, additions }: SizeResult): number | undefined {
  const added = additions.flatMap((one) => one.costPerMonth ?? []);
  const isKnown = costPerMonth !== null && added.length > 0 && added.length === additions.length;
  return isKnown ? cents(costPerMonth + sum(added)) : undefined;
}

/** Returns the line for machines that cost so much a month. */
export function machineLine(what: BillLine['what'], cost: number): BillLine {
  return { what, costPerMonth: exactly(cents(cost)) };
}

/** Returns what a cluster pays in `month` besides its machines. What has no price has no line. */
export function serviceLines(cluster: Description, month: number): BillLine[] {
  const { s3, traffic } = cluster.demand.subject.plan?.prices ?? {};
  if ((s3 ?? traffic) === undefined) return [];
  const sheet = backupSheet(cluster, month);
  return (['s3', 'traffic', 'backups'] as const).flatMap((what) => {
    const cost = sheet.value(services[what]);
    return cost !== undefined && cost.mid > 0
      ? [{ what, costPerMonth: lazily((end) => cents(cost[end])) }]
      : [];
  });
}

/** Returns the sum of the middle values, in whole cents. */
export function totalOf(lines: readonly BillLine[]): number {
  return cents(sum(lines.map(({ costPerMonth }) => costPerMonth.mid)));
}

/** Returns the middle value of one line, or 0 where the bill has none. */
export function costIn({ bill }: { readonly bill: readonly BillLine[] }, what: BillLine['what']): number {
  return totalOf(bill.filter((line) => line.what === what));
}

/** Rounds an amount of money. */
export function cents(cost: number): number {
  return Math.round(cost * 100) / 100;
}
