/** Decides which room for a repair counts in a cluster. The counts of nodes and the marks of losses both ask here. */

import { remembered } from '../../../base/collections/remembered';
import { atLeast } from '../../../base/facts/versions';
import type { Cluster } from '../../../input/cluster/cluster';
import { type RepairWay, wantedRepairWay } from '../../../input/formats/plan/plan';
import { type Description, describeCluster } from '../../description/describe';
import { instancesOf } from '../../sizing/components';
import { diskBytesReader } from '../../sizing/disk-parts';
import { reserveBytesOn } from '../../sizing/reserve';
import type { Subject } from '../../sizing/subject';
import { isBeyond } from '../usage';

/** Returns the way that is judged for `wanted`. It is `in-place` instead of `anywhere` if no repair may fill a disk. */
export function repairWayOf({ cluster, plan }: Subject, wanted = wantedRepairWay(plan)): RepairWay {
  return wanted === 'anywhere' && (stopsWritesFirst(cluster) || refusesOtherZones(cluster))
    ? 'in-place'
    : wanted;
}

/** Returns true if some TiKV refuses writes before PD stops filling its disk. By default, that is so up to 25 GiB. */
export const stopsWritesFirst = remembered((cluster: Cluster): boolean =>
  [...new Set(instancesOf(cluster, 'tikv').map(diskBytesReader(cluster)))].some(
    (bytes) =>
      bytes && !isBeyond(1 - reserveBytesOn(cluster, bytes) / bytes, cluster.replication.lowSpaceRatio.value),
  ),
);

/**
 * Returns true for the versions of PD that wait for room in the best zone. Later ones drop the full stores before they
 * rank the rest by isolation. Source: tikv/pd checker/replica_strategy.go, SelectStoreToAdd.
 */
function refusesOtherZones({ version }: Cluster): boolean {
  return atLeast(version.value, 'v5.0.0') && !atLeast(version.value, 'v5.0.3');
}

/** Returns the cluster with `objectives.repair: in-place` instead of `anywhere`. */
export const repairingInPlace = remembered((described: Description): Description => {
  const { cluster, plan } = described.source;
  if (plan === undefined || wantedRepairWay(plan) !== 'anywhere') return described;
  const repair = { value: 'in-place', origin: 'plan' } as const;
  return describeCluster(cluster, { ...plan, objectives: { ...plan.objectives, repair } });
});
