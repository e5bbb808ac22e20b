/** Decides which of two label keys is coarser, from their names or from their values on the stores. */
import type { Instance } from '../../input/cluster/cluster';
import { rankOf } from '../../input/cluster/level-names';
import { byMachine, labelOf } from '../locations';

/** Returns true if the well-known names rank `coarse` above `fine`, as with `zone` and `host`. */
export function coarserByName(coarse: string, fine: string): boolean {
  const [a, b] = [rankOf(coarse), rankOf(fine)];
  return a !== undefined && b !== undefined && a < b;
}

/** The relation between the values of two labels, on the stores that have both. */
interface Nesting {
  /** True if each value of `fine` occurs with only one value of `coarse`, and `coarse` has several values. */
  readonly inside: boolean;
  /** For each value of `coarse`, the number of values of `fine` that occur with it. */
  readonly held: readonly number[];
}

function nestingOf(coarse: string, fine: string, stores: readonly Instance[]): Nesting {
  const coarseOf = new Map<string, string>();
  const finesOf = new Map<string, Set<string>>();
  for (const store of stores) {
    const outer = labelOf(store, coarse)?.value.toLowerCase();
    const inner = labelOf(store, fine)?.value.toLowerCase();
    if (outer === undefined || inner === undefined) continue;
    if ((coarseOf.get(inner) ?? outer) !== outer) return { inside: false, held: [] };
    coarseOf.set(inner, outer);
    finesOf.set(outer, (finesOf.get(outer) ?? new Set()).add(inner));
  }
  return { inside: finesOf.size > 1, held: [...finesOf.values()].map(({ size }) => size) };
}

/**
 * Returns true if the values show `fine` inside `coarse`: there are at least two values of `coarse`, and each has two
 * or more values of `fine`. A one-to-one mapping proves nothing.
 */
function coarserByStores(coarse: string, fine: string, stores: readonly Instance[]): boolean {
  const { inside, held } = nestingOf(coarse, fine, stores);
  return inside && held.every((count) => count > 1);
}

/**
 * Returns true if `fine` names parts of a machine: stores that share a machine differ in `fine` and agree in
 * `coarse`. At least two machines must show this, because the labels of one may be a typo.
 */
export function coarserByMachines(coarse: string, fine: string, stores: readonly Instance[]): boolean {
  const shared = byMachine(stores).filter((group) => group.length > 1);
  return (
    shared.length > 1 &&
    shared.every((group) => valuesOf(group, coarse).size === 1 && valuesOf(group, fine).size > 1)
  );
}

function valuesOf(stores: readonly Instance[], key: string): ReadonlySet<string | undefined> {
  return new Set(stores.map((store) => labelOf(store, key)?.value.toLowerCase()));
}

/**
 * Returns true if `coarse` should be listed before `fine`. Shared machines decide first, and then names and values.
 * If names and values disagree, it returns false for both orders: racks may have the same names in several zones.
 */
export function belongsBefore(coarse: string, fine: string, stores: readonly Instance[]): boolean {
  if (coarserByMachines(coarse, fine, stores)) return true;
  if (coarserByMachines(fine, coarse, stores)) return false;
  if (coarserByName(coarse, fine)) {
    return !isWithin(coarse, fine, stores) && !isCrossedByMore(coarse, fine, stores);
  }
  return !coarserByName(fine, coarse) && coarserByStores(coarse, fine, stores);
}

/** The usual number of copies of a Region. */
const copies = 3;

/**
 * Returns true if `coarse` has two values and both occur in each of three or more values of `fine`, like two power
 * feeds in every rack. Whatever the names suggest, copies are then further apart with `fine` first.
 */
function isCrossedByMore(coarse: string, fine: string, stores: readonly Instance[]): boolean {
  const held = new Map<string, Set<string>>();
  for (const store of stores) {
    const [outer, inner] = [coarse, fine].map((key) => labelOf(store, key)?.value.toLowerCase());
    if (outer === undefined || inner === undefined) return false;
    held.set(inner, (held.get(inner) ?? new Set()).add(outer));
  }
  const count = valuesOf(stores, coarse).size;
  return (
    count > 1 &&
    count < copies &&
    held.size >= copies &&
    [...held.values()].every(({ size }) => size === count)
  );
}

/** Returns true if each value of `fine` has one value of `coarse`, and some value of `coarse` has several of `fine`. */
function isWithin(fine: string, coarse: string, stores: readonly Instance[]): boolean {
  const { inside, held } = nestingOf(coarse, fine, stores);
  return inside && held.some((count) => count > 1);
}

/** Sorts the keys from coarse to fine. Keys without a known order keep their positions. */
export function coarseToFine(keys: readonly string[], stores: readonly Instance[]): string[] {
  const ordered: string[] = [];
  for (const key of keys) {
    const before = ordered.findIndex((placed) => belongsBefore(key, placed, stores));
    ordered.splice(before < 0 ? ordered.length : before, 0, key);
  }
  return ordered;
}

/** Returns true if no key is listed before a coarser one. */
export function isOrdered(keys: readonly string[], stores: readonly Instance[]): boolean {
  return keys.every((fine, i) => keys.slice(i + 1).every((coarse) => !belongsBefore(coarse, fine, stores)));
}
