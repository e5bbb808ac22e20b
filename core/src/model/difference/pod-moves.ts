/** Finds the sets of Pods that a change schedules differently, and decides whether a restart takes them there. */

import { groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { type Json, sameJson } from '../../base/text/json/value';
import type { Cluster } from '../../input/cluster/cluster';
import type { PodSet } from '../../input/cluster/pod-set';
import { assignZonesRoundRobin, isRegionKey } from '../../input/formats/operator/domains';
import { allowedNodesOf, keepsNodes } from '../../input/formats/operator/pod/allowed-nodes';
import { unnamedZones } from '../../input/formats/operator/pod-outcomes';
import { isZoneKey, isZoneSpread } from '../../input/formats/operator/scheduling';
import { type VolumeKind, volumeKindOf } from '../../input/formats/operator/volume-kind';
import type { Difference } from './difference';
import { counterpart, type Manifest, type ManifestChange, manifestsOf } from './manifests';

/** A set whose running Pods get other scheduling constraints. */
export interface PodMove {
  readonly object: Manifest;
  readonly set: PodSet;
  readonly oldSet: PodSet;
  /** The changed scheduling fields. `key` names the main one. */
  readonly changes: readonly ManifestChange[];
  readonly key: string;
  /** What a Pod may have to leave. Undefined if the Nodes' labels allow all Pods to stay. */
  readonly leaves: 'zone' | 'node' | undefined;
  /** The kind of today's volumes. */
  readonly volumes: VolumeKind;
  /** True if the `schedulePolicies` of a group ask for other zones. They apply only to new instances, whatever the volumes. */
  readonly isByPolicy: boolean;
  /** True if the Pods are replaced by empty ones. Otherwise they restart. */
  readonly isReplaced: boolean;
}

/** Matches the fields that decide on which Nodes a Pod may run. */
const schedulingFields =
  /\b(?:nodeSelector|nodeName|affinity|topologySpreadConstraints|tolerations|schedulerName|schedulingGates|priorityClassName|runtimeClassName|schedulePolicies)\b/;

function schedulingKeyOf({ path, old, value }: ManifestChange): string | undefined {
  return schedulingFields.exec(JSON.stringify([path, old, value]))?.[0];
}

/** Returns true if the change only adds tolerations, which allows more Nodes. */
function addsTolerations({ path, old, value }: ManifestChange): boolean {
  const items = (list: Json | undefined): readonly Json[] => (Array.isArray(list) ? list : []);
  return (
    path.at(-1) === 'tolerations' &&
    items(old).every((item) => items(value).some((other) => sameJson(item, other)))
  );
}

/** Returns the sets of Pods that stay in the cluster and get other scheduling constraints. */
export const podMovesOf = remembered((difference: Difference): readonly PodMove[] =>
  manifestsOf(difference.after).flatMap((object) => {
    const oldSets = counterpart(object, manifestsOf(difference.before))?.sets;
    return object.sets.flatMap((set) => {
      const oldSet = oldSets?.find(({ name }) => name === set.name);
      return (oldSet && moveOf(difference, object, oldSet, set)) ?? [];
    });
  }),
);

function moveOf(
  { before, after, manifests, kept }: Difference,
  object: Manifest,
  oldSet: PodSet,
  set: PodSet,
): PodMove | undefined {
  const isPolicy = ({ path }: ManifestChange) => path[0] === 'schedulePolicies';
  const changes = manifests.filter(
    (change) =>
      change.sets.includes(set) && (change.what === 'pods' || isPolicy(change)) && schedulingKeyOf(change),
  );
  const narrowing = changes.filter((change) => !addsTolerations(change));
  const main = narrowing.find(({ value }) => value !== null) ?? narrowing[0];
  if (main === undefined || !kept.some(({ id }) => set.instances.includes(id))) return undefined;
  const zones = todaysZones(before, oldSet);
  // A restart comes before new Pods can even out the zones. A policy restarts nothing, so there the new Pods count.
  const count = Math.max(oldSet.instances.length, changes.every(isPolicy) ? set.instances.length : 0);
  const leavesZone = !keepsZones(oldSet, set, zones) || !keepsSpread(oldSet, set, zones, count);
  const leavesNode = !keepsNodes(allowedNodesOf(oldSet), allowedNodesOf(set), (key) => !isPlaceKey(key));
  const volumes = volumeKindOf(oldSet, before, after);
  const isByPolicy = leavesZone && changes.some(isPolicy);
  // Nearly all volumes that suit a database are local or zonal, so an unknown one is taken to stay in its zone.
  const isBound = leavesZone ? volumes !== 'shared' && volumes !== 'none' : leavesNode && volumes === 'local';
  return {
    object,
    set,
    oldSet,
    changes,
    key: schedulingKeyOf(main) ?? '',
    leaves: leavesZone ? 'zone' : leavesNode ? 'node' : undefined,
    volumes,
    isByPolicy,
    isReplaced: (isBound || isByPolicy) && ['pd', 'tikv', 'tiflash'].includes(set.role),
  };
}

function isPlaceKey(key: string): boolean {
  return isZoneKey(key) || isRegionKey(key);
}

/** Returns the zone of each Pod by the plan, the dumps or today's even spread. Undefined if one is unknown. */
function todaysZones({ instances, hasUnnamedZones }: Cluster, set: PodSet): string[] | undefined {
  const { zones } = set.scheduling;
  const assumed = zones?.even
    ? assignZonesRoundRobin(
        set.instances.map(() => undefined),
        zones,
      )
    : [];
  const names = instances
    .filter(({ id }) => set.instances.includes(id))
    .flatMap(
      ({ labels, plannedDomains = [] }, index) =>
        [...labels, ...plannedDomains].find(({ key }) => isZoneKey(key))?.value ?? assumed[index]?.name ?? [],
    );
  return !hasUnnamedZones && names.length === set.instances.length ? names : undefined;
}

/** Returns true if the selector and the affinity allow each Pod to stay in its zone. */
function keepsZones(oldSet: PodSet, set: PodSet, zones: readonly string[] | undefined): boolean {
  const [old, wanted] = [allowedNodesOf(oldSet), allowedNodesOf(set)];
  const zoneKeys = wanted.flat().flatMap(({ key }) => (isZoneKey(key) ? key : []));
  const occupied = zones?.flatMap((zone) =>
    old.map((term) => [...term, ...zoneKeys.map((key) => ({ key, operator: 'In', values: [zone] }))]),
  );
  return keepsNodes(occupied ?? old, wanted, isPlaceKey);
}

/** Returns by how many Pods two zones may differ, or undefined if nothing spreads the Pods over zones. */
function zoneSkewOf({ scheduling: { spread, zones, onePerZone } }: PodSet): number | undefined {
  return spread.find(isZoneSpread)?.maxSkew ?? (onePerZone || zones?.even ? 1 : undefined);
}

/** Returns true if today's Pods fit into the wanted spread of `count` Pods. */
function keepsSpread(
  oldSet: PodSet,
  set: PodSet,
  zones: readonly string[] | undefined,
  count: number,
): boolean {
  const skew = zoneSkewOf(set);
  if (skew === undefined) return true;
  const [oldNames, names] = [oldSet, set].map(({ scheduling }) =>
    scheduling.zones?.values
      .map(({ name, weight }) => `${name} ${weight}`)
      .sort()
      .join(),
  );
  // Zones that only get their names, as from the plan's `sites`, are the same zones.
  const isSameZones =
    oldNames === names ||
    oldNames === undefined ||
    oldNames === unnamedZones.map((name) => `${name} 1`).join();
  if (isSameZones && (zoneSkewOf(oldSet) ?? Number.POSITIVE_INFINITY) <= skew) return true;
  if (zones === undefined) return Math.max(count, set.instances.length) <= skew;
  const podsByZone = groupBy(zones, (zone) => zone);
  const named = set.scheduling.zones?.values;
  const wanted =
    named ??
    [...new Set([...podsByZone.keys(), ...unnamedZones])]
      .slice(0, Math.max(podsByZone.size, unnamedZones.length))
      .map((name) => ({ name, weight: 1 }));
  if (zones.some((zone) => wanted.every(({ name }) => name !== zone))) return false;
  const totalWeight = sum(wanted.map(({ weight }) => weight));
  const shares = wanted.map(({ name, weight }) => ({
    pods: podsByZone.get(name)?.length ?? 0,
    fair: (count * weight) / totalWeight,
  }));
  const missing = sum(shares.map(({ pods, fair }) => Math.max(0, Math.floor(fair) - pods)));
  return (
    missing < count - zones.length + skew && shares.every(({ pods, fair }) => pods < Math.ceil(fair) + skew)
  );
}

/**
 * Returns the changes that are applied while Pods are replaced, and by no other step. New stores get their wanted
 * resources and volumes at once, because those may fit only the new Nodes.
 */
export const changesByReplacement = remembered((difference: Difference): readonly ManifestChange[] => {
  const moves = podMovesOf(difference).filter(({ isReplaced }) => isReplaced);
  return difference.manifests.filter((change) =>
    moves.some(({ set, changes }) => {
      const { what, sets, path, changesClass } = change;
      const isOfVolumes = what === 'volumes' || changesClass || path.at(-1) === 'storageClassName';
      const isOwn = sets.length === 1 && sets[0] === set;
      return changes.includes(change) || (isOwn && (what === 'pods' || (isOfVolumes && set.role !== 'pd')));
    }),
  );
});

/** Returns those of `changes` that the replacement of Pods leaves to other steps. */
export function changesInPlace(difference: Difference, changes = difference.manifests): ManifestChange[] {
  return changes.filter((change) => !changesByReplacement(difference).includes(change));
}

/** Returns the ids of the wanted Pods in the sets that are replaced. */
export function replacedPods(difference: Difference): string[] {
  return podMovesOf(difference).flatMap(({ set, isReplaced }) => (isReplaced ? set.instances : []));
}
