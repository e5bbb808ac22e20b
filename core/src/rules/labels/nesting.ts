/**
 * Decides which of two label keys is coarser, from their names or from their values on the stores. The parameters
 * `coarse` and `fine` are the two keys in the order that is being tested.
 */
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
  readonly isNested: boolean;
  /** For each value of `coarse`, the number of values of `fine` that occur with it. */
  readonly fineCounts: readonly number[];
}

function nestingOf(coarse: string, fine: string, stores: readonly Instance[]): Nesting {
  const coarseByFine = new Map<string, string>();
  const finesByCoarse = new Map<string, Set<string>>();
  for (const store of stores) {
    const coarseValue = labelOf(store, coarse)?.value.toLowerCase();
    const fineValue = labelOf(store, fine)?.value.toLowerCase();
    if (coarseValue === undefined || fineValue === undefined) continue;
    if ((coarseByFine.get(fineValue) ?? coarseValue) !== coarseValue)
      return { isNested: false, fineCounts: [] };
    coarseByFine.set(fineValue, coarseValue);
    finesByCoarse.set(coarseValue, (finesByCoarse.get(coarseValue) ?? new Set()).add(fineValue));
  }
  return {
    isNested: finesByCoarse.size > 1,
    fineCounts: [...finesByCoarse.values()].map(({ size }) => size),
  };
}

/**
 * Returns true if the values show `fine` inside `coarse`: there are at least two values of `coarse`, and each has two
 * or more values of `fine`. A one-to-one mapping proves nothing.
 */
function coarserByValues(coarse: string, fine: string, stores: readonly Instance[]): boolean {
  const { isNested, fineCounts } = nestingOf(coarse, fine, stores);
  return isNested && fineCounts.every((count) => count > 1);
}

/**
 * Returns true if `fine` names parts of a machine: stores that share a machine differ in `fine` and agree in `coarse`.
 * At least two machines must show this, because a single machine may have a typo in its labels.
 */
export function coarserByMachines(coarse: string, fine: string, stores: readonly Instance[]): boolean {
  const sharedMachines = byMachine(stores).filter((group) => group.length > 1);
  return (
    sharedMachines.length > 1 &&
    sharedMachines.every((group) => valuesOf(group, coarse).size === 1 && valuesOf(group, fine).size > 1)
  );
}

function valuesOf(stores: readonly Instance[], key: string): ReadonlySet<string | undefined> {
  return new Set(stores.map((store) => labelOf(store, key)?.value.toLowerCase()));
}

/**
 * Returns true if `coarse` should be listed before `fine`. The labels on machines with several stores decide first,
 * then the keys' names and their values. If names and values disagree, the result is false in both directions. The
 * values do not win, because they can mislead: `rack=r1` may occur in several zones.
 */
export function belongsBefore(coarse: string, fine: string, stores: readonly Instance[]): boolean {
  if (coarserByMachines(coarse, fine, stores)) return true;
  if (coarserByMachines(fine, coarse, stores)) return false;
  if (coarserByName(coarse, fine)) {
    // Trust the names unless the values show the opposite, such as `coarse` inside `fine`.
    return !isWithin(coarse, fine, stores) && !cutsAcross(coarse, fine, stores);
  }
  return !coarserByName(fine, coarse) && coarserByValues(coarse, fine, stores);
}

/** The usual number of copies of a Region. */
const typicalCopies = 3;

/**
 * Returns true for a layout like two power feeds (`coarse`) in every rack (`fine`): `coarse` has two values, `fine` has
 * three or more, and every combination occurs. Whatever the names suggest, copies are then further apart with `fine`
 * first.
 */
function cutsAcross(coarse: string, fine: string, stores: readonly Instance[]): boolean {
  const coarsesByFine = new Map<string, Set<string>>();
  for (const store of stores) {
    const [coarseValue, fineValue] = [coarse, fine].map((key) => labelOf(store, key)?.value.toLowerCase());
    if (coarseValue === undefined || fineValue === undefined) return false;
    coarsesByFine.set(fineValue, (coarsesByFine.get(fineValue) ?? new Set()).add(coarseValue));
  }
  const count = valuesOf(stores, coarse).size;
  return (
    count > 1 &&
    count < typicalCopies &&
    coarsesByFine.size >= typicalCopies &&
    [...coarsesByFine.values()].every(({ size }) => size === count)
  );
}

/**
 * Returns true if each value of `inner` occurs with one value of `outer`, and some value of `outer` has several of
 * `inner`.
 */
function isWithin(inner: string, outer: string, stores: readonly Instance[]): boolean {
  const { isNested, fineCounts } = nestingOf(outer, inner, stores);
  return isNested && fineCounts.some((count) => count > 1);
}

/** Sorts the keys from coarse to fine. Keys without a known order keep their positions. */
export function coarseToFine(keys: readonly string[], stores: readonly Instance[]): string[] {
  const ordered: string[] = [];
  for (const key of keys) {
    const insertIndex = ordered.findIndex((placed) => belongsBefore(key, placed, stores));
    ordered.splice(insertIndex < 0 ? ordered.length : insertIndex, 0, key);
  }
  return ordered;
}

/** Returns true if no key is listed before a coarser one. */
export function isOrdered(keys: readonly string[], stores: readonly Instance[]): boolean {
  return keys.every((fine, i) => keys.slice(i + 1).every((coarse) => !belongsBefore(coarse, fine, stores)));
}
