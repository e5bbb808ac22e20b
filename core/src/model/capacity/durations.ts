/** Estimates how long a backup, a restore and the first import take on the present nodes, and whether a restore fits. */

import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import type { GivenValue, Sheet } from '../../engines/formula/sheet';
import type { Description } from '../description/describe';
import { writableShare } from '../disks/account/limits';
import { storeDisks } from '../disks/account/store-disks';
import type { Duration } from '../results/size-result';
import { sources } from '../sizing/assumptions';
import { billedMonthInputs } from '../sizing/billed-month';
import type { Demand } from '../sizing/demand';
import { givenValue } from '../sizing/given';
import { atEachEnd, roundedAtEachEnd } from '../sizing/intervals';
import type { Work } from '../sizing/work';
import { placedFleetOf } from './assumed-domains';
import { workFractionsByNode } from './node-parts';
import { isBeyond } from './usage';

/**
 * Returns each TiKV's share of the data, by node id: what a restore writes to it (`copies`), or what it leads. BR
 * scatters the Regions evenly, as far as the placement rules allow. Source: pingcap/tidb#47418.
 */
function sharesOf(described: Description, demand: Demand, month: number, dividedBy: 'copies' | 'leaders') {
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
  return workFractionsByNode(placedFleetOf(described), demand, work, month);
}

/** A disk that is too small for what a restore writes to it. All sizes are those of the whole disk, in bytes. */
export interface SmallDisk {
  readonly sizeBytes: number;
  readonly restoredBytes: number;
  /** The size at which the restore leaves the usual free space. */
  readonly leastBytes: number;
  /** `restoredBytes` divided by the room for them. */
  readonly need: number;
}

/**
 * Returns the TiKV disks of known size on which a restore of the data of `month` does not fit, the tightest first. From
 * v8.3, BR checks that before it starts. Source: pingcap/tidb br/pkg/task/restore.go, EstimateTikvUsage.
 */
export function tooSmallForRestore(described: Description, month: number): SmallDisk[] {
  const snapshotBytes = backupSheet(described, month).value('snapshot_bytes')?.mid ?? 0;
  const shares = sharesOf(described, described.demand, month, 'copies');
  const writable = writableShare(described.demand);
  const usable = Math.min(writable, described.demand.sheet.value('usable_share')?.mid || 1);
  return [...storeDisks(described)]
    .flatMap(([id, { sharedBy, sizeBytes: partBytes, otherBytes }]) => {
      const stores = sharedBy.filter(({ role }) => role === 'tikv');
      if (stores[0]?.id !== id || partBytes === 0) return [];
      const restoredBytes = snapshotBytes * sum(stores.map((store) => shares.get(store.id) ?? 0));
      const sizeBytes = partBytes * sharedBy.length;
      const takenBytes = otherBytes * sharedBy.length;
      const need = restoredBytes / Math.max(1, writable * sizeBytes - takenBytes);
      const leastBytes = (restoredBytes + takenBytes) / usable;
      return isBeyond(need, 1) ? { sizeBytes, restoredBytes, leastBytes, need } : [];
    })
    .sort((a, b) => b.need - a.need);
}

/** Returns the inputs of the backup formulas that depend on the month and on the placement of the copies. */
export function durationInputs(
  described: Description,
  demand: Demand,
  month: number,
): [string, GivenValue][] {
  if (!demand.subject.workload.knowsData) return [];
  const largestShare = (dividedBy: 'copies' | 'leaders'): number => {
    const parts = sharesOf(described, demand, month, dividedBy);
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
const cachedBackupSheet = remembered((described: Description, month: string) =>
  described.demand.sheet.with([
    ...durationInputs(described, described.demand, Number(month)),
    ...billedMonthInputs(described.demand, Number(month)),
  ]),
);

/** Returns the cluster's sheet, with the inputs that the formulas for backups and for cloud costs need in `month`. */
export function backupSheet(described: Description, month: number): Sheet {
  return cachedBackupSheet(described, `${month}`);
}

/**
 * Returns the durations. Backup and restore use the data of `month`, and the import uses today's. Empty if the data
 * is unknown.
 */
export function durationsOf(described: Description, month: number): Duration[] {
  const sheet = backupSheet(described, month);
  return (['backup', 'restore', 'import', 'replay'] as const).flatMap((what) => {
    const seconds = sheet.value(`${what}_time`);
    return seconds === undefined || (what === 'replay' && seconds.mid === 0)
      ? []
      : { what, ms: roundedAtEachEnd((end) => seconds[end] * 1000) };
  });
}
