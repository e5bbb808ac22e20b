/** Merges two dumps of the same kind. */

import { isWorse } from '../../cluster/shown';
import { configsDiffer, mergeConfigs } from './config';
import type { DumpContents } from './dump';

export interface Merged {
  readonly contents: DumpContents;
  /** True if the dumps disagree on a setting or a state. */
  readonly differ: boolean;
}

/** Merges two dumps. For a setting `one` wins, and for a node the worse state. Undefined for kinds that cannot be merged. */
export function mergeContents(one: DumpContents, other: DumpContents): Merged | undefined {
  if (one.kind === 'config' && other.kind === 'config') {
    const config = mergeConfigs(one.config, other.config);
    return { contents: { ...one, config }, differ: configsDiffer(one.config, other.config) };
  }
  if (one.kind === 'stores' && other.kind === 'stores') {
    const { items, differ } = united(
      one.stores,
      other.stores,
      ({ id }) => id,
      (a, b) => isWorse(a.state, b.state),
    );
    return { contents: { ...one, stores: items }, differ };
  }
  if (one.kind === 'health' && other.kind === 'health') {
    const { items, differ } = united(
      one.members,
      other.members,
      ({ name }) => name,
      (a, b) => a.isHealthy === false && b.isHealthy !== false,
    );
    return { contents: { ...one, members: items }, differ };
  }
  return undefined;
}

function united<T>(
  one: readonly T[],
  other: readonly T[],
  keyOf: (item: T) => string | number,
  isWorseThan: (a: T, b: T) => boolean,
): { readonly items: T[]; readonly differ: boolean } {
  const byKey = new Map(one.map((item) => [keyOf(item), item]));
  let differ = false;
  for (const item of other) {
    const known = byKey.get(keyOf(item));
    if (known === undefined || isWorseThan(item, known)) byKey.set(keyOf(item), item);
    differ ||= known !== undefined && (isWorseThan(item, known) || isWorseThan(known, item));
  }
  return { items: [...byKey.values()], differ };
}
