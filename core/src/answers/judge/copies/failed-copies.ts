/** Computes how many of a Region's copies a failure takes, as a probability distribution over PD's placements. */

import type { Hit } from './hit';
import type { PlacementNode } from './placement-tree';
import { combinationsOf, type DrawWeights } from './selection';
import type { Pool, Split } from './shape';
import type { Spread, Spreads } from './spread';

/**
 * Returns the probabilities that 0, 1, 2… of a Region's copies in a domain are on failed stores. The result is exact
 * for the placement that `Spreads` describes. In a pool (stores that no label distinguishes) the distribution is
 * hypergeometric. In a split (a domain with child domains) the children's distributions are convolved over all
 * choices of the children that hold one extra copy. Children without a failed store are handled together.
 */
export function failedCopies(node: PlacementNode, hit: Hit, copies: number, spreads: Spreads): number[] {
  const failed = hit.failed.get(node) ?? 0;
  if (copies === 0 || failed === 0) return [1];
  const { shape } = node;
  if (failed === shape.stores) return [...new Array<number>(copies).fill(0), 1];
  if (shape.kind === 'pool') return poolChances(shape, failed, copies);
  return splitChances(shape, hit.children.get(node) ?? [], hit, copies, spreads);
}

/** Returns the hypergeometric distribution, because every choice of `copies` stores in the pool is equally likely. */
function poolChances({ stores }: Pool, failed: number, copies: number): number[] {
  const all = binomial(stores, copies);
  const most = Math.min(failed, copies);
  return Array.from(
    { length: most + 1 },
    (_, gone) => (binomial(failed, gone) * binomial(stores - failed, copies - gone)) / all,
  );
}

/** Returns the binomial coefficient "n choose k", which is 0 if k exceeds n. */
function binomial(n: number, k: number): number {
  let value = k > n ? 0 : 1;
  for (let i = 0; i < k; i++) value = (value * (n - i)) / (i + 1);
  return value;
}

function splitChances(
  split: Split,
  children: readonly PlacementNode[],
  hit: Hit,
  copies: number,
  spreads: Spreads,
): number[] {
  const spread = spreads.of(split, copies);
  const lots = spreads.drawWeightsOf(split, copies);
  const groupOf = groupIndex(split);
  const untouched = split.groups.map(({ count }) => count);
  // chances[t] is the weighted distribution for the case that t of the affected domains hold an extra copy.
  let chances: number[][] = [[1]];
  for (const child of children) {
    const index = groupOf(child);
    untouched[index] = (untouched[index] ?? 0) - 1;
    const count = spread.fixed[index] ?? 0;
    const without = failedCopies(child, hit, count, spreads);
    const free = spread.free.findIndex(({ group }) => group === index);
    const more = free < 0 ? undefined : failedCopies(child, hit, count + 1, spreads);
    chances = withChild(chances, without, more, lots.weights[free] ?? 0, spread.take);
  }
  return choose(chances, untouched, spread, lots);
}

function groupIndex(split: Split): (child: PlacementNode) => number {
  return ({ shape, unnamedWorth }) =>
    split.groups.findIndex((group) => group.shape === shape && group.unnamedWorth === unnamedWorth);
}

function withChild(
  chances: readonly number[][],
  without: readonly number[],
  more: readonly number[] | undefined,
  weight: number,
  take: number,
): number[][] {
  const next: number[][] = [];
  chances.forEach((polynomial, taken) => {
    addTo(next, taken, product(polynomial, without), 1);
    if (more !== undefined && taken < take) addTo(next, taken + 1, product(polynomial, more), weight);
  });
  return next;
}

/** Returns the final distribution, after assigning the remaining extra copies to the domains without a failed store. */
function choose(
  chances: readonly number[][],
  untouched: readonly number[],
  { free, take }: Spread,
  { weights, ways }: DrawWeights,
): number[] {
  const others = combinationsOf(
    free.map(({ group }, i) => ({ count: untouched[group] ?? 0, weight: weights[i] ?? 0 })),
    take,
  );
  const total: number[] = [];
  chances.forEach((polynomial, taken) => {
    const rest = others[take - taken] ?? 0;
    if (rest > 0)
      polynomial.forEach((value, gone) => {
        total[gone] = (total[gone] ?? 0) + (value * rest) / ways;
      });
  });
  return Array.from(total, (value) => value ?? 0);
}

function addTo(into: number[][], at: number, polynomial: readonly number[], weight: number): void {
  const target = into[at] ?? [];
  polynomial.forEach((value, gone) => {
    target[gone] = (target[gone] ?? 0) + value * weight;
  });
  into[at] = target;
}

/** Multiplies two polynomials. For the distributions of two independent counts, that gives the distribution of the sum. */
export function product(a: readonly number[], b: readonly number[]): number[] {
  const result = new Array<number>(a.length + b.length - 1).fill(0);
  a.forEach((x, i) => {
    b.forEach((y, j) => {
      result[i + j] = (result[i + j] ?? 0) + x * y;
    });
  });
  return result;
}
