/** Rules that may use the same stores take them from one another: a store holds one copy of a Region at most. */
import type { RulePart } from './rule-parts';

/** How many copies of all these rules find a store of their own among those that are left. */
export function copiesWithStores(parts: readonly RulePart[], gone: ReadonlySet<number>): number {
  const wanted = parts.reduce((sum, { copies }) => sum + copies, 0);
  const open = parts.map(({ members }) => [...members].filter((store) => !gone.has(store)));
  if (open.every((stores) => stores.length >= wanted)) return wanted;
  const seats = parts.flatMap(({ copies }, at) => new Array<readonly number[]>(copies).fill(open[at] ?? []));
  const takenBy = new Map<number, readonly number[]>();
  // Who needs a store that is taken has it if the other finds a further one (Kuhn's matching).
  const seat = (stores: readonly number[], tried: Set<number>): boolean =>
    stores.some((store) => {
      if (tried.has(store)) return false;
      tried.add(store);
      const other = takenBy.get(store);
      if (other !== undefined && !seat(other, tried)) return false;
      takenBy.set(store, stores);
      return true;
    });
  return seats.filter((stores) => seat(stores, new Set())).length;
}
