/** The disks that the data of a new cluster needs, as the judge of `size` sees it. */

import { placedFleetOf } from '../../model/capacity/assumed-domains';
import { judgeCapacity, needsNodes } from '../../model/capacity/judge';
import { describeCluster } from '../../model/description/describe';
import type { End } from '../../model/sizing/growing';
import type { InputFile } from '../../workspace/files';
import { openWorkspace } from '../../workspace/workspace';

/** TiDB's documentation advises no larger disk for one store. */
const largest = 4e12;
const usualSizes = [500e9, 750e9, 1e12, 1.5e12, 2e12, 3e12, largest];

/**
 * The smallest usual disk that is enough even if the data compresses badly, else the largest if it is enough at the
 * usual compression. Bytes; undefined where the cluster needs more stores.
 */
export function diskFor(filesWith: (diskBytes: number) => readonly InputFile[]): number | undefined {
  const isEnough = (diskBytes: number, end: End) => {
    const { clusters, plans } = openWorkspace(filesWith(diskBytes));
    return clusters.every((cluster) => {
      const described = describeCluster(cluster, plans.get(cluster));
      const { shortfalls } = judgeCapacity(placedFleetOf(described), described.demand, { month: 0, end });
      return !shortfalls.some((one) => needsNodes(one) && (end === 'mid' || one.resource === 'disk-space'));
    });
  };
  return isEnough(largest, 'mid')
    ? (usualSizes.find((bytes) => isEnough(bytes, 'high')) ?? largest)
    : undefined;
}
