/** Values of Kubernetes objects that differ, each with what a change of it means. */

import type { Json } from '../../../base/facts/operator/schema';
import type { MapNode, Place, YamlNode } from '../../../base/text/node';
import { asMap, find } from '../../../base/text/walk';
import { parseKubernetesQuantity } from '../../../base/units/bytes';
import type { Cluster } from '../../../input/cluster/cluster';
import type { PodSet } from '../../../input/cluster/pod-set';
import { textAt } from '../../../input/formats/operator/detect';
import { asObject, effectiveJson, sameJson } from '../../../input/formats/operator/json';
import { type Objects, objectKey } from '../../actions/kubectl-objects';

export interface Manifest {
  /** As kubectl takes it: `tidbcluster`, `tikvgroup`. */
  readonly kind: string;
  readonly name: string;
  readonly root: MapNode;
  readonly sets: readonly PodSet[];
}

export interface ManifestChange {
  /** The wanted one; today's where it goes. */
  readonly manifest: Manifest;
  /** Below `spec`; empty where the whole object comes or goes. */
  readonly path: readonly string[];
  /** Null where it is taken out, as in a merge patch. */
  readonly value: Json;
  /** `set`: a component or a group comes or goes. `pods`: something else that restarts them. `quiet`: nothing restarts. */
  readonly what: 'set' | 'replicas' | 'version' | 'volumes' | 'config' | 'pods' | 'quiet';
  /** A volume in a list gets another StorageClass, or one names its class for the first time. */
  readonly changesClass?: boolean;
  /** The Pods that it is about. */
  readonly sets: readonly PodSet[];
  readonly at: Place | undefined;
}

/** By the path below a component; the first that fits. */
const meanings: readonly (readonly [RegExp, ManifestChange['what']])[] = [
  [/^replicas$/, 'replicas'],
  [/^(?:version|image|baseImage)$/, 'version'],
  [/^(?:(?:requests|limits)\.storage|storageClaims|storageVolumes|volumes)$/, 'volumes'],
  [/^(?:config|proxyConfig)\b/, 'config'],
  [
    /^(?:maxFailoverCount|recoverFailover|failover|evictLeaderTimeout|scalePolicy|schedulePolicies|service|pvReclaimPolicy|enablePVReclaim|paused|discovery|storageClassName)\b/,
    'quiet',
  ],
];

export function manifestsOf({ root, parts = [], kubernetes }: Cluster): Manifest[] {
  const roots = new Set(
    kubernetes === undefined
      ? []
      : [root, ...parts.map((part) => part.root)].flatMap((node) => asMap(node) ?? []),
  );
  return [...roots].map((map) => ({
    kind: (textAt(map, 'kind') ?? '').toLowerCase(),
    name: textAt(asMap(find(map, 'metadata')?.value), 'name') ?? '',
    root: map,
    sets: kubernetes?.podSets.filter(({ spec }) => spec === asMap(find(map, 'spec')?.value)) ?? [],
  }));
}

/** The objects of a cluster as JSON. */
export function objectsIn(cluster: Cluster): Objects {
  return new Map(
    manifestsOf(cluster).map((one) => [objectKey(one), asObject(effectiveJson(one.root, undefined)) ?? {}]),
  );
}

/** The same object among others. */
export function counterpart({ kind, name }: Manifest, others: readonly Manifest[]): Manifest | undefined {
  return others.find((other) => other.kind === kind && other.name === name);
}

export function manifestChanges(before: Cluster, after: Cluster): ManifestChange[] {
  const [old, wanted] = [manifestsOf(before), manifestsOf(after)];
  const whole = (manifest: Manifest, value: Json): ManifestChange => ({
    ...{ manifest, path: [], value, sets: manifest.sets },
    ...{ what: manifest.sets.length > 0 ? 'set' : 'quiet', at: value === null ? undefined : manifest.root },
  });
  return [
    ...wanted.flatMap((manifest) => {
      const was = counterpart(manifest, old);
      return was === undefined
        ? [whole(manifest, effectiveJson(manifest.root, undefined) ?? null)]
        : changesOf(was, manifest);
    }),
    // An object without Pods, such as the Cluster, may just stand in a file that was not given.
    ...old
      .filter((one) => one.sets.length > 0 && counterpart(one, wanted) === undefined)
      .map((one) => whole(one, null)),
  ];
}

function changesOf(was: Manifest, manifest: Manifest): ManifestChange[] {
  const specOf = ({ root }: Manifest) => find(root, 'spec')?.value;
  const [before, after] = [was, manifest].map((one) => effectiveJson(specOf(one), undefined));
  return leaves(before, after, []).map(([path, value]) => {
    const named = ({ sets }: Manifest) => sets.filter(({ name }) => name === `spec.${path[0]}`);
    const own = value === null && path.length === 1 ? named(was) : named(manifest);
    const below = (own.length > 0 ? path.slice(1) : path).join('.').replace(/^template\.spec\./, '');
    const what =
      below === '' && own.length > 0
        ? 'set'
        : (meanings.find(([pattern]) => pattern.test(below))?.[1] ?? 'pods');
    const at = path.reduce<YamlNode | undefined>(
      (node, key) => find(asMap(node), key)?.value,
      specOf(manifest),
    );
    const old = path.reduce((inner, key) => asObject(inner)?.[key], before);
    const pairs =
      Array.isArray(old) && Array.isArray(value)
        ? value.map((item, index) => leaves(old[index] ?? null, item, []))
        : [];
    const isClass = pairs.flat().map(([[key]]) => key === 'storageClassName');
    const changesClass = isClass.includes(true) || (path.at(-1) === 'storageClassName' && old === undefined);
    return {
      manifest,
      path,
      value,
      changesClass,
      what: changesClass && !isClass.includes(false) ? 'quiet' : what,
      sets: own.length > 0 ? own : manifest.sets,
      at,
    };
  });
}

/** Lists count as one value, as in a merge patch. */
function leaves(
  before: Json | undefined,
  after: Json | undefined,
  path: readonly string[],
): [readonly string[], Json][] {
  const [one, other] = [asObject(before), asObject(after)];
  if (one !== undefined && other !== undefined) {
    return Object.keys({ ...one, ...other }).flatMap((key) => leaves(one[key], other[key], [...path, key]));
  }
  const key = path.at(-1) ?? '';
  return sameJson(normal(before ?? {}, key), normal(after ?? {}, key)) ? [] : [[path, after ?? null]];
}

/** With quantities as numbers: `1024Gi` is `1Ti`. */
function normal(value: Json, key: string): Json {
  if (Array.isArray(value)) return value.map((item) => normal(item, key));
  const object = asObject(value);
  if (object !== undefined)
    return Object.fromEntries(Object.entries(object).map(([name, inner]) => [name, normal(inner, name)]));
  return /^(?:storage|storageSize|cpu|memory)$/.test(key)
    ? (parseKubernetesQuantity(String(value)) ?? value)
    : value;
}
