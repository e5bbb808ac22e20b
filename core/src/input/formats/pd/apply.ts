/**
 * Applies the state from PD's dumps to a cluster. PD's settings and labels override those of the file. Each value
 * records its place in `at`, and its source in `origin`: `state` for a dump, and `default` if nothing states the
 * value.
 */

import { atLeast, parseVersion } from '../../../base/facts/versions';
import type { MapNode } from '../../../base/text/tree/node';
import { scalarAt } from '../../../base/text/tree/walk';
import type { Cluster, Instance, Replication, Role } from '../../cluster/cluster';
import type { Label } from '../../cluster/label';
import type { RunningState, RunningStore } from '../../cluster/running';
import type { Sourced } from '../../cluster/source';
import { findPath } from '../keys';
import { withZonesOfStores } from '../operator/domains';
import { readReplication } from '../replication';
import { matchStores } from './match';
import { dumpedPodId } from './match-pods';

/**
 * Returns the cluster with the dumped state. A value that is equal in the file and the dump keeps its place in the
 * file. Otherwise the dump's value and place are used. Stores that only PD has are added as instances, and listed in
 * `running.unlisted`. Instances that PD lacks or has removed are listed in `running.absent`.
 */
export function withState(stated: Cluster, state: RunningState): Cluster {
  const liveStores = state.stores?.filter((store) => store.state !== 'Tombstone') ?? [];
  const cluster = withZonesOfStores(stated, liveStores.map(locationLabelsOfStore));
  const { storeOf, unmatchedStores } = matchStores(cluster, state.stores ?? state.singleStores ?? []);
  const updatedByOriginal = new Map(
    cluster.instances.map((instance) => [instance, withStore(instance, storeOf.get(instance))]),
  );
  const unlisted = unmatchedStores
    .filter((store) => store.state !== 'Tombstone')
    .map((store) => [unlistedStore(store, cluster, state), store] as const);
  const matched = cluster.instances.flatMap((instance) => {
    const store = storeOf.get(instance);
    const updated = updatedByOriginal.get(instance);
    return store === undefined || updated === undefined ? [] : [[updated, store] as const];
  });
  const instances = [...updatedByOriginal.values()];
  const absent = instances.filter((instance, index) => {
    const store = storeOf.get(cluster.instances[index] ?? instance);
    return store === undefined ? isExpectedInDump(instance, state) : store.state === 'Tombstone';
  });
  const fileReplication = replicationWithDefaultRule(cluster);
  const replication =
    state.config === undefined ? fileReplication : effectiveReplication(fileReplication, state.config);
  return {
    ...cluster,
    version: versionOf(cluster, state),
    instances: [...instances, ...unlisted.map(([instance]) => instance)],
    // `rulesOff` is set if a dump contains PD's reply that placement rules are disabled. It points to that reply.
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

/**
 * Fills in the replication settings that were missing from the output from which the cluster was imported
 * (`shown.unseen`). The values come from the dump of the placement rule pd/default, which PD keeps in sync with the
 * settings.
 */
function replicationWithDefaultRule({ replication, shown, placement }: Cluster): Replication {
  const defaultRule = placement?.ruleFiles
    .flatMap(({ isDump, rules }) => (isDump === true ? rules : []))
    .find(({ rule }) => rule.groupId === 'pd' && rule.id === 'default');
  if (defaultRule === undefined || shown === undefined) return replication;
  const { maxReplicas, locationLabels } = replication;
  return {
    ...replication,
    ...(shown.unseen.has('max-replicas') &&
      maxReplicas.origin === 'default' && {
        maxReplicas: { value: defaultRule.rule.count, origin: 'state', at: defaultRule.countAt },
      }),
    ...(shown.unseen.has('location-labels') &&
      locationLabels.origin === 'default' && {
        locationLabels: { value: defaultRule.rule.locationLabels, origin: 'state', at: defaultRule.at },
        locationLabelPlaces: defaultRule.locationLabels,
      }),
  };
}

/**
 * Returns whether PD should list an instance as a store. It is not expected to list Compute Nodes.
 */
function isExpectedInDump(instance: Instance, { stores }: RunningState): boolean {
  if (stores === undefined) return false;
  return instance.role === 'tikv' || (instance.role === 'tiflash' && instance.tiflashMode !== 'compute');
}

/** Returns the cluster's version. If no file states it, uses the dump's cluster version or the oldest store's version. */
function versionOf({ version }: Cluster, { config, stores = [] }: RunningState): Sourced<string> {
  if (version.origin !== 'default') return version;
  const clusterVersion = scalarAt(config, 'cluster-version');
  if (clusterVersion === undefined || !/^v?\d+\.\d+/.test(clusterVersion.text))
    return oldestVersion(stores) ?? version;
  return { value: `v${clusterVersion.text.replace(/^v/, '')}`, origin: 'state', at: clusterVersion };
}

/** Returns the version of the oldest store. PD uses it as the cluster's version (`OnStoreVersionChange` of tikv/pd). */
function oldestVersion(stores: readonly RunningStore[]): Sourced<string> | undefined {
  let oldest: Sourced<string> | undefined;
  for (const { version = '', state, at } of stores) {
    if (state === 'Tombstone' || parseVersion(version) === undefined) continue;
    const value = `v${version.replace(/^v/, '')}`;
    if (oldest === undefined || !atLeast(value, oldest.value)) oldest = { value, origin: 'state', at };
  }
  return oldest;
}

/** Returns the instance with the labels and the capacity of its store, where these differ from the file. */
function withStore(instance: Instance, store: RunningStore | undefined): Instance {
  if (store === undefined) return instance;
  const { capacityBytes } = store;
  const labels = store.labels ? locationLabelsOfStore(store) : instance.labels;
  const fileDiskBytes = instance.resources.diskBytes?.value;
  const hasSameCapacity = fileDiskBytes !== undefined && isNear(fileDiskBytes, capacityBytes?.value);
  return {
    ...instance,
    labels: sameLabels(instance.labels, labels) ? instance.labels : labels,
    resources:
      capacityBytes === undefined || hasSameCapacity
        ? instance.resources
        : { ...instance.resources, diskBytes: capacityBytes },
  };
}

/** Returns whether two sizes are equal within the four digits that dumps print. */
function isNear(one: number, other: number | undefined): boolean {
  return other !== undefined && Math.abs(one - other) <= 0.001 * one;
}

/**
 * Returns a store's location labels. It leaves out the engine labels that TiFlash sets itself, and the labels whose
 * key starts with `$`.
 */
export function locationLabelsOfStore({ labels = [] }: RunningStore): readonly Label[] {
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
    labels: locationLabelsOfStore(store),
    resources: capacityBytes === undefined ? {} : { diskBytes: capacityBytes },
  };
}

/**
 * Returns an instance for a store or a PD member that only a dump lists. `dumped` holds all stores or members of that
 * dump.
 */
export function unlistedInstance(
  role: Role,
  { address, at }: Pick<RunningStore, 'address' | 'at'>,
  cluster: Cluster,
  dumped: readonly Pick<RunningStore, 'address'>[],
): Instance {
  const runsOnKubernetes = cluster.instances.every(({ host }) => host === undefined);
  const colonIndex = address.lastIndexOf(':');
  const [host, port] = [
    address.slice(0, colonIndex).replace(/^\[|\]$/g, ''),
    Number(address.slice(colonIndex + 1)),
  ];
  return {
    role,
    id: runsOnKubernetes ? dumpedPodId(address, dumped) : address,
    host: runsOnKubernetes ? undefined : { value: host, origin: 'state', at },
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
function effectiveReplication(fromFile: Replication, config: MapNode): Replication {
  const fromDump = readReplication([config]);
  const pick = <T>(path: string, fileValue: Sourced<T>, dumpedValue: Sourced<T>): Sourced<T> => {
    const at = findPath(config, path)?.value;
    const isEqual = JSON.stringify(fileValue.value) === JSON.stringify(dumpedValue.value);
    return at === undefined || isEqual ? fileValue : { value: dumpedValue.value, origin: 'state', at };
  };
  const levels = pick('replication.location-labels', fromFile.locationLabels, fromDump.locationLabels);
  const isolation = pick('replication.isolation-level', fromFile.isolationLevel, fromDump.isolationLevel);
  const { isolationLevelNode: fileIsolationNode, ...rest } = fromFile;
  const isolationNode =
    isolation === fromFile.isolationLevel ? fileIsolationNode : fromDump.isolationLevelNode;
  return {
    ...rest,
    maxReplicas: pick('replication.max-replicas', fromFile.maxReplicas, fromDump.maxReplicas),
    locationLabels: levels,
    locationLabelPlaces:
      levels === fromFile.locationLabels ? fromFile.locationLabelPlaces : fromDump.locationLabelPlaces,
    isolationLevel: isolation,
    ...(isolationNode === undefined ? {} : { isolationLevelNode: isolationNode }),
    maxStoreDownTimeMs: pick(
      'schedule.max-store-down-time',
      fromFile.maxStoreDownTimeMs,
      fromDump.maxStoreDownTimeMs,
    ),
    lowSpaceRatio: pick('schedule.low-space-ratio', fromFile.lowSpaceRatio, fromDump.lowSpaceRatio),
    enablePlacementRules: pick(
      'replication.enable-placement-rules',
      fromFile.enablePlacementRules,
      fromDump.enablePlacementRules,
    ),
    strictlyMatchLabel: pick(
      'replication.strictly-match-label',
      fromFile.strictlyMatchLabel,
      fromDump.strictlyMatchLabel,
    ),
  };
}
