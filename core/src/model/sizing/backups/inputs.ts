/** Collects the inputs of the backup formulas from the topology and the plan. */

import { groupBy } from '../../../base/collections/maps';
import { ordinarySsd } from '../../../base/facts/hardware';
import type { Interval } from '../../../base/units/quantity';
import type { GivenValue } from '../../../engines/formula/sheet';
import type { Plan } from '../../../input/formats/plan/plan';
import { sources } from '../assumptions';
import { instancesOf, machineOf } from '../components';
import { value } from '../given';
import { atEachEnd } from '../intervals';
import { writeSpeed } from '../storage-inputs';
import type { Subject } from '../subject';

/** The bytes a second of a disk whose speed no file gives, ranging from an ordinary SSD to a local NVMe disk. */
const usualSpeed: Interval = { low: ordinarySsd.bandwidth, mid: 1e9, high: 2e9 };

/** Returns true if the plan keeps snapshots or a log backup. */
export function keepsBackups(plan: Plan | undefined): boolean {
  return (plan?.backups.snapshots ?? plan?.backups.log) !== undefined;
}

/** Returns true if the files give the bandwidth of every TiKV disk. */
export function knowsDiskSpeeds({ cluster }: Subject): boolean {
  const stores = instancesOf(cluster, 'tikv');
  return stores.length > 0 && stores.every(({ resources }) => resources.diskBytesPerSecond !== undefined);
}

export function backupInputs(subject: Subject): [string, GivenValue][] {
  const { plan } = subject;
  const { snapshots, log } = plan?.backups ?? {};
  // A log cannot be restored without a snapshot.
  const kept = snapshots?.value ?? (keepsBackups(plan) ? 1 : 0);
  return [
    ['snapshots_kept', value(kept, snapshots ? sources.plan : sources.assumption)],
    ['log_retention', value((log?.value.mid ?? 0) / 1000, log ? sources.plan : sources.assumption)],
    ['store_write_speed', slowestStore(subject)],
  ];
}

/** Returns the write speed of the slowest store. The stores of one machine share its network. */
function slowestStore(subject: Subject): GivenValue {
  const line = subject.plan?.network.bandwidth?.value.mid ?? Number.POSITIVE_INFINITY;
  let slowest = line;
  for (const stores of groupBy(instancesOf(subject.cluster, 'tikv'), machineOf).values())
    for (const { resources } of stores) {
      const disk = writeSpeed(resources.diskBytesPerSecond?.value, resources.diskIops?.value);
      slowest = Math.min(slowest, line / stores.length, disk ?? slowest);
    }
  if (knowsDiskSpeeds(subject)) return value(slowest, sources.plan);
  return value(
    atEachEnd((end) => Math.min(slowest, usualSpeed[end])),
    sources.assumption,
  );
}
