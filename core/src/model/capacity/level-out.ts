/** Divides an amount among takers so that the fullest taker is as empty as possible. */

/** A group of `count` equal takers. The other fields describe one of them. */
export interface Taker {
  readonly count: number;
  readonly weight: number;
  /** The amount that the taker already holds. */
  readonly held: number;
  readonly least: number;
  readonly most: number;
}

interface Part {
  readonly taker: Taker;
  wanted: number;
  given: number;
}

/**
 * Returns the part for one taker of each group, so that `(held + part) / weight` is equal for all that are not at a
 * bound. Source: the variable-fixing method of Bitran and Hax, 1981.
 */
export function levelOut(takers: readonly Taker[], amount: number): number[] {
  const parts: Part[] = [];
  for (const taker of takers) parts.push({ taker, wanted: Number.NaN, given: Number.NaN });
  let free = parts;
  let left = amount;
  while (free.length > 0) {
    let total = left;
    let weight = 0;
    for (const { taker } of free) {
      total += taker.count * taker.held;
      weight += taker.count * taker.weight;
    }
    let excess = 0;
    for (const part of free) {
      const { taker } = part;
      part.wanted = (total / weight) * taker.weight - taker.held;
      part.given = Math.max(taker.least, Math.min(taker.most, part.wanted));
      excess += taker.count * (part.wanted - part.given);
    }
    if (!(Math.abs(excess) > 1e-14)) break;
    // From now on the level moves in one direction, so takers at the bound on that side are fixed.
    const isFixed = ({ wanted, given }: Part) => (excess > 0 ? wanted > given : wanted < given);
    for (const part of free) if (isFixed(part)) left -= part.taker.count * part.given;
    free = free.filter((part) => !isFixed(part));
  }
  return parts.map(({ given }) => given);
}
