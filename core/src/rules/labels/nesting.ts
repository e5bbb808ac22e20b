/** Which of two labels is the coarser one, by their names or by the stores that carry them. */
import type { Instance } from '../../input/cluster/cluster';
import { rankOf } from '../../input/cluster/level-names';
import { byMachine, labelOf } from '../locations';

/** `host` stands inside `zone`: names that every reader ranks the same way. */
export function coarserByName(coarse: string, fine: string): boolean {
  const [a, b] = [rankOf(coarse), rankOf(fine)];
  return a !== undefined && b !== undefined && a < b;
}

/** How the values of two labels stand to each other on the stores that carry both. */
interface Nesting {
  /** Each value of `fine` stands with one value of `coarse` only, and `coarse` has several. */
  readonly inside: boolean;
  /** How many values of `fine` each value of `coarse` holds. */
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
 * The stores show `fine` inside `coarse`: each of at least two values of `coarse` holds two or more of `fine`. One value
 * on both sides shows nothing.
 */
function coarserByStores(coarse: string, fine: string, stores: readonly Instance[]): boolean {
  const { inside, held } = nestingOf(coarse, fine, stores);
  return inside && held.every((count) => count > 1);
}

/**
 * The machines show `fine` to be a part of them: wherever several stores share one, they differ in `fine` and agree in
 * `coarse`. A single machine shows nothing, since its labels may be a slip.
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
 * `coarse` belongs before `fine`. The stores decide, and the names where the stores leave it open. Where both speak and
 * differ, nothing is certain: racks may be named alike in several zones.
 */
export function belongsBefore(coarse: string, fine: string, stores: readonly Instance[]): boolean {
  if (coarserByMachines(coarse, fine, stores)) return true;
  if (coarserByMachines(fine, coarse, stores)) return false;
  if (coarserByName(coarse, fine)) {
    return !isWithin(coarse, fine, stores) && !isCrossedByMore(coarse, fine, stores);
  }
  return !coarserByName(fine, coarse) && coarserByStores(coarse, fine, stores);
}

/** The places of a Region's copies, with the usual three. */
const copies = 3;

/**
 * Both values of `coarse` occur in each of three or more of `fine`, as two power feeds do in every rack: whatever the names say,
 * copies are further apart with `fine` first.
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

/** Each value of `fine` stands with one of `coarse`, and one of those holds several. */
function isWithin(fine: string, coarse: string, stores: readonly Instance[]): boolean {
  const { inside, held } = nestingOf(coarse, fine, stores);
  return inside && held.some((count) => count > 1);
}

/** The keys from coarse to fine; what neither names nor stores order keeps its place. */
export function coarseToFine(keys: readonly string[], stores: readonly Instance[]): string[] {
  const ordered: string[] = [];
  for (const key of keys) {
    const before = ordered.findIndex((placed) => belongsBefore(key, placed, stores));
    ordered.splice(before < 0 ? ordered.length : before, 0, key);
  }
  return ordered;
}

/** No key stands before one that belongs before it. */
export function isOrdered(keys: readonly string[], stores: readonly Instance[]): boolean {
  return keys.every((fine, i) => keys.slice(i + 1).every((coarse) => !belongsBefore(coarse, fine, stores)));
}
