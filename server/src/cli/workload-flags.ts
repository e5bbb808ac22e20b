/** This module defines the flags with which `size` and `design` take a workload in place of a plan. */

import { tr } from '#core/base';
import type { Flag, FlagValues } from './command';

export const workloadFlags: readonly Flag[] = [
  {
    name: 'data',
    type: 'text',
    placeholder: 'SIZE',
    about: tr('how much data it will hold, one copy with indexes (workload.data)'),
  },
  {
    name: 'innodb-size',
    type: 'text',
    placeholder: 'SIZE',
    about: tr('in place of --data: data and indexes in MySQL (workload.innodbSize)'),
  },
  {
    name: 'export-size',
    type: 'text',
    placeholder: 'SIZE',
    about: tr('in place of --data: an uncompressed export (workload.exportSize)'),
  },
  {
    name: 'size-on-disk',
    type: 'text',
    placeholder: 'SIZE',
    about: tr('in place of --data: TiKV’s total, with 3 replicas (workload.sizeOnDisk)'),
  },
  {
    name: 'qps',
    type: 'text',
    placeholder: 'N',
    about: tr('the peak QPS, such as 40k (workload.qps)'),
  },
  {
    name: 'growth',
    type: 'text',
    placeholder: 'RATE',
    about: tr('of the data: 30% a year, 3%/month, or 5GB/day of one raw copy (workload.growth)'),
  },
  {
    name: 'qps-growth',
    type: 'text',
    placeholder: 'RATE',
    about: tr('of the QPS, which otherwise stays the same (workload.qpsGrowth)'),
  },
  {
    name: 'survive',
    type: 'text',
    placeholder: 'LEVEL',
    about: tr('the loss that it must survive: host, rack, zone or region (default: host)'),
  },
];

/** Returns the text of each workload flag, by the flag's name. */
export function readWorkloadFlags(flags: FlagValues): Record<string, string | undefined> {
  return Object.fromEntries(workloadFlags.map(({ name }) => [name, flags.text(name)]));
}
