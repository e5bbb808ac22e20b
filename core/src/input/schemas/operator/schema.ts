/**
 * Reads the schemas against which the Kubernetes API server validates TiDB Operator's objects. The generated table
 * `rows` holds each schema as JSON, and schemas refer to each other by row index. The generated table `kinds` has the
 * row index of each kind.
 */
import { cached } from '../../../base/collections/maps';
import type { Json } from '../../../base/text/json/value';
import type { CelRuleName } from './cel-rules';
import { kinds, rows } from './generated/schemas';

/** An OpenAPI schema of a value. Without `fields`, `values` and `items`, nested content is not validated. */
export interface OpenApiSchema {
  readonly type?: 'string' | 'boolean' | 'integer' | 'number' | 'object' | 'array' | 'int-or-string';
  /** The row index of the schema of each named field of an object. */
  readonly fields?: Readonly<Record<string, number>>;
  /** The row index of the schema of all values of a map with free keys. */
  readonly values?: number;
  /** The row index of the schema of a list's items. */
  readonly items?: number;
  readonly required?: readonly string[];
  readonly enum?: readonly Json[];
  readonly default?: Json;
  readonly format?: string;
  readonly minimum?: number;
  readonly maximum?: number;
  readonly minLength?: number;
  readonly maxLength?: number;
  readonly minItems?: number;
  readonly maxItems?: number;
  readonly minProperties?: number;
  readonly maxProperties?: number;
  readonly pattern?: string;
  readonly nullable?: boolean;
  /** The fields that identify a list's items. No two items may have the same values in them. */
  readonly listMapKeys?: readonly string[];
  /** True if a list's items must be distinct. */
  readonly set?: boolean;
  /** True if fields that the schema does not name are kept. */
  readonly anyFields?: boolean;
  /** The names of the validation rules in the Common Expression Language (CEL) that apply to the value. */
  readonly rules?: readonly CelRuleName[];
}

const schemaCache = new Map<number, OpenApiSchema>();

export function schemaRow(row: number): OpenApiSchema {
  // The cast is safe, because our own generator writes the table.
  return cached(schemaCache, row, () => JSON.parse(rows[row] ?? '{}') as OpenApiSchema);
}

/** Returns the schema of a kind, or undefined for kinds that do not describe a cluster. */
export function schemaOf(apiVersion: string, kind: string): OpenApiSchema | undefined {
  const row = kinds[`${apiVersion} ${kind}`];
  return row === undefined ? undefined : schemaRow(row);
}

/** Returns whether an API group of TiDB Operator has the kind. */
export function isKindOf(group: string, kind: string): boolean {
  return kinds[`${group}/v1alpha1 ${kind}`] !== undefined;
}
