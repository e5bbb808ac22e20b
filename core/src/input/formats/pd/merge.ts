/** Merges two dumps of the same kind. */

import { configsDiffer, mergeConfigs } from './config';
import type { DumpContents } from './dump';
import { mergeStoreLists } from './store-lists';

export interface MergedDumps {
  readonly contents: DumpContents;
  /** True if the dumps disagree on a setting or a state. */
  readonly differ: boolean;
}

/**
 * Merges two dumps. For a setting, the value in `preferred` wins. For a member, the worse state wins.
 * Returns undefined for kinds that cannot be merged.
 */
export function mergeContents(preferred: DumpContents, other: DumpContents): MergedDumps | undefined {
  if (preferred.kind === 'config' && other.kind === 'config') {
    const config = mergeConfigs(preferred.config, other.config);
    return { contents: { ...preferred, config }, differ: configsDiffer(preferred.config, other.config) };
  }
  if (preferred.kind === 'stores' && other.kind === 'stores') {
    const states = new Map(preferred.stores.map(({ id, state }) => [id, state]));
    const differ = other.stores.some(({ id, state }) => (states.get(id) ?? state) !== state);
    return { contents: { kind: 'stores', ...mergeStoreLists(preferred, other) }, differ };
  }
  if (preferred.kind === 'health' && other.kind === 'health') {
    const { items, differ } = unionKeepingWorse(
      preferred.members,
      other.members,
      ({ name }) => name,
      (a, b) => a.isHealthy === false && b.isHealthy !== false,
    );
    return { contents: { ...preferred, members: items }, differ };
  }
  return undefined;
}

/**
 * Returns the items of both lists, and keeps the worse of two items with the same key. `differ` is true if one item
 * of such a pair is worse than the other.
 */
function unionKeepingWorse<T>(
  preferred: readonly T[],
  other: readonly T[],
  keyOf: (item: T) => string | number,
  isWorseThan: (a: T, b: T) => boolean,
): { readonly items: T[]; readonly differ: boolean } {
  const byKey = new Map(preferred.map((item) => [keyOf(item), item]));
  let differ = false;
  for (const item of other) {
    const existing = byKey.get(keyOf(item));
    if (existing === undefined || isWorseThan(item, existing)) byKey.set(keyOf(item), item);
    differ ||= existing !== undefined && (isWorseThan(item, existing) || isWorseThan(existing, item));
  }
  return { items: [...byKey.values()], differ };
}
