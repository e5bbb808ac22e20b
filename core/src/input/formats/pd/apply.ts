/** Applies the state from PD's dumps to a cluster. PD's settings and labels override those of the file. */

import { atLeast, parseVersion } from '../../../base/facts/versions';
import type { MapNode } from '../../../base/text/tree/node';
import { scalarAt } from '../../../base/text/tree/walk';
import type { Cluster, Instance, Replication, Role } from '../../cluster/cluster';
import type { Label } from '../../cluster/label';
import type { RunningState, RunningStore } from '../../cluster/running';
import type { Sourced } from '../../cluster/source';
import { findPath } from '../keys';
import { readReplication } from '../replication';
import { matchStores } from './match';
import { dumpedPodId } from './match-pods';

/**
 * Returns the cluster with the dumped state. A value that is equal in both keeps its place in the file. Otherwise the
 * dump's value and place are used. Stores that only PD has are added, and `running` lists the stores that either side
 * lacks.
 */
export function withState(cluster: Cluster, state: RunningState): Cluster {
  const { storeOf, others } = matchStores(cluster, state.stores ?? []);
  const made = new Map(
    cluster.instances.map((instance) => [instance, withStore(instance, storeOf.get(instance))]),
  );
  const unlisted = others
    .filter((store) => store.state !== 'Tombstone')
    .map((store) => [unlistedStore(store, cluster, state), store] as const);
  const matched = cluster.instances.flatMap((instance) => {
    const store = storeOf.get(instance);
    const now = made.get(instance);
    return store === undefined || now === undefined ? [] : [[now, store] as const];
  });
  const instances = [...made.values()];
  const absent = instances.filter((instance, index) => {
    const store = storeOf.get(cluster.instances[index] ?? instance);
    return store === undefined ? isMissing(instance, cluster, state) : store.state === 'Tombstone';
  });
  const written = withDefaultRule(cluster);
  const replication = state.config === undefined ? written : inForce(written, state.config);
  return {
    ...cluster,
    version: versionOf(cluster, state),
    instances: [...instances, ...unlisted.map(([instance]) => instance)],
    replication:
      state.rulesOff === undefined || !replication.enablePlacementRules.value
        ? replication
        : { ...replication, enablePlacementRules: { value: false, origin: 'state', at: state.rulesOff } },
    running: {
      state,
      written: cluster,
      storeOf: new Map([...matched, ...unlisted]),
      absent: new Set(absent),
      unlisted: new Set(unlisted.map(([instance]) => instance)),
    },
  };
}

/** Fills in replication settings that an import has not seen from the dumped rule pd/default, which PD keeps in sync. */
function withDefaultRule({ replication, shown, placement }: Cluster): Replication {
  const found = placement?.ruleFiles
    .flatMap(({ isDump, rules }) => (isDump === true ? rules : []))
    .find(({ rule }) => rule.groupId === 'pd' && rule.id === 'default');
  if (found === undefined || shown === undefined) return replication;
  const { maxReplicas, locationLabels } = replication;
  return {
    ...replication,
    ...(shown.unseen.has('max-replicas') &&
      maxReplicas.origin === 'default' && {
        maxReplicas: { value: found.rule.count, origin: 'state', at: found.countAt },
      }),
    ...(shown.unseen.has('location-labels') &&
      locationLabels.origin === 'default' && {
        locationLabels: { value: found.rule.locationLabels, origin: 'state', at: found.at },
        locationLabelPlaces: found.locationLabels,
      }),
  };
}

/** Returns whether PD should list an instance as a store. New stores of a scale-out and Compute Nodes are not expected. */
function isMissing(instance: Instance, cluster: Cluster, { stores }: RunningState): boolean {
  if (stores === undefined || cluster.kind === 'tiup-scale-out') return false;
  return instance.role === 'tikv' || (instance.role === 'tiflash' && instance.tiflashMode !== 'compute');
}

/** Returns the cluster's version. If no file states it, uses the dump's cluster version or the oldest store's version. */
function versionOf({ version }: Cluster, { config, stores = [] }: RunningState): Sourced<string> {
  if (version.origin !== 'default') return version;
  const stated = scalarAt(config, 'cluster-version');
  if (stated === undefined || !/^v?\d+\.\d+/.test(stated.text)) return oldestVersion(stores) ?? version;
  return { value: `v${stated.text.replace(/^v/, '')}`, origin: 'state', at: stated };
}

/** Returns the version of the oldest store, which is PD's cluster version (`OnStoreVersionChange` of tikv/pd). */
function oldestVersion(stores: readonly RunningStore[]): Sourced<string> | undefined {
  let oldest: Sourced<string> | undefined;
  for (const { version = '', state, at } of stores) {
    if (state === 'Tombstone' || parseVersion(version) === undefined) continue;
    const value = `v${version.replace(/^v/, '')}`;
    if (oldest === undefined || !atLeast(value, oldest.value)) oldest = { value, origin: 'state', at };
  }
  return oldest;
}

function withStore(instance: Instance, store: RunningStore | undefined): Instance {
  if (store === undefined) return instance;
  const { capacityBytes } = store;
  const labels = placeLabels(store);
  const planned = instance.resources.diskBytes?.value;
  const same = planned !== undefined && isNear(planned, capacityBytes?.value);
  return {
    ...instance,
    labels: sameLabels(instance.labels, labels) ? instance.labels : labels,
    resources:
      capacityBytes === undefined || same
        ? instance.resources
        : { ...instance.resources, diskBytes: capacityBytes },
  };
}

/** Returns whether two sizes are equal within the four digits that dumps print. */
function isNear(one: number, other: number | undefined): boolean {
  return other !== undefined && Math.abs(one - other) <= 0.001 * one;
}

/** Returns a store's labels without the engine labels that TiFlash sets itself. */
export function placeLabels({ labels }: RunningStore): readonly Label[] {
  return labels.filter(({ key }) => !/^(?:engine|engine_role|exclusive-engine)$|^\$/.test(key));
}

/** Returns whether two lists have the same labels, in any order. */
export function sameLabels(one: readonly Label[], other: readonly Label[]): boolean {
  const texts = (labels: readonly Label[]) => labels.map(({ key, value }) => `${key}\n${value}`).sort();
  return texts(one).join('\n\n') === texts(other).join('\n\n');
}

function unlistedStore(store: RunningStore, cluster: Cluster, { stores = [] }: RunningState): Instance {
  const { capacityBytes } = store;
  return {
    ...unlistedInstance(store.isTiFlash ? 'tiflash' : 'tikv', store, cluster, stores),
    labels: placeLabels(store),
    resources: capacityBytes === undefined ? {} : { diskBytes: capacityBytes },
  };
}

/** Returns an instance for a store or a member that only a dump lists. `dumped` are all entries of that dump. */
export function unlistedInstance(
  role: Role,
  { address, at }: Pick<RunningStore, 'address' | 'at'>,
  cluster: Cluster,
  dumped: readonly Pick<RunningStore, 'address'>[],
): Instance {
  const onPods = cluster.instances.every(({ host }) => host === undefined);
  const colon = address.lastIndexOf(':');
  const [host, port] = [address.slice(0, colon).replace(/^\[|\]$/g, ''), Number(address.slice(colon + 1))];
  return {
    role,
    id: onPods ? dumpedPodId(address, dumped) : address,
    host: onPods ? undefined : { value: host, origin: 'state', at },
    port: { value: port, origin: 'state', at },
    labels: [],
    misplacedLabels: [],
    resources: {},
    place: at,
    head: at,
    node: undefined,
    config: undefined,
  };
}

/** Returns the effective replication settings. A dumped value replaces the file's value if they differ. */
function inForce(written: Replication, config: MapNode): Replication {
  const now = readReplication([config]);
  const one = <T>(path: string, own: Sourced<T>, dumped: Sourced<T>): Sourced<T> => {
    const at = findPath(config, path)?.value;
    const same = JSON.stringify(own.value) === JSON.stringify(dumped.value);
    return at === undefined || same ? own : { value: dumped.value, origin: 'state', at };
  };
  const levels = one('replication.location-labels', written.locationLabels, now.locationLabels);
  const isolation = one('replication.isolation-level', written.isolationLevel, now.isolationLevel);
  const { isolationLevelNode: node, ...rest } = written;
  const shown = isolation === written.isolationLevel ? node : now.isolationLevelNode;
  return {
    ...rest,
    maxReplicas: one('replication.max-replicas', written.maxReplicas, now.maxReplicas),
    locationLabels: levels,
    locationLabelPlaces:
      levels === written.locationLabels ? written.locationLabelPlaces : now.locationLabelPlaces,
    isolationLevel: isolation,
    ...(shown === undefined ? {} : { isolationLevelNode: shown }),
    maxStoreDownTimeMs: one(
      'schedule.max-store-down-time',
      written.maxStoreDownTimeMs,
      now.maxStoreDownTimeMs,
    ),
    lowSpaceRatio: one('schedule.low-space-ratio', written.lowSpaceRatio, now.lowSpaceRatio),
    enablePlacementRules: one(
      'replication.enable-placement-rules',
      written.enablePlacementRules,
      now.enablePlacementRules,
    ),
    strictlyMatchLabel: one(
      'replication.strictly-match-label',
      written.strictlyMatchLabel,
      now.strictlyMatchLabel,
    ),
  };
}
