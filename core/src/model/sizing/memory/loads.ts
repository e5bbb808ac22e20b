/**
 * Lists the memory loads of each component. A memory load is a kind of item that takes memory and grows with the
 * workload: peers, data, sessions, queries or changes.
 */

import { groupBy } from '../../../base/collections/maps';
import { remembered } from '../../../base/collections/remembered';
import type { Component } from '../../results/size-result';
import { carriesLoad } from '../companions';
import { componentOf } from '../components';
import type { GrowingQuantity } from '../forecast/growing';
import type { Subject } from '../subject';
import type { LoadName } from './process-needs';

export interface MemoryLoad {
  readonly component: Component;
  /** The name under which this load is an input of the per-process memory formulas. */
  readonly name: LoadName;
  /** The names of the formulas for the number of items and for their bytes. They are undefined if the load is unknown. */
  readonly countFormula: string | undefined;
  readonly memoryFormula: string | undefined;
  /** The factor that turns the values of these two formulas into totals over all nodes. */
  readonly factor: number;
  /** The quantity with which the load grows. */
  readonly growsWith: GrowingQuantity;
  /**
   * How many copies of each Region the total includes. If set, each node gets a share of the load in proportion to the
   * copies that it holds. Otherwise the load is divided evenly.
   */
  readonly copies?: number;
}

/**
 * Returns at least one load for each component. PD comes last, so that if PD shares a machine with another component, a
 * shortage there is attributed to that component.
 */
function memoryLoadsOf(subject: Subject): MemoryLoad[] {
  const { cluster, workload, stores, replicas, copies, measured } = subject;
  const loadBuilder =
    (grows: GrowingQuantity, isKnown: boolean) =>
    (component: Component, name: LoadName, count?: string, memory?: string): MemoryLoad => ({
      component,
      name,
      countFormula: isKnown ? count : undefined,
      memoryFormula: isKnown ? memory : undefined,
      factor: 1,
      growsWith: grows,
    });
  const dataLoad = loadBuilder('data', workload.knowsData);
  const regionLoad = loadBuilder('regions', workload.knowsData);
  const queryLoad = loadBuilder('queries', true);
  const changefeedLoad = loadBuilder('queries', carriesLoad(subject, 'ticdc'));
  const tiflashLoads = (['tiflash', 'tiflash-write'] as const).flatMap((component) => [
    dataLoad(component, 'peers_per_store', 'tiflash_peers', 'tiflash_peers_memory'),
    dataLoad(component, 'columnar_data', 'tiflash_data', 'all_delta_memory'),
  ]);
  const optionalLoads = [
    ...tiflashLoads,
    dataLoad('tiflash-compute', 'peers_per_store'),
    queryLoad('tiproxy', 'open_connections', 'connections', 'all_tiproxy_connections'),
    changefeedLoad('ticdc', 'read_changes', 'changefeed_traffic', 'all_changes_memory'),
  ];
  const presentComponents = new Set(cluster.instances.map(componentOf));
  return [
    {
      ...regionLoad('tikv', 'peers_per_store', 'peers_per_store', 'memory_peers'),
      factor: stores,
      // Measurements cover the copies that exist, but the formulas count all copies that the rules ask for.
      copies: measured.peers === undefined ? replicas : copies,
    },
    queryLoad('tikv', 'running_requests', 'tikv_requests', 'all_requests_memory'),
    changefeedLoad('tikv', 'read_changes', 'changefeed_traffic', 'all_change_queues'),
    queryLoad('tidb', 'open_connections', 'connections', 'all_connections_memory'),
    // The guessed part of this memory has no formula here, so that it adds no nodes.
    queryLoad('tidb', 'session_bytes', 'all_sessions_memory'),
    queryLoad('tidb', 'least_session_bytes', 'least_sessions_memory', 'least_sessions_memory'),
    queryLoad('tidb', 'running_statements', 'tidb_statements', 'all_statements_memory'),
    ...optionalLoads.filter(({ component }) => presentComponents.has(component)),
    regionLoad('pd', 'regions_count', 'regions_count', 'pd_region_memory'),
  ];
}

/** Returns the memory loads, grouped by component. */
export const memoryLoadsByComponent = remembered((subject: Subject) =>
  groupBy(memoryLoadsOf(subject), ({ component }) => component),
);
