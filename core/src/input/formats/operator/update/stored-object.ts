/**
 * Compares two states of a TiDB Operator object. Fields added by the Kubernetes API server, TiDB Operator or deployment
 * tools are ignored, so that a live object equals its source file.
 */

import { asObject, type Json, type JsonObject, sameJson } from '../../../../base/text/json/value';
import type { MapNode } from '../../../../base/text/tree/node';
import { parseKubernetesQuantity } from '../../../../base/units/bytes';
import { type OpenApiSchema, schemaOf, schemaRow } from '../../../schemas/operator/schema';
import { effectiveJson, fieldSchema } from '../json';

/** Matches the labels and annotations that tools such as kubectl, Helm, Argo CD and Flux set. */
const toolOwnedKeys =
  /^(?:kubectl\.kubernetes\.io|meta\.helm\.sh|argocd\.argoproj\.io|\w+\.toolkit\.fluxcd\.io)\/|pingcap\.com\/restartedAt$/;

/**
 * The defaults that TiDB Operator fills in and that our schemas lack, by their path. Source: TiDB Operator v1.6,
 * pkg/apis/pingcap/v1alpha1/defaulting and tidbcluster.go. `timezone: UTC` is not among them, because writing it
 * changes the environment of the Pods, which restarts them.
 */
const operatorDefaults: readonly (readonly [RegExp, Json])[] = [
  [/^spec\.(?:enablePVReclaim|paused|tlsCluster\.enabled)$/, false],
  [/^spec\.pvReclaimPolicy$/, 'Retain'],
  [/^spec\.\w+\.maxFailoverCount$/, 3],
  [/^spec\.\w+\.spareVolReplaceReplicas$/, 1],
  // A component inherits these three from the cluster, so only the cluster's own field has a fixed default.
  [/^spec\.configUpdateStrategy$/, 'InPlace'],
  [/^spec\.statefulSetUpdateStrategy$/, 'RollingUpdate'],
  [/^spec\.podManagementPolicy$/, 'Parallel'],
  [/^spec\.\w+\.scalePolicy\.scale(?:In|Out)Parallelism$/, 1],
  [/^spec\.tidb\.separateSlowLog$/, true],
  [/^spec\.tikv\.separate(?:RocksDB|Raft)Log$/, false],
  [/^spec\.tikv\.evictLeaderTimeout$/, '1500m'],
  [/^spec\.tikv\.waitLeaderTransferBackTimeout$/, '400s'],
  [/^spec\.ticdc\.gracefulShutdownTimeout$/, '10m'],
];

/** Returns the value that TiDB Operator fills in at a path such as `spec.tikv.evictLeaderTimeout`, if it is known. */
export function operatorDefault(path: string): Json | undefined {
  return operatorDefaults.find(([pattern]) => pattern.test(path))?.[1];
}

/**
 * Returns an object without its status and server-set metadata. Also drops `bootstrapped` and `features`, which TiDB
 * Operator v2 sets itself.
 */
export function storedObject(root: MapNode): JsonObject {
  const { apiVersion = '', kind = '', metadata, spec } = asObject(effectiveJson(root, undefined)) ?? {};
  const filterKeys = (value: Json | undefined, isKept: (key: string) => boolean) =>
    Object.fromEntries(Object.entries(asObject(value) ?? {}).filter(([key]) => isKept(key)));
  const withoutToolKeys = (value: Json): Json => {
    const object = asObject(value);
    if (object === undefined) return value;
    return Object.fromEntries(
      Object.entries(filterKeys(object, (key) => !toolOwnedKeys.test(key))).map(([key, inner]) => [
        key,
        withoutToolKeys(inner),
      ]),
    );
  };
  return {
    apiVersion,
    kind,
    metadata: withoutToolKeys(
      filterKeys(metadata, (key) => /^(?:name|namespace|labels|annotations)$/.test(key)),
    ),
    spec: withoutToolKeys(filterKeys(spec, (key) => !/^(?:bootstrapped|features)$/.test(key))),
  };
}

/** A path in an object with its new value. Null removes the field, as in a JSON merge patch. */
export type Leaf = readonly [path: readonly string[], value: Json];

/**
 * Returns the paths at which two states of one object differ in meaning. A list counts as one value, as in a merge
 * patch.
 */
export function objectChanges(before: JsonObject, after: JsonObject): Leaf[] {
  const schema = schemaOf(`${after.apiVersion}`, `${after.kind}`);
  // Treat a missing map as empty. The patch then names single keys instead of the whole map, which keeps the keys that
  // other tools have set.
  const metadataChanges = ['labels', 'annotations'].flatMap((key) => {
    const [oldValues = {}, newValues = {}] = [before, after].map((one) => asObject(one.metadata)?.[key]);
    return changedLeaves(oldValues, newValues, ['metadata', key], undefined);
  });
  return [
    ...metadataChanges,
    ...changedLeaves(before.spec, after.spec, ['spec'], fieldSchema(schema, 'spec')),
  ];
}

/** Returns the differences between two values below a path, like `objectChanges`. */
export function changedLeaves(
  before: Json | undefined,
  after: Json | undefined,
  path: readonly string[],
  schema: OpenApiSchema | undefined,
): Leaf[] {
  const [beforeObject, afterObject] = [asObject(before), asObject(after)];
  if (beforeObject !== undefined && afterObject !== undefined)
    return Object.keys({ ...beforeObject, ...afterObject }).flatMap((key) =>
      changedLeaves(beforeObject[key], afterObject[key], [...path, key], fieldSchema(schema, key)),
    );
  return sameJson(normalize(before, path, schema), normalize(after, path, schema))
    ? []
    : [[path, after ?? null]];
}

/** Returns a value without defaults and empty fields, and with quantities as numbers, so that `1024Gi` equals `1Ti`. */
function normalize(
  value: Json | undefined,
  path: readonly string[],
  schema: OpenApiSchema | undefined,
): Json | undefined {
  const dottedPath = path.join('.');
  const defaultValue = schema?.default ?? operatorDefault(dottedPath);
  if (value === undefined || value === null || sameJson(value, defaultValue)) return undefined;
  if (Array.isArray(value)) {
    const itemSchema = schema?.items === undefined ? undefined : schemaRow(schema.items);
    return value.length === 0 ? undefined : value.map((item) => normalize(item, path, itemSchema) ?? {});
  }
  const object = asObject(value);
  if (object === undefined)
    return /\.(?:storage|storageSize|cpu|memory)$/.test(`.${dottedPath}`)
      ? (parseKubernetesQuantity(`${value}`) ?? value)
      : value;
  const fields = Object.entries(object).flatMap(([key, inner]) => {
    const normalizedField = normalize(inner, [...path, key], fieldSchema(schema, key));
    return normalizedField === undefined ? [] : [[key, normalizedField] as const];
  });
  return fields.length === 0 ? undefined : Object.fromEntries(fields);
}
