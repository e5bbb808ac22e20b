/** Decides the state of each store, and what TiUP's `offline: true` means. */

import { disconnectedAfterMs } from '../../engines/placement/store/state';
import type { Cluster, Instance } from './cluster';
import type { RunningState, RunningStoreState } from './running';
import { isWorse, notInPd } from './shown';

/** Returns the stores of the file that PD does not know or has removed, as a dump or pasted output shows. */
export function absentStores(cluster: Cluster): ReadonlySet<Instance> {
  const { running, shown, instances } = cluster;
  const isShownAbsent = (instance: Instance) =>
    isTombstone(cluster, instance) ||
    (shown?.states.get(instance.id)?.word === notInPd && !running?.storeOf.has(instance));
  return new Set([
    ...(running?.absent ?? []),
    ...(shown?.states.size ? instances.filter(isShownAbsent) : []),
  ]);
}

/** Returns the cluster without its `absentStores`. */
export function asRunning(cluster: Cluster): Cluster {
  const absent = absentStores(cluster);
  if (absent.size === 0) return cluster;
  return { ...cluster, instances: cluster.instances.filter((instance) => !absent.has(instance)) };
}

/** Returns the cluster with changed copies of its instances, in the same order. Each keeps what the dumps say about it. */
export function withInstances(cluster: Cluster, instances: readonly Instance[]): Cluster {
  const { running } = cluster;
  if (running === undefined) return { ...cluster, instances };
  const copies = new Map(cluster.instances.map((one, index) => [one, instances[index]]));
  const copyOf = (one: Instance) => copies.get(one) ?? one;
  return {
    ...cluster,
    instances,
    running: {
      ...running,
      storeOf: new Map([...running.storeOf].map(([one, store]) => [copyOf(one), store])),
      absent: new Set([...running.absent].map(copyOf)),
      unlisted: new Set([...running.unlisted].map(copyOf)),
    },
  };
}

/** Returns the cluster with its dumps, even if its file has stores that do not run yet and so is a proposal. */
export function asDeployed(cluster: Cluster): Cluster {
  return cluster.proposed?.deployed ?? cluster;
}

/** Returns the stores of the file that a dump of the stores does not list at all. */
export function undeployedStores(cluster: Cluster): Instance[] {
  return [...(cluster.running?.absent ?? [])].filter((store) => !isTombstone(cluster, store));
}

/** Returns the names of the pd-ctl commands whose dumps are present. */
export function dumpedCommandsOf({ stores, config, members, regions }: RunningState): string[] {
  const outputByCommand = {
    store: stores,
    config,
    member: members,
    health: members?.[0]?.isHealthy,
    region: regions,
  };
  return Object.entries(outputByCommand).flatMap(([name, output]) => (output === undefined ? [] : [name]));
}

/**
 * Returns an instance's state, `Up` by default. It can come from PD's dump (`running`) or from pasted output such as
 * `tiup cluster display` (`shown`). If they disagree, the worse state wins.
 *
 * TiUP's `offline: true` stays from `scale-in` until `prune`, and for good if the removal is cancelled. So it counts
 * only for a store that no dump lists. If there is a dump, such a store has left, because `pd-ctl store` hides
 * Tombstones. Source: pingcap/tiup, pkg/cluster/operation/scale_in.go and destroy.go.
 */
export function shownStateOf({ running, shown }: Cluster, instance: Instance): RunningStoreState {
  const markedState = instance.offlineMark && (running?.absent.has(instance) ? 'Tombstone' : 'Offline');
  const dumpedState = running?.storeOf.get(instance)?.state ?? markedState ?? 'Up';
  const pastedState = shown?.states.get(instance.id)?.state;
  // A new store may have taken the address of a removed one.
  if (pastedState === 'Tombstone' && running?.storeOf.has(instance)) return dumpedState;
  return pastedState !== undefined && isWorse(pastedState, dumpedState) ? pastedState : dumpedState;
}

/** Returns whether a store counts as leaving only because of TiUP's `offline: true`. Its true state is unknown. */
export function isAssumedLeaving(cluster: Cluster, instance: Instance): boolean {
  return (
    instance.offlineMark !== undefined &&
    cluster.running?.storeOf.has(instance) !== true &&
    shownStateOf(cluster, instance) === 'Offline'
  );
}

/** Returns the cluster without TiUP's `offline: true` on the stores for which something else tells the state. */
export function withoutOfflineMarks(cluster: Cluster, isOutranked: (store: Instance) => boolean): Cluster {
  const losesMark = (one: Instance) => one.offlineMark !== undefined && isOutranked(one);
  if (!cluster.instances.some(losesMark)) return cluster;
  const instances = cluster.instances.map((one) =>
    losesMark(one) ? { ...one, offlineMark: undefined } : one,
  );
  return withInstances(cluster, instances);
}

/** Returns whether PD has removed a store permanently. The topology may still list the store. */
export function isTombstone(cluster: Cluster, instance: Instance): boolean {
  return shownStateOf(cluster, instance) === 'Tombstone';
}

/**
 * Returns the time of the latest heartbeat in the dump, or 0 without one, and a function that gives the ms since the last
 * heartbeat of a store.
 */
export function heartbeatsOf({ running, instances }: Cluster) {
  const statusOf = (instance: Instance) => running?.storeOf.get(instance)?.status;
  const statuses = running ? instances.flatMap((instance) => statusOf(instance) ?? []) : [];
  // A time without a zone cannot be compared with one that has a zone.
  const [zonedMs = 0, localMs = 0] = [undefined, true].map((isLocal) =>
    statuses.reduce(
      (latest, one) => (one.isLocalTime === isLocal ? Math.max(latest, one.heartbeatMs ?? 0) : latest),
      0,
    ),
  );
  const sinceMs = (instance: Instance) => {
    const { heartbeatMs, isLocalTime } = statusOf(instance) ?? {};
    return heartbeatMs === undefined ? undefined : (isLocalTime ? localMs : zonedMs) - heartbeatMs;
  };
  return { latestMs: zonedMs || localMs, sinceMs };
}

/** Returns the stores that PD is removing and that send no heartbeats, as after a wiped disk. They will not run again. */
export function abandonedStores(cluster: Cluster): Instance[] {
  const { running, shown, instances } = cluster;
  if (running === undefined && shown === undefined) return [];
  const { sinceMs } = heartbeatsOf(cluster);
  return instances.filter(
    (one) =>
      shown?.states.get(one.id)?.isAbandoned ??
      (running?.storeOf.get(one)?.state === 'Offline' && (sinceMs(one) ?? 0) > disconnectedAfterMs),
  );
}

/** Returns the cluster as it runs if the nodes with these ids are down. */
export function withNodesDown(cluster: Cluster, ids: readonly string[]): Cluster {
  const { shown, place: at } = cluster;
  const down = ids.map((id) => [id, { state: 'Down', word: 'Down', at }] as const);
  const states = new Map([...(shown?.states ?? []), ...down]);
  return { ...cluster, shown: { unseen: new Set(), seenRoles: new Set(), ...shown, states } };
}
