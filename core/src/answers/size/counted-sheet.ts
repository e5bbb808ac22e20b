/** The formulas of a profile with the counts, the machines and their prices filled in. */

import type { GivenValue, Sheet } from '../../engines/formula/sheet';
import { placedFleetOf } from '../../model/capacity/assumed-places';
import { usagesAllUp } from '../../model/capacity/judge';
import type { Description } from '../../model/description/describe';
import { sources } from '../../model/sizing/assumptions';
import type { Demand } from '../../model/sizing/demand';
import { value } from '../../model/sizing/given';
import { isDisaggregated } from '../../model/sizing/subject';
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
  const { subject, sheet, growing } = demand;
  const counters = countersOf(cluster, demand);
  const orders = ordersOf(cluster, horizon, demand, counters);
  const objects = isDisaggregated(subject.cluster) ? (sheet.value('tiflash_storage')?.mid ?? 0) : 0;
  const given: [string, GivenValue][] = [
    ...countedInputs(cluster, demand, counters, horizon),
    ...machineInputs(subject, orders),
    [
      'object_bytes',
      { ...value(objects * growing.data(horizon, 'mid'), sources.grown), from: ['tiflash_storage'] },
    ],
    ['cpu_skew', value(cpuSkew(cluster, demand), sources.topology)],
  ];
  return { counters, orders, sheet: sheet.with(given) };
}

/** The use of the busiest CPU of TiDB and TiKV, against what the formulas give for equal machines of their own. */
export function cpuSkew(cluster: Description, demand: Demand): number {
  const uses = usagesAllUp(placedFleetOf(cluster), demand, { month: 0, end: 'mid' }).filter(
    ({ component, resource }) => resource === 'cpu' && (component === 'tidb' || component === 'tikv'),
  );
  const even = demand.sheet.value('busiest_cpu_use')?.mid;
  return even && uses.length > 0
    ? Number((Math.max(...uses.map(({ use }) => use)) / even).toPrecision(6))
    : 1;
}
