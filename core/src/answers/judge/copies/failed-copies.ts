/**
 * Computes how many of a Region's copies are on failed stores, as a probability distribution over PD's placements.
 * - The *placement tree* nests the stores by their location labels.
 * - A `StorePool` is a leaf: stores with the same labels.
 * - A `Split` is an inner node, such as a zone with its racks as children. Children of equal shape form a *group*.
 * - A `CopySpread` divides the copies among a split's children. With 5 copies and 3 children, each child gets 1 copy
 *   (`fixed`), and a weighted random draw picks 2 children (`take`) for an *extra* copy. `free` lists the groups that
 *   take part in the draw.
 * - A `Hit` says where the failed stores are in the tree.
 */

import type { Hit } from './hit';
import type { PlacementNode } from './placement-tree';
import { type DrawWeights, totalDrawWeights } from './selection';
import type { Split, StorePool } from './shape';
import type { CopySpread, Spreads } from './spread';

/**
 * Returns the probabilities that 0, 1, 2… of a Region's copies in a domain are on failed stores. The result is exact
 * for the placement that `Spreads` describes.
 */
export function failedCopies(domain: PlacementNode, hit: Hit, copies: number, spreads: Spreads): number[] {
  const failed = hit.failed.get(domain) ?? 0;
  if (copies === 0 || failed === 0) return [1];
  const { shape } = domain;
  if (failed === shape.stores) return [...new Array<number>(copies).fill(0), 1];
  if (shape.kind === 'pool') return poolChances(shape, failed, copies);
  return splitChances(shape, hit.children.get(domain) ?? [], hit, copies, spreads);
}

/** Returns the hypergeometric distribution, because every choice of `copies` stores in the pool is equally likely. */
function poolChances({ stores }: StorePool, failed: number, copies: number): number[] {
  const allChoices = binomial(stores, copies);
  const maxFailed = Math.min(failed, copies);
  return Array.from(
    { length: maxFailed + 1 },
    (_, failedCount) =>
      (binomial(failed, failedCount) * binomial(stores - failed, copies - failedCount)) / allChoices,
  );
}

/** Returns the binomial coefficient "n choose k", which is 0 if k exceeds n. */
function binomial(n: number, k: number): number {
  let coefficient = k > n ? 0 : 1;
  for (let i = 0; i < k; i++) coefficient = (coefficient * (n - i)) / (i + 1);
  return coefficient;
}

/**
 * Returns the distribution for a split. The children with failed stores are convolved in one at a time, each with and
 * without an extra copy. The intact children are handled together at the end.
 */
function splitChances(
  split: Split,
  failedChildren: readonly PlacementNode[],
  hit: Hit,
  copies: number,
  spreads: Spreads,
): number[] {
  const spread = spreads.of(split, copies);
  const drawWeights = spreads.drawWeightsOf(split, copies);
  const groupOf = groupFinder(split);
  const intactCountByGroup = split.groups.map(({ count }) => count);
  // chances[t] is the weighted distribution for the case that t of the children so far hold an extra copy.
  let chances: number[][] = [[1]];
  for (const child of failedChildren) {
    const childGroup = groupOf(child);
    intactCountByGroup[childGroup] = (intactCountByGroup[childGroup] ?? 0) - 1;
    const fixedCopies = spread.fixed[childGroup] ?? 0;
    const withoutExtra = failedCopies(child, hit, fixedCopies, spreads);
    const freeIndex = spread.free.findIndex(({ group }) => group === childGroup);
    const withExtra = freeIndex < 0 ? undefined : failedCopies(child, hit, fixedCopies + 1, spreads);
    chances = withChild(chances, withoutExtra, withExtra, drawWeights.weights[freeIndex] ?? 0, spread.take);
  }
  return withIntactChildren(chances, intactCountByGroup, spread, drawWeights);
}

/** Returns a function that finds the index of a child's group in the split. */
function groupFinder(split: Split): (child: PlacementNode) => number {
  return ({ shape, unlabelledScore }) =>
    split.groups.findIndex((group) => group.shape === shape && group.unlabelledScore === unlabelledScore);
}

/**
 * Returns the distributions after one more child is included. `withExtra` is undefined if the child cannot hold an
 * extra copy, and `weight` is its weight in the draw.
 */
function withChild(
  chances: readonly number[][],
  withoutExtra: readonly number[],
  withExtra: readonly number[] | undefined,
  weight: number,
  take: number,
): number[][] {
  const next: number[][] = [];
  chances.forEach((distribution, extrasTaken) => {
    addTo(next, extrasTaken, convolve(distribution, withoutExtra), 1);
    if (withExtra !== undefined && extrasTaken < take)
      addTo(next, extrasTaken + 1, convolve(distribution, withExtra), weight);
  });
  return next;
}

/**
 * Returns the final distribution, after assigning the remaining extra copies to the children without a failed store.
 * `ways` is the total weight of all draws, so dividing by it gives probabilities.
 */
function withIntactChildren(
  chances: readonly number[][],
  intactCountByGroup: readonly number[],
  { free, take }: CopySpread,
  { weights, ways }: DrawWeights,
): number[] {
  const intactWeights = totalDrawWeights(
    free.map(({ group }, i) => ({ count: intactCountByGroup[group] ?? 0, weight: weights[i] ?? 0 })),
    take,
  );
  const total: number[] = [];
  chances.forEach((distribution, extrasTaken) => {
    const remainingWeight = intactWeights[take - extrasTaken] ?? 0;
    if (remainingWeight > 0)
      distribution.forEach((chance, failedCount) => {
        total[failedCount] = (total[failedCount] ?? 0) + (chance * remainingWeight) / ways;
      });
  });
  return Array.from(total, (chance) => chance ?? 0);
}

/** Adds `weight` × `distribution` to the distribution `into[index]`. */
function addTo(into: number[][], index: number, distribution: readonly number[], weight: number): void {
  const target = into[index] ?? [];
  distribution.forEach((chance, failedCount) => {
    target[failedCount] = (target[failedCount] ?? 0) + chance * weight;
  });
  into[index] = target;
}

/** Returns the distribution of the sum of two independent counts. */
export function convolve(a: readonly number[], b: readonly number[]): number[] {
  const result = new Array<number>(a.length + b.length - 1).fill(0);
  a.forEach((x, i) => {
    b.forEach((y, j) => {
      result[i + j] = (result[i + j] ?? 0) + x * y;
    });
  });
  return result;
}
