import { remembered } from '#core/base';
import type { Cluster, Plan } from '#core/input';

/** All that an answer on a cluster depends on, without places: an edit that only moves them costs nothing. */
export function basisOf(cluster: Cluster, plan: Plan | undefined, request: object): string {
  return `${textOf(request)} ${rememberedText(cluster)} ${plan && rememberedText(plan)}`;
}

const rememberedText = remembered(textOf);

function textOf(value: object): string {
  return JSON.stringify(value, (_, part: unknown) => contentOf(part));
}

/** Settings are kept as nodes, so a node counts with what it holds. */
function contentOf(value: unknown): unknown {
  if (value instanceof Map || value instanceof Set) return [...value];
  if (typeof value !== 'object' || value === null || !('block' in value)) return value;
  if ('text' in value) return value.text;
  if ('pairs' in value) return value.pairs;
  if ('key' in value && 'value' in value) return [value.key, value.value];
  if ('items' in value) return value.items;
  return 'target' in value ? contentOf(value.target) : undefined;
}
