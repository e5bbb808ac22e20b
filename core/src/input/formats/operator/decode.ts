/** Decodes scalars the way Kubernetes does: by converting YAML 1.1 to JSON. */

import type { MapNode, YamlNode } from '../../../base/text/tree/node';
import { readInteger, resolveScalar } from '../../../base/text/tree/scalar';
import { asScalar, find, resolve } from '../../../base/text/tree/walk';

export type JsonType = 'null' | 'boolean' | 'integer' | 'number' | 'string' | 'object' | 'array';

/** Returns the JSON type that the API server sees. A missing value is null, and so is an alias without its anchor. */
export function jsonType(node: YamlNode | undefined): JsonType {
  const resolvedNode = resolve(node);
  if (resolvedNode === undefined) return 'null';
  if (resolvedNode.kind === 'map') return 'object';
  if (resolvedNode.kind === 'sequence') return 'array';
  const { type } = resolveScalar(resolvedNode, 'kubernetes');
  if (type === 'float') return 'number';
  return type === 'timestamp' ? 'string' : type;
}

/** Returns an integer as the API server reads it. Returns undefined for a quoted number. */
function integerOf(node: YamlNode | undefined): number | undefined {
  const scalar = asScalar(node);
  const result = scalar && readInteger(scalar, 'kubernetes');
  return result?.ok ? result.value : undefined;
}

/** Returns the value of a key as an integer, or undefined if the API server would not read it as one. */
export function integerAt(map: MapNode | undefined, key: string): number | undefined {
  return integerOf(find(map, key)?.value);
}

/** Returns a number of replicas, or undefined if the value is negative or not an integer. */
export function decodeReplicas(node: YamlNode | undefined): number | undefined {
  const count = integerOf(node);
  return count !== undefined && count >= 0 ? count : undefined;
}
