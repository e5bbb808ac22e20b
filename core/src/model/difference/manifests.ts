/** Finds the values that differ between Kubernetes objects, and classifies the effect of each change. */

import { type Json, valueAt } from '../../base/text/json/value';
import type { MapNode, Place, YamlNode } from '../../base/text/tree/node';
import { asMap, find, mapAt, textAt } from '../../base/text/tree/walk';
import type { Cluster } from '../../input/cluster/cluster';
import type { PodSet } from '../../input/cluster/pod-set';
import { instanceKey } from '../../input/formats/operator/pod-labels';
import { claimsRequestedStorage } from '../../input/formats/operator/resources';
import {
  changedLeaves,
  objectChanges,
  storedObject,
} from '../../input/formats/operator/update/stored-object';
import { type Hazard, hazardOf } from '../../input/schemas/changes/hazards';
import { type OperatorClass, operatorClass } from '../../input/schemas/changes/operator-fields';
import { gitOpsOwnerOf } from './gitops-owner';
import { type KubernetesObjects, type ObjectName, objectKey } from './kubectl-objects';

/** One Kubernetes object, with the sets of Pods that it defines. */
export interface Manifest extends ObjectName {
  readonly root: MapNode;
  readonly sets: readonly PodSet[];
}

export interface ManifestChange {
  /** The wanted manifest, or today's manifest if the object is deleted. */
  readonly manifest: Manifest;
  /** The path below `spec`, unless it starts with `metadata`. Empty if the whole object is created or deleted. */
  readonly path: readonly string[];
  /** The new value. Null deletes the field, as in a merge patch. */
  readonly value: Json;
  readonly old?: Json | undefined;
  /**
   * The kind of change:
   * - `set`: a set of Pods is being created or emptied. The change is applied while the set has no Pods.
   * - `replicas`, `version`, `volumes`, `config`: that field changes.
   * - `pods`: any other change that restarts the Pods.
   * - `quiet`: nothing restarts.
   * - `unknown`: no safe procedure is known, so no step applies the change.
   */
  readonly what: 'set' | 'replicas' | 'version' | 'volumes' | 'config' | 'pods' | 'quiet' | 'unknown';
  /**
   * How the field can change according to TiDB Operator. Undefined for a whole object, and for a monitoring object such
   * as a TidbMonitor.
   */
  readonly way?: OperatorClass | undefined;
  readonly hazard?: Hazard | undefined;
  /** True if a volume in a list changes its StorageClass, or a volume names a StorageClass for the first time. */
  readonly changesClass?: boolean;
  /** The sets of Pods that the change affects. */
  readonly sets: readonly PodSet[];
  readonly at: Place | undefined;
}

const kindByClass: Readonly<Record<OperatorClass['how'], ManifestChange['what']>> = {
  replicas: 'replicas',
  version: 'version',
  volumes: 'volumes',
  config: 'config',
  online: 'quiet',
  restart: 'pods',
  procedure: 'unknown',
  manual: 'unknown',
  never: 'unknown',
};

/** Matches the volume fields of a TidbMonitor or a similar object. Its other fields restart nothing in the cluster. */
const monitorVolumes = /(?:^|\.)(?:persistent|storage\w*)$/;

/**
 * Returns the Kubernetes objects of a cluster. An object gets `isNamesake` if an earlier object in another namespace
 * has the same kind and name.
 */
export function manifestsOf({ root, parts = [], kubernetes, deployedBy }: Cluster): Manifest[] {
  if (kubernetes === undefined) return [];
  const { podSets, monitors = [] } = kubernetes;
  const roots = new Set([root, ...parts.map((part) => part.root)].flatMap((node) => asMap(node) ?? []));
  const manifests = [...roots, ...monitors].map((map): Manifest => {
    const metadata = mapAt(map, 'metadata');
    const namespace = textAt(metadata, 'namespace');
    const [kind, name] = [(textAt(map, 'kind') ?? '').toLowerCase(), textAt(metadata, 'name') ?? ''];
    const sets = podSets.filter(({ spec }) => spec === mapAt(map, 'spec'));
    const instanceLabel = kind === 'tidbcluster' && sets[0]?.constraints.labels.get(instanceKey);
    const owner = gitOpsOwnerOf(map, deployedBy);
    return {
      kind,
      name,
      ...(namespace ? { namespace } : {}),
      ...(instanceLabel && instanceLabel !== name && { instanceLabel }),
      ...(owner && { owner }),
      root: map,
      sets,
    };
  });
  return manifests.map((manifest) =>
    counterpart(manifest, manifests)?.namespace === manifest.namespace
      ? manifest
      : { ...manifest, isNamesake: true },
  );
}

/** Returns the Kubernetes objects of a cluster as JSON. */
export function objectsIn(cluster: Cluster): KubernetesObjects {
  return new Map(manifestsOf(cluster).map((manifest) => [objectKey(manifest), storedObject(manifest.root)]));
}

/** Returns the manifest in `others` that describes the same object. */
export function counterpart(manifest: Manifest, others: readonly Manifest[]): Manifest | undefined {
  return others.find((other) => objectKey(other) === objectKey(manifest));
}

/** Returns the path of a change from the root of its object. */
export function fullPath({ path }: Pick<ManifestChange, 'path'>): readonly string[] {
  return path[0] === 'metadata' ? path : ['spec', ...path];
}

export function manifestChanges(before: Cluster, after: Cluster): ManifestChange[] {
  const [old, wanted] = [manifestsOf(before), manifestsOf(after)];
  const wholeObjectChange = (manifest: Manifest, value: Json): ManifestChange => ({
    ...{ manifest, path: [], value, sets: manifest.sets },
    // A Cluster object (TiDB Operator v2) that appears only in the new files is not really new, because the running
    // groups need one. Its present contents are not known, so the change is `unknown`.
    what: manifest.kind === 'cluster' ? 'unknown' : hasPods(manifest.sets) ? 'set' : 'quiet',
    at: value === null ? undefined : manifest.root,
  });
  return [
    ...wanted.flatMap((manifest) => {
      const oldManifest = counterpart(manifest, old);
      return oldManifest === undefined
        ? [wholeObjectChange(manifest, storedObject(manifest.root))]
        : changesOf(oldManifest, manifest);
    }),
    // A missing Cluster object is not a deletion: it may be in a file that was not given.
    ...old
      .filter((manifest) => manifest.kind !== 'cluster' && counterpart(manifest, wanted) === undefined)
      .map((manifest) => wholeObjectChange(manifest, null)),
  ];
}

function hasPods(sets: readonly PodSet[]): boolean {
  return sets.some(({ instances }) => instances.length > 0);
}

/** Returns the changed fields of an object that both clusters have, each with its kind and the Pods that it affects. */
function changesOf(oldManifest: Manifest, manifest: Manifest): ManifestChange[] {
  const before = storedObject(oldManifest.root);
  const isMonitor = !/(?:cluster|group)$/.test(manifest.kind);
  return objectChanges(before, storedObject(manifest.root)).map(([pathFromRoot, value]) => {
    const path = pathFromRoot[0] === 'spec' ? pathFromRoot.slice(1) : pathFromRoot;
    const setsAtPath = ({ sets }: Manifest) => sets.filter(({ name }) => name === `spec.${path[0]}`);
    // The sets of the component that the path starts with, such as `tikv`. Empty for a field of the whole object. A
    // deleted component is found only in the old manifest.
    const componentSets =
      value === null && path.length === 1 ? setsAtPath(oldManifest) : setsAtPath(manifest);
    const sets = componentSets.length > 0 ? componentSets : manifest.sets;
    const fieldPath = (componentSets.length > 0 ? path.slice(1) : path)
      .join('.')
      .replace(/^template\.spec\./, '');
    const old = valueAt(before, pathFromRoot);
    const changesByItem =
      Array.isArray(old) && Array.isArray(value)
        ? value.map((item, index) => changedLeaves(old[index], item, [], undefined))
        : [];
    // One entry for each changed field of the list's items: true if the field is `storageClassName`.
    const isStorageClassByChange = changesByItem.flat().map(([[key]]) => key === 'storageClassName');
    const changesClass =
      isStorageClassByChange.includes(true) || (path.at(-1) === 'storageClassName' && old === undefined);
    // Nothing restarts if only a StorageClass changes, or only a `storage` value that TiDB Operator ignores.
    const isQuiet =
      (changesClass && !isStorageClassByChange.includes(false)) ||
      isIgnoredStorage(componentSets, fieldPath, old, value);
    const kindIfPodsRun = isQuiet ? 'quiet' : kindOfChange(fieldPath, old, value);
    const [hadPodsBefore, hasPodsAfter] = [oldManifest, manifest].map((side) =>
      hasPods(componentSets.length > 0 ? setsAtPath(side) : side.sets),
    );
    // No rolling restart is needed if the set starts empty or ends empty.
    const affectsEmptySet =
      sets.length === 1 && !(hadPodsBefore && hasPodsAfter) && kindIfPodsRun !== 'quiet';
    const kindForEmptySet =
      hadPodsBefore || hasPodsAfter ? (kindIfPodsRun === 'replicas' ? kindIfPodsRun : 'set') : 'quiet';
    return {
      manifest,
      path,
      value,
      old,
      changesClass,
      hazard:
        affectsEmptySet || (componentSets.length > 0 && !hadPodsBefore)
          ? undefined
          : fieldHazard(isMonitor ? fieldPath.replace(/^\w+\.(?=service\b)/, '') : fieldPath, old, value),
      way: isMonitor ? undefined : operatorClass(fieldPath),
      what: isMonitor
        ? monitorVolumes.test(fieldPath)
          ? 'unknown'
          : 'quiet'
        : affectsEmptySet
          ? kindForEmptySet
          : kindIfPodsRun,
      sets,
      at: pathFromRoot.reduce<YamlNode | undefined>(
        (node, key) => find(asMap(node), key)?.value,
        manifest.root,
      ),
    };
  });
}

/** Returns the hazard of a changed field, or of any field in a map that is added or removed whole. */
function fieldHazard(path: string, old: Json | undefined, value: Json | undefined): Hazard | undefined {
  // A new Service has no clients yet, and a removed one has no address any more.
  if (path === 'service') return old === undefined ? undefined : 'address';
  const keys = [old, value].flatMap((side) =>
    typeof side === 'object' && !Array.isArray(side) ? Object.keys(side ?? {}) : [],
  );
  return keys.length === 0
    ? (hazardOf('operator', path, { before: old?.toString(), after: value?.toString() }) ??
        lostSecret(path, old, value))
    : keys
        .map((key) => fieldHazard(`${path}.${key}`, valueAt(old, [key]), valueAt(value, [key])))
        .find(Boolean);
}

/** Kubernetes has `Secret` in the name of each field that refers to one. Only a Secret that is no longer named can do harm. */
function lostSecret(path: string, old: Json | undefined, value: Json | undefined): Hazard | undefined {
  const namesIn = (json: Json | undefined, at: string): string[] =>
    typeof json === 'string' && /secret/i.test(at)
      ? [json]
      : Object.entries((typeof json === 'object' && json) || {}).flatMap(([key, inner]) =>
          namesIn(inner, `${at}.${key}`),
        );
  const kept = namesIn(value, path);
  const isLost = namesIn(old, path).some((name) => !kept.includes(name));
  return isLost && operatorClass(path)?.how === 'restart' ? 'secret' : undefined;
}

/** Returns true if the only change is a `storage` value that TiDB Operator v1 ignores, like TiDB's `requests.storage`. */
function isIgnoredStorage(
  [set]: readonly PodSet[],
  path: string,
  old: Json | undefined,
  value: Json,
): boolean {
  const [kind, key] = path.split('.');
  if (set === undefined || (kind !== 'requests' && kind !== 'limits')) return false;
  // `limits.storage` is in the environment of TiKV and TiFlash, whose Pods restart when it changes.
  const isUsedByOperator =
    kind === 'requests' ? claimsRequestedStorage(set.role) : ['tikv', 'tiflash'].includes(set.role);
  const keys =
    key === undefined
      ? changedLeaves(old ?? {}, value ?? {}, [], undefined).map(([[first]]) => first)
      : [key];
  return !isUsedByOperator && keys.every((changedKey) => changedKey === 'storage');
}

/** Classifies a changed field. A map that is added or removed whole takes the most severe kind among its fields. */
function kindOfChange(path: string, old: Json | undefined, value: Json): ManifestChange['what'] {
  const fieldKind = kindByClass[operatorClass(path)?.how ?? 'manual'];
  const kinds = /^(?:server|overlay(?:\.pod)?)$/.test(path)
    ? changedLeaves(old ?? {}, value ?? {}, [], undefined).map(([[key = ''], inner]) =>
        kindOfChange(`${path}.${key}`, valueAt(old, [key]), inner),
      )
    : [fieldKind];
  return kinds.find((kind) => kind === 'unknown') ?? kinds.find((kind) => kind !== 'quiet') ?? 'quiet';
}
