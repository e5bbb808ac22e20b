/** The speed that TiKV's disks need, where no file says what they have. */

import { ordinarySsd } from '../../../base/facts/hardware';
import type { Description } from '../../description/describe';
import { diskSpeedWorks } from '../../sizing/demand';
import { placedFleetOf } from '../assumed-domains';
import { judgedUsages } from '../judge';

export interface SpeedNeed {
  /** The key of a disk in the plan. */
  readonly key: 'bandwidth' | 'iops';
  /** Bytes or operations a second of the busiest store, with the usual reserve and after the worst failure of the plan. */
  readonly needed: number;
  /** The share of an ordinary SSD that this store takes with all nodes up. */
  readonly ordinaryUse: number;
}

/** Empty where the plan gives both speeds, or no load. */
export function speedNeedsOf(cluster: Description, month: number): SpeedNeed[] {
  const { demand } = cluster;
  const unknown = diskSpeedWorks(demand, ordinarySsd).filter(
    ({ resource }) => !demand.works.some((one) => one.component === 'tikv' && one.resource === resource),
  );
  if (unknown.length === 0) return [];
  // Where the copies are depends on how full the disks are.
  const works = [...unknown, ...demand.works.filter(({ resource }) => resource === 'disk-space')];
  const usages = judgedUsages(placedFleetOf(cluster), { ...demand, works }, { month, end: 'mid' });
  return unknown.flatMap(({ resource, usual = 0, limit }) => {
    const uses = usages.filter((one) => one.resource === resource).map(({ use }) => use);
    const [ordinaryUse] = uses;
    const key = resource === 'iops' ? 'iops' : 'bandwidth';
    return ordinaryUse === undefined ? [] : { key, needed: (Math.max(...uses) * usual) / limit, ordinaryUse };
  });
}
