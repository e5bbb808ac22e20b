/** Decides how full TiKV's disks are assumed to be if no file gives the amount of data. */

import { remembered } from '../../../base/collections/remembered';
import { typicalFill } from '../../../base/facts/assumed-fill';
import { isMachineLevel, isZoneLevel } from '../../../input/cluster/level-names';
import { assumedDiskBytes, dataAtFill, oneCopyAtFill, physicalSheetOf } from '../../description/data';
import type { Description } from '../../description/describe';
import { levelKeys } from '../../description/failures/levels';
import { nodesByRole } from '../../description/failures/nodes-by-role';
import { statedFillOf } from '../../sizing/measured/stated-fill';
import { coarsenedFleet } from '../coarsen';
import { singleFailures } from '../failures';
import { diskPoolOf, fleetFor } from '../fleet';
import { proportionalCopies } from '../placed-copies';
import { repairableData } from './repair-way';

/** The share of the limit that is assumed to be used. The rest allows for PD's uneven placement. */
const shareOfLimit = 0.95;

/** Even a disk that has no room gets some data, so that there are Regions to simulate. */
const minFill = 0.01;

/**
 * Returns the used fraction of TiKV's disks, for a cluster with an unknown amount of data. It is the typical fill, or
 * less if the repair of a machine or a zone would then bring a disk to its limit.
 */
export const assumedFillOf = remembered((described: Description): number => {
  if (described.data.assumedFill !== undefined) return described.data.assumedFill;
  // A share of disks of unknown size gives no amount, but it does give the fill.
  const fill =
    statedFillOf(described.demand.subject)?.share.mid ??
    Math.min(typicalFill.mid, shareOfLimit * inPlaceLimit(described));
  // The fill is rounded as it is printed, so that a user can state the very same value.
  return Math.max(minFill, Math.min(1, Number(fill.toFixed(3))));
});

/**
 * Returns the cluster with the data of its assumed fill, or unchanged if the amount is known. Whatever moves or counts
 * Regions starts here. `describeCluster` leaves this out, because it runs at each keystroke.
 */
export const withAssumedData = remembered((described: Description): Description => {
  const { data, demand, view } = described;
  if (!data.isAssumed || data.assumedFill !== undefined) return described;
  const assumedFill = assumedFillOf(described);
  const splitBytes = view.config.regionLimits.splitSizeMib * 1024 ** 2;
  return { ...described, data: { ...data, ...dataAtFill(demand, assumedFill, splitBytes), assumedFill } };
});

/** Returns the highest mean fill at which no disk passes its limit in the repair of a machine, a rack or a zone. */
const inPlaceLimit = remembered((described: Description): number => {
  const { demand, colocated } = described;
  const fleet = coarsenedFleet(fleetFor(described, { unit: 'machine', keys: zoneKeysOf(described) }));
  const usableShare = physicalSheetOf(demand).value('usable_share')?.mid ?? 1;
  let mostBytes = Number.POSITIVE_INFINITY;
  const repaired = repairableData(fleet.rules) === 'none' ? [] : singleFailures(fleet);
  for (const groups of [fleet.groups, ...repaired.map(({ survivors }) => survivors)])
    for (const { group, process: store, held } of proportionalCopies(groups, fleet.rules)) {
      if (store.component !== 'tikv' || held === 0) continue;
      const diskBytes = diskPoolOf(group, store)?.capacity ?? assumedDiskBytes;
      const otherBytes = colocated.get(group.machines[0]?.[store.index]?.id ?? '')?.bytes ?? 0;
      mostBytes = Math.min(mostBytes, (usableShare * diskBytes - otherBytes) / held);
    }
  return mostBytes / oneCopyAtFill(demand, 1);
});

/** Returns the label keys of a zone. Without zones, the coarsest level above the machines takes their place. */
function zoneKeysOf({ levels, nodes }: Description): string[] {
  const paths = levelKeys(levels, nodesByRole(nodes));
  const keys =
    paths.find((path) => path.some(isZoneLevel)) ?? paths.find((path) => !path.some(isMachineLevel));
  return (keys ?? []).map((key) => key.toLowerCase());
}
