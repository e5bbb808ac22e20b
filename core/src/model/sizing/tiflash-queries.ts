/** The work that queries give TiFlash. Their cost differs by orders of magnitude, so only measurements count. */
import type { Cluster, Instance } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import { busyShare } from '../results/overload';
import type { Work } from './work';

/** Each key of `observed` with the resource that it measures. */
export const tiflashMeasures = [
  ['tiflashCpu', 'cpu'],
  ['tiflashDiskBandwidth', 'disk-bandwidth'],
  ['tiflashNetwork', 'network'],
] as const;

/** All TiFlash nodes but the Write Nodes. */
export function queryNodes({ instances }: Cluster): Instance[] {
  return instances.filter(({ role, tiflashMode }) => role === 'tiflash' && tiflashMode !== 'write');
}

/** It grows with `workload.qpsGrowth`. */
export function tiflashQueryWorks(cluster: Cluster, plan: Plan | undefined): Work[] {
  const scale = queryNodes(cluster).length / busyShare;
  return tiflashMeasures.flatMap(([key, resource]): Work[] => {
    const use = plan?.observed[key]?.value;
    if (use === undefined || scale === 0) return [];
    const nodes = { low: use.low * scale, mid: use.mid * scale, high: use.high * scale };
    return [{ resource, nodes, limit: busyShare, grows: 'queries', copied: 0 }];
  });
}
