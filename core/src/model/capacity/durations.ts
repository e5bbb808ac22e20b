/** Estimates how long a backup, a restore and the first import take on the present nodes. */

import { remembered } from '../../base/collections/remembered';
import type { GivenValue, Sheet } from '../../engines/formula/sheet';
import type { Description } from '../description/describe';
import type { Duration } from '../results/size-result';
import { sources } from '../sizing/assumptions';
import { billedMonthInputs } from '../sizing/billed-month';
import type { Demand } from '../sizing/demand';
import { givenValue } from '../sizing/given';
import { atEachEnd, roundedAtEachEnd } from '../sizing/intervals';
import type { Work } from '../sizing/work';
import { placedFleetOf } from './assumed-domains';
import { workFractionsByNode } from './node-parts';

/** Returns the inputs of the backup formulas that depend on the month and on the placement of the copies. */
export function durationInputs(cluster: Description, demand: Demand, month: number): [string, GivenValue][] {
  if (!demand.subject.workload.knowsData) return [];

  // Returns the largest share of any store: the fraction of the data that it holds (`copies`) or leads (`leaders`).
  const largestShare = (dividedBy: 'copies' | 'leaders'): number => {
    // The shares come from dividing a dummy `Work` of amount 1 among the stores.
    const work: Work = {
      component: 'tikv',
      resource: 'restore',
      amount: () => 1,
      shareByCopies: dividedBy === 'copies' ? 1 : 0,
      copies: 1,
      limit: 1,
      typicalCapacity: 1,
    };
    const parts = workFractionsByNode(placedFleetOf(cluster), demand, work, month);
    const { replicas, stores } = demand.subject;
    // If no store got a share, assume an even division.
    return Math.max(0, ...parts.values()) || (dividedBy === 'copies' ? replicas : 1) / stores;
  };
  return [
    [
      'snapshot_growth',
      givenValue(
        atEachEnd((end) => demand.growing.data(month, end)),
        sources.atHorizon,
      ),
    ],
    ['fullest_store_share', givenValue(largestShare('copies'), sources.topology)],
    ['leading_store_share', givenValue(largestShare('leaders'), sources.topology)],
  ];
}

/** The month is a string here, because `remembered` takes only a string as its second cache key. */
const cachedBackupSheet = remembered((cluster: Description, month: string) =>
  cluster.demand.sheet.with([
    ...durationInputs(cluster, cluster.demand, Number(month)),
    ...billedMonthInputs(cluster.demand, Number(month)),
  ]),
);

/** Returns the cluster's sheet, with the inputs that the formulas for backups and for cloud costs need in `month`. */
export function backupSheet(cluster: Description, month: number): Sheet {
  return cachedBackupSheet(cluster, `${month}`);
}

/**
 * Returns the durations. Backup and restore use the data of `month`, and the import uses today's. Empty if the data
 * is unknown.
 */
export function durationsOf(cluster: Description, month: number): Duration[] {
  const sheet = backupSheet(cluster, month);
  return (['backup', 'restore', 'import'] as const).flatMap((what) => {
    const seconds = sheet.value(`${what}_time`);
    return seconds === undefined ? [] : { what, ms: roundedAtEachEnd((end) => seconds[end] * 1000) };
  });
}
