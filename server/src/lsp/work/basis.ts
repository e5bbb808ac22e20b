import { remembered } from '#core/base';
import type { Cluster, Plan } from '#core/input';

/** Returns the cache key of an answer about a cluster. Places are omitted, so an edit that only moves text keeps the key. */
export function basisOf(cluster: Cluster, plan: Plan | undefined, request: object): string {
  return `${textOf(request)} ${rememberedText(cluster)} ${plan && rememberedText(plan)}`;
}

const rememberedText = remembered(textOf);

function textOf(value: object): string {
  return JSON.stringify(value, (_, part: unknown) => contentOf(part));
}

/** Returns the content of a syntax node without its place, because settings are stored as nodes. */
function contentOf(value: unknown): unknown {
  if (value instanceof Map || value instanceof Set) return [...value];
  if (typeof value !== 'object' || value === null || !('block' in value)) return value;
  if ('text' in value) return value.text;
  if ('pairs' in value) return value.pairs;
  if ('key' in value && 'value' in value) return [value.key, value.value];
  if ('items' in value) return value.items;
  return 'target' in value ? contentOf(value.target) : undefined;
}
