/** Estimates how long a backup, a restore and the first import take on the present nodes. */

import { remembered } from '../../base/collections/remembered';
import type { GivenValue, Sheet } from '../../engines/formula/sheet';
import type { Description } from '../description/describe';
import type { Duration } from '../results/size-result';
import { sources } from '../sizing/assumptions';
import { billedMonthInputs } from '../sizing/billed-month';
import type { Demand } from '../sizing/demand';
import { value } from '../sizing/given';
import { atEachEnd, byEnd } from '../sizing/intervals';
import type { Work } from '../sizing/work';
import { placedFleetOf } from './assumed-domains';
import { nodeParts } from './node-parts';

/** Returns the inputs of the backup formulas that depend on the month and on the placement of the copies. */
export function durationInputs(cluster: Description, demand: Demand, month: number): [string, GivenValue][] {
  if (!demand.subject.workload.knowsData) return [];

  const largestShare = (of: 'copies' | 'leaders'): number => {
    const work: Work = {
      component: 'tikv',
      resource: 'restore',
      amount: () => 1,
      copied: of === 'copies' ? 1 : 0,
      copies: 1,
      limit: 1,
      usual: 1,
    };
    const parts = nodeParts(placedFleetOf(cluster), demand, work, month);
    const { replicas, stores } = demand.subject;
    return Math.max(0, ...parts.values()) || (of === 'copies' ? replicas : 1) / stores;
  };
  return [
    [
      'snapshot_growth',
      value(
        atEachEnd((end) => demand.growing.data(month, end)),
        sources.grown,
      ),
    ],
    ['fullest_store_share', value(largestShare('copies'), sources.topology)],
    ['leading_store_share', value(largestShare('leaders'), sources.topology)],
  ];
}

const sheetIn = remembered((cluster: Description, month: string) =>
  cluster.demand.sheet.with([
    ...durationInputs(cluster, cluster.demand, Number(month)),
    ...billedMonthInputs(cluster.demand, Number(month)),
  ]),
);

/** Returns the cluster's sheet of formulas, with the inputs for backups and the bill in `month`. */
export function backupSheet(cluster: Description, month: number): Sheet {
  return sheetIn(cluster, `${month}`);
}

/**
 * Returns the durations. Backup and restore use the data of `month`, and the import uses today's. Empty if the data
 * is unknown.
 */
export function durationsOf(cluster: Description, month: number): Duration[] {
  const sheet = backupSheet(cluster, month);
  return (['backup', 'restore', 'import'] as const).flatMap((what) => {
    const seconds = sheet.value(`${what}_time`);
    return seconds === undefined ? [] : { what, ms: byEnd((end) => seconds[end] * 1000) };
  });
}
