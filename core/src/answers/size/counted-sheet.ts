/** The formulas of a profile with the counts, the machines and their prices filled in. */

import type { GivenValue, Sheet } from '../../engines/formula/sheet';
import { cpuSkew } from '../../model/budgets/uses';
import { durationInputs } from '../../model/capacity/durations';
import { hotDataInputs } from '../../model/capacity/hot-data';
import type { Description } from '../../model/description/describe';
import { sources } from '../../model/sizing/assumptions';
import { billedMonthInputs } from '../../model/sizing/billed-month';
import type { Demand } from '../../model/sizing/demand';
import { value } from '../../model/sizing/given';
import { type Counter, countedInputs, countersOf } from './count-nodes';
import { machineInputs } from './machines';
import { ordersOf } from './needs';
import type { Order } from './order';

export interface Counted {
  readonly counters: readonly Counter[];
  readonly orders: readonly Order[];
  readonly sheet: Sheet;
}

export function countedSheet(cluster: Description, demand: Demand, horizon: number): Counted {
  const { subject, sheet } = demand;
  const counters = countersOf(cluster, demand);
  const orders = ordersOf(cluster, horizon, demand, counters);
  const given: [string, GivenValue][] = [
    ...countedInputs(cluster, demand, counters, horizon),
    ...machineInputs(subject, orders),
    ...hotDataInputs(cluster),
    ...durationInputs(cluster, demand, horizon),
    ...billedMonthInputs(demand, horizon),
    ['cpu_skew', value(cpuSkew(cluster, demand), sources.topology)],
  ];
  return { counters, orders, sheet: sheet.with(given) };
}
