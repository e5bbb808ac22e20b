/** Subtracts two monthly bills, for every answer that says what a change costs. */

import { formatIn, type Language, tr } from '../../../base/messages/message';
import { printNumber } from '../../../base/units/print';

const monthly = tr('{cost} {currency} a month');

export interface Priced {
  /** The monthly cost of a cluster, in `currency`. Null if a machine has no price. */
  readonly costPerMonth: number | null;
  readonly currency: string;
}

/**
 * Returns what `after` costs more, or null if a price is unknown or the currencies differ. Each bill is rounded first,
 * so the result is the difference of the two figures that a reader sees.
 */
export function addedCost(before: Priced, after: Priced, unit: 'whole' | 'cents'): number | null {
  if (before.costPerMonth === null || after.costPerMonth === null || before.currency !== after.currency)
    return null;
  const parts = unit === 'cents' ? 100 : 1;
  return (Math.round(parts * after.costPerMonth) - Math.round(parts * before.costPerMonth)) / parts;
}

/** Prints a whole amount with its sign, as `+2,400` or `−300`. */
export function printAddedCost(cost: number): string {
  return (cost < 0 ? '−' : cost > 0 ? '+' : '') + printNumber(Math.abs(cost));
}

/** Returns `+2,400 USD a month` or `−300 USD a month`. Returns undefined if the cost is unchanged or unknown. */
export function addedCostText(before: Priced, after: Priced, language: Language) {
  const cost = addedCost(before, after, 'whole');
  return cost
    ? formatIn(language)(monthly, { cost: printAddedCost(cost), currency: after.currency })
    : undefined;
}
