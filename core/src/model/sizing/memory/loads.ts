/** Lists what a workload adds to the memory of each component: peers, data, sessions, queries and changes. */

import { groupBy } from '../../../base/collections/maps';
import { remembered } from '../../../base/collections/remembered';
import type { Component } from '../../results/size-result';
import { isLoaded } from '../companions';
import { componentOf } from '../components';
import type { Grower } from '../growing';
import type { Subject } from '../subject';
import type { LoadName } from './process-needs';

export interface MemoryLoad {
  readonly component: Component;
  /** The name of the input in a process's sheet. */
  readonly name: LoadName;
  /** The formulas for the number of items and for their bytes. Undefined if the workload does not give them. */
  readonly count: string | undefined;
  readonly memory: string | undefined;
  /** The factor that turns `count` and `memory` into totals over all nodes. */
  readonly factor: number;
  readonly grows: Grower;
  /** The number of copies that the total covers, if the load follows the copies. Otherwise the load is divided evenly. */
  readonly copies?: number;
}

/**
 * Returns at least one load for each component. PD is last, so that a shortage on a shared machine is reported for
 * the other component.
 */
function memoryLoadsOf(subject: Subject): MemoryLoad[] {
  const { cluster, workload, stores, replicas, copies, measured } = subject;
  const load =
    (grows: Grower, isKnown: boolean) =>
    (component: Component, name: LoadName, count?: string, memory?: string): MemoryLoad => ({
      component,
      name,
      count: isKnown ? count : undefined,
      memory: isKnown ? memory : undefined,
      factor: 1,
      grows,
    });
  const ofData = load('data', workload.knowsData);
  const ofQueries = load('queries', true);
  const ofChanges = load('queries', isLoaded(subject, 'ticdc'));
  const ofTiflash = (['tiflash', 'tiflash-write'] as const).flatMap((component) => [
    ofData(component, 'peers_per_store', 'tiflash_peers', 'tiflash_peers_memory'),
    ofData(component, 'columnar_data', 'tiflash_data', 'all_delta_memory'),
  ]);
  const optional = [
    ...ofTiflash,
    ofData('tiflash-compute', 'peers_per_store'),
    ofQueries('tiproxy', 'open_connections', 'connections', 'all_tiproxy_connections'),
    ofChanges('ticdc', 'read_changes', 'changefeed_traffic', 'all_changes_memory'),
  ];
  const present = new Set(cluster.instances.map(componentOf));
  return [
    {
      ...ofData('tikv', 'peers_per_store', 'peers_per_store', 'memory_peers'),
      factor: stores,
      // Measurements cover the copies that exist, but the formulas count all copies that the rules ask for.
      copies: measured.peers === undefined ? replicas : copies,
    },
    ofQueries('tikv', 'running_requests', 'tikv_requests', 'all_requests_memory'),
    ofChanges('tikv', 'read_changes', 'changefeed_traffic', 'all_change_queues'),
    ofQueries('tidb', 'open_connections', 'connections', 'all_connections_memory'),
    ofQueries('tidb', 'session_plans', 'cached_plans', 'all_plans_memory'),
    ofQueries('tidb', 'running_statements', 'tidb_statements', 'all_statements_memory'),
    ...optional.filter(({ component }) => present.has(component)),
    ofData('pd', 'regions_count', 'regions_count', 'pd_region_memory'),
  ];
}

/** Returns the memory loads, grouped by component. */
export const memoryLoadsByComponent = remembered((subject: Subject) =>
  groupBy(memoryLoadsOf(subject), ({ component }) => component),
);
