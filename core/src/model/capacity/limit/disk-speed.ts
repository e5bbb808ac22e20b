/** Computes the speed that TiKV's disks need if no file gives their speed. */

import { ordinarySsd } from '../../../base/facts/hardware';
import { isSpeedAssumed } from '../../../input/cluster/apply-plan';
import { isTiKV, type StatedDiskSpeed } from '../../../input/cluster/cluster';
import type { Description } from '../../description/describe';
import { diskSpeedWorks } from '../../sizing/demand';
import { placedFleetOf } from '../assumed-domains';
import { judgedUsages } from '../judge';

export interface SpeedNeed {
  /** The plan's key for this kind of disk speed. */
  readonly key: 'bandwidth' | 'iops';
  /**
   * The bytes or operations a second that the busiest store's disk must offer, so that it stays within its limit
   * after the plan's worst failure.
   */
  readonly needed: number;
  /** The fraction of an ordinary SSD that the busiest store uses with all nodes up. */
  readonly ordinaryUse: number;
}

/** Returns the need for each disk speed that no file gives. Empty if the plan gives both speeds, or gives no load. */
export function speedNeedsOf(described: Description, month: number): SpeedNeed[] {
  const { demand } = described;
  const {
    shapes,
    cluster: { instances },
  } = demand.subject;
  const isAssumed = (key: keyof StatedDiskSpeed) =>
    instances.some((one) => isTiKV(one) && isSpeedAssumed(one.resources, key));
  // `demand.works` covers only the speeds that a file gives, and the limits of the machines. Judge the disks of unknown
  // speed as if they were ordinary SSDs.
  const worksOnOrdinarySsd = diskSpeedWorks(demand, ordinarySsd).filter(
    ({ resource }) =>
      isAssumed(resource === 'iops' ? 'iops' : 'bytesPerSecond') ||
      !demand.works.some((one) => one.component === 'tikv' && one.resource === resource),
  );
  if (worksOnOrdinarySsd.length === 0) return [];
  // Keep the disk space, because the placement of the copies depends on how full the disks are.
  const works = [...worksOnOrdinarySsd, ...demand.works.filter(({ resource }) => resource === 'disk-space')];
  const usages = judgedUsages(placedFleetOf(described), { ...demand, works }, { month, end: 'mid' });
  return worksOnOrdinarySsd.flatMap(({ resource, typicalCapacity: ordinarySpeed = 0, limit }) => {
    const utilisations = usages.filter((one) => one.resource === resource).map(({ use }) => use);
    // The first entry is for the case that all nodes are up.
    const [ordinaryUse] = utilisations;
    const key = resource === 'iops' ? 'iops' : 'bandwidth';
    const needed = (Math.max(...utilisations) * ordinarySpeed) / limit;
    // No disk helps with a need above the limit of its machine. That is a shortage of nodes.
    const allowed = (key === 'iops' ? shapes.tikv.diskIops : shapes.tikv.diskBytesPerSecond) ?? Infinity;
    return ordinaryUse === undefined || needed > allowed ? [] : { key, needed, ordinaryUse };
  });
}
