import type { Cluster, Instance } from './cluster';
import type { RunningState, RunningStoreState } from './running';
import { isWorse } from './shown';

/** The cluster as it runs: without the stores that hold nothing. */
export function asRunning(cluster: Cluster): Cluster {
  const absent = cluster.running?.absent;
  if (absent === undefined || absent.size === 0) return cluster;
  return { ...cluster, instances: cluster.instances.filter((instance) => !absent.has(instance)) };
}

/** Which dumps there are, by the commands of pd-ctl. */
export function partsOf({ stores, config, members, regions }: RunningState): string[] {
  const parts = { store: stores, config, member: members, health: members?.[0]?.isHealthy, region: regions };
  return Object.entries(parts).flatMap(([name, part]) => (part === undefined ? [] : [name]));
}

/** The worst state that the dump of the stores or other output gives an instance; `Up` where none gives one. */
export function shownStateOf({ running, shown }: Cluster, instance: Instance): RunningStoreState {
  const dumped = running?.storeOf.get(instance)?.state ?? 'Up';
  const other = shown?.states.get(instance.id)?.state;
  return other !== undefined && isWorse(other, dumped) ? other : dumped;
}

/** The store has left PD for good. Its deployer may still list it. */
export function isTombstone(cluster: Cluster, instance: Instance): boolean {
  return shownStateOf(cluster, instance) === 'Tombstone';
}
