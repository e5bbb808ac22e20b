import { remembered } from '#core/base';
import type { Cluster, Plan } from '#core/input';

/** The number of answers that a cache of the side bar keeps. With fewer than it has clusters, each showing starts anew. */
export const keptClusters = 64;

/** Returns the cache key of an answer about a cluster. Places are omitted, so an edit that only moves text keeps the key. */
export function answerCacheKey(cluster: Cluster, plan: Plan | undefined, request: object): string {
  return `${jsonWithoutPlaces(request)} ${cachedJsonOf(cluster)} ${plan && cachedJsonOf(plan)}`;
}

const cachedJsonOf = remembered(jsonWithoutPlaces);

function jsonWithoutPlaces(value: object): string {
  return JSON.stringify(value, (_, part: unknown) => contentOf(part));
}

/**
 * Removes the places from a value. A YAML node, such as a cluster's settings, becomes its content, and a bare place
 * becomes undefined. Both are recognised by their `block` field.
 */
function contentOf(value: unknown): unknown {
  if (value instanceof Map || value instanceof Set) return [...value];
  if (typeof value !== 'object' || value === null || !('block' in value)) return value;
  // The cases are a scalar, a map, a key-value pair, a list and an alias.
  if ('text' in value) return value.text;
  if ('pairs' in value) return value.pairs;
  if ('key' in value && 'value' in value) return [value.key, value.value];
  if ('items' in value) return value.items;
  return 'target' in value ? contentOf(value.target) : undefined;
}
