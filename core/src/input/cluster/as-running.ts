import type { Cluster, Instance } from './cluster';
import type { RunningState, RunningStoreState } from './running';
import { isWorse } from './shown';

/** Returns the cluster without the stores that PD's dump does not list or has removed. */
export function asRunning(cluster: Cluster): Cluster {
  const absent = cluster.running?.absent;
  if (absent === undefined || absent.size === 0) return cluster;
  return { ...cluster, instances: cluster.instances.filter((instance) => !absent.has(instance)) };
}

/** Returns the names of the pd-ctl commands whose dumps are present. */
export function partsOf({ stores, config, members, regions }: RunningState): string[] {
  const parts = { store: stores, config, member: members, health: members?.[0]?.isHealthy, region: regions };
  return Object.entries(parts).flatMap(([name, part]) => (part === undefined ? [] : [name]));
}

/** Returns the worst state that the store dump or other output reports for an instance. The default is `Up`. */
export function shownStateOf({ running, shown }: Cluster, instance: Instance): RunningStoreState {
  const dumped = running?.storeOf.get(instance)?.state ?? 'Up';
  const other = shown?.states.get(instance.id)?.state;
  return other !== undefined && isWorse(other, dumped) ? other : dumped;
}

/** Returns whether PD has removed a store permanently. The topology may still list the store. */
export function isTombstone(cluster: Cluster, instance: Instance): boolean {
  return shownStateOf(cluster, instance) === 'Tombstone';
}
