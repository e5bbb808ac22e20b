/** What the formulas of storage take from the topology and the plan. */
import type { GivenValue } from '../formula/sheet';
import { sources } from './assumptions';
import { type Inputs, value } from './given';
import type { Subject } from './subject';

export function storageInputs({ shapes, blockCacheBytes }: Subject): Inputs {
  const { diskIops, diskBytesPerSecond } = shapes.tikv;
  const given: [string, GivenValue][] = [['block_caches', value(blockCacheBytes, sources.topology)]];
  if (diskIops !== undefined) given.push(['tikv_disk_iops', value(diskIops, sources.plan)]);
  if (diskBytesPerSecond !== undefined)
    given.push(['tikv_disk_bandwidth', value(diskBytesPerSecond, sources.plan)]);
  return { given, assumptions: [] };
}
