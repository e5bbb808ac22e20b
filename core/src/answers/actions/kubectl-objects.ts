/** The objects that the API server holds, and JSON merge patches of them (RFC 7386). */

import type { Json } from '../../base/text/json/value';
import { asObject, fieldOf, type JsonObject } from '../../base/text/json/value';

export interface ObjectName {
  /** As kubectl takes it: `tidbcluster`, `tikvgroup`. */
  readonly kind: string;
  /** Empty becomes a shell variable: `${CLUSTER}`, `${TIKV_GROUP}`. */
  readonly name: string;
  /** Where it may differ from the cluster's. */
  readonly namespace?: string;
  /** An earlier object of the cluster has this kind and name, in another namespace. */
  readonly isNamesake?: boolean;
}

/** By `objectKey`, as their manifests have them: without defaults and without what the server or the operator adds. */
export type Objects = ReadonlyMap<string, JsonObject>;

export function objectKey({ kind, name, namespace, isNamesake }: ObjectName): string {
  return `${kind} ${isNamesake ? `${namespace}/` : ''}${name}`;
}

/** A copy with one value set. A null stays, so this builds patches too. */
export function withValue(into: Json | undefined, [key, ...below]: readonly string[], value: Json): Json {
  const object = asObject(into);
  return key === undefined ? value : { ...object, [key]: withValue(fieldOf(object, key), below, value) };
}

/** Objects are merged, null takes a key out, and anything else replaces what was there. */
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

/** The patch that takes `patch` back on `target`. */
export function inversePatch(target: Json | undefined, patch: Json): Json {
  const [old, changes] = [asObject(target), asObject(patch)];
  if (old === undefined || changes === undefined) return target ?? null;
  return Object.fromEntries(
    Object.entries(changes).map(([key, value]) => [key, inversePatch(fieldOf(old, key), value)]),
  );
}
