/** What a workload adds to the memory of each component: peers, connections and Regions. */

import type { Component } from '../../results/size-result';
import { componentOf } from '../components';
import type { Grower } from '../growing';
import type { Subject } from '../subject';
import type { LoadName } from './process-needs';

export interface MemoryLoad {
  readonly component: Component;
  /** The input of a process's sheet. */
  readonly name: LoadName;
  /** The formulas that count the things and their bytes. Undefined where the workload does not give them. */
  readonly count: string | undefined;
  readonly memory: string | undefined;
  /** Makes both the total of all nodes. */
  readonly factor: number;
  readonly grows: Grower;
  /** The copies that the total covers, where it goes with the copies. Else it is shared evenly. */
  readonly copies?: number;
}

/** One for each component. PD is last: where it shares a machine, the others name the shortage. */
export function memoryLoadsOf({
  cluster,
  workload,
  stores,
  replicas,
  copies,
  measured,
}: Subject): MemoryLoad[] {
  const ofData = (component: Component, name: LoadName, count?: string, memory?: string): MemoryLoad => ({
    component,
    name,
    count: workload.knowsData ? count : undefined,
    memory: workload.knowsData ? memory : undefined,
    factor: 1,
    grows: 'data',
  });
  const has = (component: Component) => cluster.instances.some((one) => componentOf(one) === component);
  const tiflash = [
    ofData('tiflash', 'peers_per_store', 'tiflash_peers', 'tiflash_peers_memory'),
    ofData('tiflash-write', 'peers_per_store', 'tiflash_peers', 'tiflash_peers_memory'),
    ofData('tiflash-compute', 'peers_per_store'),
  ];
  const ofConnections = (component: Component, memory: string): MemoryLoad => ({
    component,
    name: 'open_connections',
    count: 'connections',
    memory,
    factor: 1,
    grows: 'queries',
  });
  const proxy = ofConnections('tiproxy', 'all_tiproxy_connections');
  return [
    {
      ...ofData('tikv', 'peers_per_store', 'peers_per_store', 'memory_peers'),
      factor: stores,
      // Measurements are of the copies that exist. The formulas count all that the rules ask for.
      copies: measured.peers === undefined ? replicas : copies,
    },
    ofConnections('tidb', 'all_connections_memory'),
    ...[...tiflash, proxy].filter(({ component }) => has(component)),
    ofData('pd', 'regions_count', 'regions_count', 'pd_region_memory'),
  ];
}
