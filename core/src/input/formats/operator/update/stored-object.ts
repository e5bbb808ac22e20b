/**
 * Normalizes manifests by removing what the API server and TiDB Operator add, so that a live object equals its source
 * file.
 */

import { asObject, type Json, type JsonObject, sameJson } from '../../../../base/text/json/value';
import type { MapNode } from '../../../../base/text/tree/node';
import { parseKubernetesQuantity } from '../../../../base/units/bytes';
import { type Schema, schemaOf, schemaRow } from '../../../schemas/operator/schema';
import { effectiveJson, fieldSchema } from '../json';

/** Matches the labels and annotations that tools set. */
const ofTools =
  /^(?:kubectl\.kubernetes\.io|meta\.helm\.sh|argocd\.argoproj\.io|\w+\.toolkit\.fluxcd\.io)\/|pingcap\.com\/restartedAt$/;

/** Defaults that are in no schema here, by their path. Source: TiDB Operator v1.6, pkg/apis/pingcap/v1alpha1/defaulting. */
const operatorDefaults: readonly (readonly [RegExp, Json])[] = [
  [/^spec\.(?:enablePVReclaim|paused|tlsCluster\.enabled)$/, false],
  [/^spec\.pvReclaimPolicy$/, 'Retain'],
  [/^spec\.\w+\.maxFailoverCount$/, 3],
  [/^spec\.\w+\.spareVolReplaceReplicas$/, 1],
];

/**
 * Returns an object without its status and server-set metadata. Also drops `bootstrapped` and `features`, which TiDB
 * Operator v2 sets itself.
 */
export function storedObject(root: MapNode): JsonObject {
  const { apiVersion = '', kind = '', metadata, spec } = asObject(effectiveJson(root, undefined)) ?? {};
  const own = (value: Json | undefined, keys: RegExp, keep: boolean) =>
    Object.fromEntries(Object.entries(asObject(value) ?? {}).filter(([key]) => keys.test(key) === keep));
  const clean = (value: Json): Json => {
    const object = asObject(value);
    if (object === undefined) return value;
    return Object.fromEntries(
      Object.entries(own(object, ofTools, false)).map(([key, inner]) => [key, clean(inner)]),
    );
  };
  return {
    apiVersion,
    kind,
    metadata: clean(own(metadata, /^(?:name|namespace|labels|annotations)$/, true)),
    spec: clean(own(spec, /^(?:bootstrapped|features)$/, false)),
  };
}

/** A path in an object with its new value. Null removes the field, as in a merge patch. */
export type Leaf = readonly [path: readonly string[], value: Json];

/**
 * Returns the paths at which two states of one object differ in meaning. A list counts as one value, as in a merge
 * patch.
 */
export function objectChanges(before: JsonObject, after: JsonObject): Leaf[] {
  const schema = schemaOf(`${after.apiVersion}`, `${after.kind}`);
  // Compare labels and annotations key by key, because other tools add their own.
  const metadata = ['labels', 'annotations'].flatMap((key) => {
    const [old = {}, wanted = {}] = [before, after].map((one) => asObject(one.metadata)?.[key]);
    return leaves(old, wanted, ['metadata', key], undefined);
  });
  return [...metadata, ...leaves(before.spec, after.spec, ['spec'], fieldSchema(schema, 'spec'))];
}

/** Returns the differences between two values below a path, like `objectChanges`. */
export function leaves(
  before: Json | undefined,
  after: Json | undefined,
  path: readonly string[],
  schema: Schema | undefined,
): Leaf[] {
  const [one, other] = [asObject(before), asObject(after)];
  if (one !== undefined && other !== undefined)
    return Object.keys({ ...one, ...other }).flatMap((key) =>
      leaves(one[key], other[key], [...path, key], fieldSchema(schema, key)),
    );
  return sameJson(meaning(before, path, schema), meaning(after, path, schema)) ? [] : [[path, after ?? null]];
}

/** Returns a value without defaults and empty fields, and with quantities as numbers, so that `1024Gi` equals `1Ti`. */
function meaning(
  value: Json | undefined,
  path: readonly string[],
  schema: Schema | undefined,
): Json | undefined {
  const place = path.join('.');
  const usual = schema?.default ?? operatorDefaults.find(([pattern]) => pattern.test(place))?.[1];
  if (value === undefined || value === null || sameJson(value, usual)) return undefined;
  if (Array.isArray(value)) {
    const items = schema?.items === undefined ? undefined : schemaRow(schema.items);
    return value.length === 0 ? undefined : value.map((item) => meaning(item, path, items) ?? {});
  }
  const object = asObject(value);
  if (object === undefined)
    return /\.(?:storage|storageSize|cpu|memory)$/.test(`.${place}`)
      ? (parseKubernetesQuantity(`${value}`) ?? value)
      : value;
  const fields = Object.entries(object).flatMap(([key, inner]) => {
    const kept = meaning(inner, [...path, key], fieldSchema(schema, key));
    return kept === undefined ? [] : [[key, kept] as const];
  });
  return fields.length === 0 ? undefined : Object.fromEntries(fields);
}
