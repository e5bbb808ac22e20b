/**
 * Divides an amount among takers, such as stores or zones, so that the fullest taker is as empty as possible. A
 * taker's fill is what it holds divided by its weight.
 */

/** A group of `count` equal takers. The other fields describe one of them. */
export interface Taker {
  readonly count: number;
  readonly weight: number;
  /** The amount that the taker already holds. */
  readonly held: number;
  /** The bounds on the part that the taker receives: at least `least`, and at most `most`. */
  readonly least: number;
  readonly most: number;
}

/** The part of one taker: `wanted` ignores its bounds, and `given` is clamped to them. */
interface Part {
  readonly taker: Taker;
  wanted: number;
  given: number;
}

/**
 * Divides `amount` so that all takers end with the same fill, `(held + part) / weight`, as far as their bounds allow.
 * Returns one number for each group: the part that each of its takers receives. Source: the variable-fixing method of
 * Bitran and Hax, 1981.
 */
export function divideToEqualFill(takers: readonly Taker[], amount: number): number[] {
  const parts: Part[] = [];
  for (const taker of takers) parts.push({ taker, wanted: Number.NaN, given: Number.NaN });
  let unfixedParts = parts;
  let amountLeft = amount;
  while (unfixedParts.length > 0) {
    let total = amountLeft;
    let totalWeight = 0;
    for (const { taker } of unfixedParts) {
      total += taker.count * taker.held;
      totalWeight += taker.count * taker.weight;
    }
    // The amount that the clamping leaves undistributed. It is negative if the clamping hands out too much.
    let excess = 0;
    for (const part of unfixedParts) {
      const { taker } = part;
      part.wanted = (total / totalWeight) * taker.weight - taker.held;
      part.given = Math.max(taker.least, Math.min(taker.most, part.wanted));
      excess += taker.count * (part.wanted - part.given);
    }
    if (!(Math.abs(excess) > 1e-14)) break;
    // With a positive excess the common fill can only rise, so the takers at their upper bound stay there. With a
    // negative excess, the same holds for the lower bound.
    const isFixed = ({ wanted, given }: Part) => (excess > 0 ? wanted > given : wanted < given);
    for (const part of unfixedParts) if (isFixed(part)) amountLeft -= part.taker.count * part.given;
    unfixedParts = unfixedParts.filter((part) => !isFixed(part));
  }
  return parts.map(({ given }) => given);
}
