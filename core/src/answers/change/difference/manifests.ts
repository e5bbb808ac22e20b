/** Finds the values that differ between Kubernetes objects, and classifies the effect of each change. */

import type { Json } from '../../../base/text/json/value';
import { valueAt } from '../../../base/text/json/value';
import type { MapNode, Place, YamlNode } from '../../../base/text/tree/node';
import { asMap, find, mapAt, textAt } from '../../../base/text/tree/walk';
import type { Cluster } from '../../../input/cluster/cluster';
import type { PodSet } from '../../../input/cluster/pod-set';
import { claimsRequestedStorage } from '../../../input/formats/operator/resources';
import { leaves, objectChanges, storedObject } from '../../../input/formats/operator/update/stored-object';
import { type OperatorClass, operatorClass } from '../../../input/schemas/changes/operator-fields';
import { type ObjectName, type Objects, objectKey } from '../../actions/kubectl-objects';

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
   * The kind of change.
   * `set`: written before the first Pod of a component or group is created, or after the last Pod is deleted.
   * `pods`: any other change that restarts the Pods. `quiet`: nothing restarts.
   * `unknown`: no safe procedure is known, so no step writes the change.
   */
  readonly what: 'set' | 'replicas' | 'version' | 'volumes' | 'config' | 'pods' | 'quiet' | 'unknown';
  /** The class of the field, which says how it can change. Undefined for a whole object and for a monitor. */
  readonly way?: OperatorClass | undefined;
  /** True if a volume in a list changes its StorageClass, or a volume names its class for the first time. */
  readonly changesClass?: boolean;
  /** The sets of Pods that the change affects. */
  readonly sets: readonly PodSet[];
  readonly at: Place | undefined;
}

const meanings: Readonly<Record<OperatorClass['how'], ManifestChange['what']>> = {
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

export function manifestsOf({ root, parts = [], kubernetes }: Cluster): Manifest[] {
  if (kubernetes === undefined) return [];
  const { podSets, monitors = [] } = kubernetes;
  const roots = new Set([root, ...parts.map((part) => part.root)].flatMap((node) => asMap(node) ?? []));
  const all = [...roots, ...monitors].map((map): Manifest => {
    const metadata = mapAt(map, 'metadata');
    const namespace = textAt(metadata, 'namespace');
    return {
      kind: (textAt(map, 'kind') ?? '').toLowerCase(),
      name: textAt(metadata, 'name') ?? '',
      ...(namespace ? { namespace } : {}),
      root: map,
      sets: podSets.filter(({ spec }) => spec === mapAt(map, 'spec')),
    };
  });
  return all.map((one) =>
    counterpart(one, all)?.namespace === one.namespace ? one : { ...one, isNamesake: true },
  );
}

/** Returns the Kubernetes objects of a cluster as JSON. */
export function objectsIn(cluster: Cluster): Objects {
  return new Map(manifestsOf(cluster).map((one) => [objectKey(one), storedObject(one.root)]));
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
  const whole = (manifest: Manifest, value: Json): ManifestChange => ({
    ...{ manifest, path: [], value, sets: manifest.sets },
    // Running groups already have a Cluster object, and its contents are unknown.
    what: manifest.kind === 'cluster' ? 'unknown' : hasPods(manifest.sets) ? 'set' : 'quiet',
    at: value === null ? undefined : manifest.root,
  });
  return [
    ...wanted.flatMap((manifest) => {
      const was = counterpart(manifest, old);
      return was === undefined ? [whole(manifest, storedObject(manifest.root))] : changesOf(was, manifest);
    }),
    // A missing Cluster object is not a deletion: it may be in a file that was not given.
    ...old
      .filter((one) => one.kind !== 'cluster' && counterpart(one, wanted) === undefined)
      .map((one) => whole(one, null)),
  ];
}

function hasPods(sets: readonly PodSet[]): boolean {
  return sets.some(({ instances }) => instances.length > 0);
}

function changesOf(was: Manifest, manifest: Manifest): ManifestChange[] {
  const before = storedObject(was.root);
  const isMonitor = !/(?:cluster|group)$/.test(manifest.kind);
  return objectChanges(before, storedObject(manifest.root)).map(([full, value]) => {
    const path = full[0] === 'spec' ? full.slice(1) : full;
    const named = ({ sets }: Manifest) => sets.filter(({ name }) => name === `spec.${path[0]}`);
    const own = value === null && path.length === 1 ? named(was) : named(manifest);
    const sets = own.length > 0 ? own : manifest.sets;
    const below = (own.length > 0 ? path.slice(1) : path).join('.').replace(/^template\.spec\./, '');
    const old = valueAt(before, full);
    const pairs =
      Array.isArray(old) && Array.isArray(value)
        ? value.map((item, index) => leaves(old[index], item, [], undefined))
        : [];
    const isClass = pairs.flat().map(([[key]]) => key === 'storageClassName');
    const changesClass = isClass.includes(true) || (path.at(-1) === 'storageClassName' && old === undefined);
    const isQuiet = (changesClass && !isClass.includes(false)) || isDroppedStorage(own, below, old, value);
    const usual = isQuiet ? 'quiet' : meaningOf(below, old, value);
    const [had, has] = [was, manifest].map((one) => hasPods(own.length > 0 ? named(one) : one.sets));
    const isIdle = sets.length === 1 && !(had && has) && usual !== 'quiet';
    const idle = had || has ? (usual === 'replicas' ? usual : 'set') : 'quiet';
    return {
      manifest,
      path,
      value,
      old,
      changesClass,
      way: isMonitor ? undefined : operatorClass(below),
      what: isMonitor ? (monitorVolumes.test(below) ? 'unknown' : 'quiet') : isIdle ? idle : usual,
      sets,
      at: full.reduce<YamlNode | undefined>((node, key) => find(asMap(node), key)?.value, manifest.root),
    };
  });
}

/** Returns true if the only change is a `storage` value that TiDB Operator v1 ignores, like TiDB's `requests.storage`. */
function isDroppedStorage(
  [set]: readonly PodSet[],
  path: string,
  old: Json | undefined,
  value: Json,
): boolean {
  const [kind, key] = path.split('.');
  if (set === undefined || (kind !== 'requests' && kind !== 'limits')) return false;
  // `limits.storage` is in the environment of TiKV and TiFlash, whose Pods restart when it changes.
  const isRead =
    kind === 'requests' ? claimsRequestedStorage(set.role) : ['tikv', 'tiflash'].includes(set.role);
  const keys =
    key === undefined ? leaves(old ?? {}, value ?? {}, [], undefined).map(([[first]]) => first) : [key];
  return !isRead && keys.every((one) => one === 'storage');
}

/** Classifies a changed field. A map that is added or removed whole takes the most severe kind among its fields. */
function meaningOf(path: string, old: Json | undefined, value: Json): ManifestChange['what'] {
  const own = meanings[operatorClass(path)?.how ?? 'manual'];
  const inside = /^(?:server|overlay(?:\.pod)?)$/.test(path)
    ? leaves(old ?? {}, value ?? {}, [], undefined).map(([[key = ''], inner]) =>
        meaningOf(`${path}.${key}`, valueAt(old, [key]), inner),
      )
    : [own];
  return inside.find((one) => one === 'unknown') ?? inside.find((one) => one !== 'quiet') ?? 'quiet';
}
