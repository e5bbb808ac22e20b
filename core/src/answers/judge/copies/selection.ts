/**
 * Models which failure domains hold an extra copy when the copies do not divide evenly. With 5 copies in 3 zones, each
 * zone holds one copy for certain (`fixed` is 1), and two random zones hold an extra copy (`take` is 2).
 *
 * If the domains are equal, every choice is equally likely. Otherwise a domain with more stores is more likely, because
 * PD fills all stores equally. The draw uses conditional Poisson sampling, which meets these probabilities and assumes
 * nothing else (maximum entropy). Source: Chen, Dempster and Liu, Weighted finite population sampling to maximize
 * entropy (Biometrika 81, 1994).
 */

/** A group of `count` equal domains, each with `stores` stores and at least `fixed` copies. */
export interface DomainGroup {
  readonly count: number;
  readonly stores: number;
  readonly fixed: number;
}

/** A group of `count` equal domains, each of which holds an extra copy with a probability between 0 and 1. */
export interface Candidates {
  readonly count: number;
  readonly chance: number;
}

export interface CopySelection {
  /** For each group, the probability that one of its domains holds an extra copy. */
  readonly chances: readonly number[];
  /** The number of extra copies that are drawn at random, after the domains with probability 1 have theirs. */
  readonly take: number;
  /** True if all domains have the same probability. */
  readonly even: boolean;
}

/** Returns the probabilities if `take` domains hold an extra copy. `take` must be less than the number of domains. */
export function selectionOf(groups: readonly DomainGroup[], take: number): CopySelection {
  const [first] = groups;
  const even = groups.every(({ stores, fixed }) => stores === first?.stores && fixed === first?.fixed);
  const domainCount = groups.reduce((sum, { count }) => sum + count, 0);
  const chances = even ? groups.map(() => take / domainCount) : balancedChances(groups, take);
  const certainCount = groups.reduce((sum, { count }, i) => sum + (chances[i] === 1 ? count : 0), 0);
  return { chances, take: take - certainCount, even };
}

/** The weights of a random draw. A set's probability is proportional to the product of its domains' weights. */
export interface DrawWeights {
  readonly weights: readonly number[];
  /** The sum of those products over all sets. */
  readonly ways: number;
}

/** Returns the weights for drawing `take` domains. `even` is true if all domains have the same probability. */
export function drawWeightsOf(candidates: readonly Candidates[], take: number, even: boolean): DrawWeights {
  const weights = even ? candidates.map(() => 1) : weightsFor(candidates, take);
  return { weights, ways: totalDrawWeights(weighted(candidates, weights), take)[take] ?? 0 };
}

function weighted(candidates: readonly Candidates[], weights: readonly number[]) {
  return candidates.map(({ count }, i) => ({ count, weight: weights[i] ?? 0 }));
}

/**
 * Returns the probabilities that give all stores the same expected number of copies, called the fill. A domain's
 * probability is `fill * stores - fixed`, clamped to 0..1. The probabilities must add up to `take`. Their sum is a
 * piecewise linear function of the fill, so interpolation finds the right fill.
 */
function balancedChances(groups: readonly DomainGroup[], take: number): number[] {
  const chancesAt = (fill: number) =>
    groups.map(({ stores, fixed }) => Math.min(1, Math.max(0, fill * stores - fixed)));
  const extrasAt = (fill: number) =>
    chancesAt(fill).reduce((sum, chance, i) => sum + chance * (groups[i]?.count ?? 0), 0);
  const breakpoints = groups
    .flatMap(({ stores, fixed }) => [fixed / stores, (fixed + 1) / stores])
    .sort((a, b) => a - b);
  let low = breakpoints[0] ?? 0;
  for (const high of breakpoints) {
    const [extrasAtLow, extrasAtHigh] = [extrasAt(low), extrasAt(high)];
    if (extrasAtHigh >= take) {
      const fill =
        extrasAtHigh === extrasAtLow
          ? high
          : low + ((take - extrasAtLow) * (high - low)) / (extrasAtHigh - extrasAtLow);
      return chancesAt(fill).map(snap);
    }
    low = high;
  }
  return chancesAt(low).map(snap);
}

/** Rounds a probability near 0 or 1, so that a rounding error does not turn a certainty into a random draw. */
function snap(chance: number): number {
  if (chance < 1e-9) return 0;
  return chance > 1 - 1e-9 ? 1 : chance;
}

/** Uses fixed-point iteration to find the weights that give each domain its wanted probability. */
function weightsFor(candidates: readonly Candidates[], take: number): number[] {
  let weights = candidates.map(({ chance }) => chance / (1 - chance));
  for (let round = 0; round < 500 && take > 0; round++) {
    const groups = weighted(candidates, weights);
    const totalWeight = totalDrawWeights(groups, take)[take] ?? 0;
    let maxError = 0;
    const next = weights.map((weight, i) => {
      const others = groups.map((group, j) => (i === j ? { ...group, count: group.count - 1 } : group));
      const actualChance = (weight * (totalDrawWeights(others, take - 1)[take - 1] ?? 0)) / totalWeight;
      const wantedChance = candidates[i]?.chance ?? 0;
      maxError = Math.max(maxError, Math.abs(actualChance - wantedChance));
      return (weight * wantedChance) / actualChance;
    });
    if (maxError < 1e-13) break;
    weights = next;
  }
  return weights;
}

/**
 * Returns a list whose entry k is the total weight of all sets of k domains, for k up to `take`. A set's weight is the
 * product of its domains' weights.
 */
export function totalDrawWeights(
  groups: readonly { readonly count: number; readonly weight: number }[],
  take: number,
): number[] {
  let weightByCount = [1];
  for (const { count, weight } of groups) {
    if (weight === 0 || count === 0) continue;
    const next = new Array<number>(Math.min(take, weightByCount.length - 1 + count) + 1).fill(0);
    for (let chosenHere = 0, groupWeight = 1; chosenHere <= Math.min(count, take); chosenHere++) {
      weightByCount.forEach((earlierWeight, chosenBefore) => {
        if (chosenBefore + chosenHere <= take)
          next[chosenBefore + chosenHere] =
            (next[chosenBefore + chosenHere] ?? 0) + earlierWeight * groupWeight;
      });
      groupWeight *= ((count - chosenHere) / (chosenHere + 1)) * weight;
    }
    weightByCount = next;
  }
  return weightByCount;
}
