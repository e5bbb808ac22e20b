/** Models the objects that the Kubernetes API server holds, and JSON merge patches of them (RFC 7386). */

import { asObject, fieldOf, type Json, type JsonObject } from '../../base/text/json/value';
import type { GitOpsOwner } from './gitops-owner';

export interface ObjectName {
  /** The kind as kubectl accepts it, such as `tidbcluster` or `tikvgroup`. */
  readonly kind: string;
  /** The object's name. An empty name becomes a shell variable such as `${CLUSTER}` or `${TIKV_GROUP}`. */
  readonly name: string;
  /** The object's namespace, if it may differ from the cluster's. */
  readonly namespace?: string;
  /**
   * True if the cluster has an earlier object with the same kind and name in another namespace. `objectKey` then
   * includes the namespace.
   */
  readonly isNamesake?: boolean;
  /** The label `app.kubernetes.io/instance` of a TidbCluster's Pods and claims, if it is not the object's name. */
  readonly instanceLabel?: string;
  /** Set if Flux or Argo CD manages the object. */
  readonly owner?: GitOpsOwner;
}

/**
 * The objects by `objectKey`, exactly as written in their manifests. No defaults are filled in, and the fields that the
 * API server or TiDB Operator would add are missing.
 */
export type KubernetesObjects = ReadonlyMap<string, JsonObject>;

export function objectKey({ kind, name, namespace, isNamesake }: ObjectName): string {
  return `${kind} ${isNamesake ? `${namespace}/` : ''}${name}`;
}

/**
 * Returns a copy of `target` with `value` set at the path in the second argument. A null value is stored and does not
 * delete the key, so the result can serve as a patch.
 */
export function withValueAt(
  target: Json | undefined,
  [key, ...restOfPath]: readonly string[],
  value: Json,
): Json {
  const object = asObject(target);
  return key === undefined
    ? value
    : { ...object, [key]: withValueAt(fieldOf(object, key), restOfPath, value) };
}

/** Applies a merge patch: objects are merged, null deletes a key, and any other value replaces the old value. */
export function mergePatch(target: Json | undefined, patch: Json): Json {
  const changes = asObject(patch);
  if (changes === undefined) return patch;
  const result = new Map(Object.entries(asObject(target) ?? {}));
  for (const [key, value] of Object.entries(changes)) {
    if (value === null) result.delete(key);
    else result.set(key, mergePatch(result.get(key), value));
  }
  return Object.fromEntries(result);
}

/** Returns the patch that restores `target` after `patch` was applied to it. */
export function inversePatch(target: Json | undefined, patch: Json): Json {
  const [old, changes] = [asObject(target), asObject(patch)];
  if (old === undefined || changes === undefined) return target ?? null;
  return Object.fromEntries(
    Object.entries(changes).map(([key, value]) => [key, inversePatch(fieldOf(old, key), value)]),
  );
}
