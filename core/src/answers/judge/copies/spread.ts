/**
 * Computes how PD distributes a Region's copies over failure domains. It uses these terms:
 * - A shape is a domain's structure without names, such as "two racks of three stores each". Its `room` is how many
 *   copies of one Region fit into it.
 * - A split is a shape with child domains, such as a zone with racks.
 * - A pool is a shape without child domains: just a set of stores.
 * - A group is a set of children with the same shape, such as those two racks.
 */

import { cached } from '../../../base/collections/maps';
import { type Candidates, type DomainGroup, type DrawWeights, drawWeightsOf, selectionOf } from './selection';
import type { Shape, ShapeGroup, Split } from './shape';

/** The distribution of a domain's copies among its child domains once PD has settled. */
export interface CopySpread {
  /** For each group, the number of copies that each of its domains holds for certain. */
  readonly fixed: readonly number[];
  /** The groups that take part in a random draw for the extra copies. */
  readonly free: readonly FreeGroup[];
  /** The number of extra copies. Each goes to a different domain. */
  readonly take: number;
  /** True if all domains in the draw are alike, so that the choice among them is uniform and exact. */
  readonly even: boolean;
}

export interface FreeGroup extends Candidates {
  /** The index of the group in the shape. */
  readonly group: number;
}

/**
 * Distributes copies as evenly as each domain's room allows. This maximises PD's isolation score, in which separating
 * two copies on a coarse level outweighs all finer levels.
 * If the copies do not divide evenly, an extra copy goes where it adds most to the score on finer levels. In a tie,
 * PD's balancing decides. It fills all stores equally, so a domain with more stores is more likely to get the copy.
 * Stores that lack the level's label come last, because only their finer labels separate them from the other stores.
 * Results are cached by shape id, so all shapes must come from the same `Shapes` object. Source: tikv/pd
 * pkg/core/store.go DistinctScore, pkg/schedule/checker/replica_strategy.go.
 */
export class Spreads {
  private readonly spreadCache = new Map<string, CopySpread>();
  private readonly drawWeightsCache = new Map<string, DrawWeights>();
  private readonly scoreCache = new Map<string, number>();
  private readonly isEvenCache = new Map<string, boolean>();
  private readonly areLoadsKnownCache = new Map<string, boolean>();

  of(split: Split, copies: number): CopySpread {
    return cached(this.spreadCache, `${split.id} ${copies}`, () => spread(split, copies, this));
  }

  /**
   * Returns the weights for drawing the domains that get an extra copy. They are computed on demand, because that is
   * slow for unequal domains.
   */
  drawWeightsOf(split: Split, copies: number): DrawWeights {
    return cached(this.drawWeightsCache, `${split.id} ${copies}`, () => {
      const { free, take, even } = this.of(split, copies);
      return drawWeightsOf(free, take, even);
    });
  }

  /** Returns PD's isolation score for `copies` copies in a domain. */
  score(shape: Shape, copies: number): number {
    if (shape.kind === 'pool' || copies <= 1) return 0;
    return cached(this.scoreCache, `${shape.id} ${copies}`, () => this.computeScore(shape, copies));
  }

  /** Returns true if the results are exact for a whole tree of equal stores. */
  isEven(root: Shape, copies: number): boolean {
    return this.drawsSingleCopies(root, copies) || this.hasEvenDraws(root, copies);
  }

  /** Returns true if the load of each store of a whole tree can be computed. */
  areLoadsKnown(root: Shape, copies: number): boolean {
    return this.drawsSingleCopies(root, copies) || this.hasRegularDraws(root, copies);
  }

  /**
   * Returns true if unequal domains compete only inside domains that never hold a second copy. Balancing makes a single
   * copy equally likely on each store, however the stores nest.
   */
  private drawsSingleCopies(shape: Shape, copies: number): boolean {
    if (shape.kind === 'pool' || copies <= 1) return true;
    const { even, fixed, free } = this.of(shape, copies);
    return (
      even &&
      free.every(({ group }) => fixed[group] === 0) &&
      shape.groups.every((group, index) => this.drawsSingleCopies(group.shape, fixed[index] ?? 0))
    );
  }

  /** Returns true if every draw, on this level and below, is among equal domains. */
  private hasEvenDraws(shape: Shape, copies: number): boolean {
    return this.holdsThroughout(
      this.isEvenCache,
      shape,
      copies,
      ({ even }) => even,
      (child, count) => this.hasEvenDraws(child, count),
    );
  }

  /**
   * Returns true if each domain in a draw consists of stores that are all alike. Otherwise draws among unequal domains
   * are nested, and affect each other.
   */
  private hasRegularDraws(shape: Shape, copies: number): boolean {
    return this.holdsThroughout(
      this.areLoadsKnownCache,
      shape,
      copies,
      ({ free }, split) => free.every(({ group }) => isRegular(split.groups[group]?.shape)),
      (child, count) => isRegular(child) || this.hasRegularDraws(child, count),
    );
  }

  /**
   * Returns true if a split passes `holdsHere` and all its children pass `holdsForChild`. A child in the draw is tested
   * with and without the extra copy. A pool always passes.
   */
  private holdsThroughout(
    cache: Map<string, boolean>,
    shape: Shape,
    copies: number,
    holdsHere: (spread: CopySpread, split: Split) => boolean,
    holdsForChild: (child: Shape, count: number) => boolean,
  ): boolean {
    if (shape.kind === 'pool') return true;
    return cached(cache, `${shape.id} ${copies}`, () => {
      const spread = this.of(shape, copies);
      const countsWithExtra = spread.free.map(
        ({ group }) => [group, (spread.fixed[group] ?? 0) + 1] as const,
      );
      const possibleCounts = [...spread.fixed.entries(), ...countsWithExtra];
      return (
        holdsHere(spread, shape) &&
        possibleCounts.every(([group, count]) => {
          const child = shape.groups[group]?.shape;
          return child === undefined || holdsForChild(child, count);
        })
      );
    });
  }

  /**
   * Adds the scores of three kinds of pairs of copies: inside one child, in two labelled children, and in one
   * labelled and one unlabelled child.
   */
  private computeScore(split: Split, copies: number): number {
    const { fixed, free, take } = this.of(split, copies);
    let extrasLeft = take;
    let scoreInChildren = 0;
    let pairsInSameChild = 0;
    let labelledCopies = 0;
    let unlabelledCopies = 0;
    let unlabelledScore = 0;
    split.groups.forEach((group, index) => {
      const count = fixed[index] ?? 0;
      // An extra copy adds the same score in every domain of the draw, so any choice gives the same total.
      const extras = free.some((other) => other.group === index) ? Math.min(extrasLeft, group.count) : 0;
      extrasLeft -= extras;
      scoreInChildren +=
        extras * this.score(group.shape, count + 1) + (group.count - extras) * this.score(group.shape, count);
      // A group has an `unlabelledScore` only if its stores lack this level's label.
      if (group.unlabelledScore === undefined) {
        labelledCopies += group.count * count + extras;
        pairsInSameChild += extras * pairs(count + 1) + (group.count - extras) * pairs(count);
      } else {
        unlabelledCopies += group.count * count + extras;
        unlabelledScore = group.unlabelledScore;
      }
    });
    return (
      scoreInChildren +
      split.pairScore * (pairs(labelledCopies) - pairsInSameChild) +
      unlabelledScore * labelledCopies * unlabelledCopies
    );
  }
}

/** Returns true if all stores are alike, which means that the domains on each level have one shape. */
export function isRegular(shape: Shape | undefined): boolean {
  if (shape === undefined || shape.kind === 'pool') return true;
  return shape.groups.length <= 1 && isRegular(shape.groups[0]?.shape);
}

function pairs(count: number): number {
  return (count * (count - 1)) / 2;
}

function spread(split: Split, copies: number, spreads: Spreads): CopySpread {
  const fixed = split.groups.map(() => 0);
  const indexes = [...split.groups.keys()];
  const isLabelled = (index: number) => split.groups[index]?.unlabelledScore === undefined;
  const wanted = Math.min(copies, split.room);
  // A single copy may go to any child, even one without the label. Two or more go to the labelled children first.
  if (wanted <= 1) return spreadInRounds(split, fixed, indexes, wanted, spreads);
  const labelledGroups = indexes.filter(isLabelled);
  const room = labelledGroups.reduce((sum, index) => sum + roomOf(split.groups[index]), 0);
  const unlabelledGroups = indexes.filter((index) => !isLabelled(index));
  for (const index of unlabelledGroups) fixed[index] = Math.max(0, wanted - room);
  return spreadInRounds(split, fixed, labelledGroups, Math.min(wanted, room), spreads);
}

function roomOf(group: ShapeGroup | undefined): number {
  return group === undefined ? 0 : group.count * group.shape.room;
}

/**
 * Distributes copies among the groups with the indexes `among`, and writes the counts to `fixed`. Each round gives
 * one copy to every domain with room left, so those domains differ by at most one copy.
 */
function spreadInRounds(
  split: Split,
  fixed: number[],
  among: readonly number[],
  copies: number,
  spreads: Spreads,
): CopySpread {
  let copiesLeft = copies;
  for (let round = 1; copiesLeft > 0; round++) {
    const groupsWithRoom = among.filter((index) => (split.groups[index]?.shape.room ?? 0) >= round);
    const domainCount = groupsWithRoom.reduce((sum, index) => sum + (split.groups[index]?.count ?? 0), 0);
    if (domainCount === 0) break;
    if (domainCount > copiesLeft) return lastRound(split, fixed, groupsWithRoom, copiesLeft, spreads);
    for (const index of groupsWithRoom) fixed[index] = round;
    copiesLeft -= domainCount;
  }
  return certainSpread(fixed);
}

/** Returns a spread that leaves nothing to chance. */
function certainSpread(fixed: readonly number[]): CopySpread {
  return { fixed, free: [], take: 0, even: true };
}

/** Places the last copies, which are fewer than the domains. Domains in which a copy adds most to the score come first. */
function lastRound(
  split: Split,
  fixed: number[],
  groupsWithRoom: readonly number[],
  copies: number,
  spreads: Spreads,
): CopySpread {
  const gainOf = (index: number) => {
    const shape = split.groups[index]?.shape;
    const count = fixed[index] ?? 0;
    return shape === undefined ? 0 : spreads.score(shape, count + 1) - spreads.score(shape, count);
  };
  const gains = new Map(groupsWithRoom.map((index) => [index, gainOf(index)]));
  let copiesLeft = copies;
  for (const gain of [...new Set(gains.values())].sort((a, b) => b - a)) {
    const best = groupsWithRoom.filter((index) => gains.get(index) === gain);
    const domainCount = best.reduce((sum, index) => sum + (split.groups[index]?.count ?? 0), 0);
    if (domainCount > copiesLeft) return spreadByDraw(split, fixed, best, copiesLeft);
    for (const index of best) fixed[index] = (fixed[index] ?? 0) + 1;
    copiesLeft -= domainCount;
    if (copiesLeft === 0) break;
  }
  return certainSpread(fixed);
}

/** Returns the spread in which `take` extra copies are drawn among the groups with the indexes `among`. */
function spreadByDraw(
  split: Split,
  fixed: readonly number[],
  among: readonly number[],
  take: number,
): CopySpread {
  const members = among.flatMap((index): (DomainGroup & { readonly index: number })[] => {
    const group = split.groups[index];
    if (group === undefined) return [];
    return [{ index, count: group.count, stores: group.shape.stores, fixed: fixed[index] ?? 0 }];
  });
  const { chances, take: extrasToDraw, even } = selectionOf(members, take);
  const newFixed = [...fixed];
  const free: FreeGroup[] = [];
  members.forEach(({ index, count }, i) => {
    const chance = chances[i] ?? 0;
    if (chance === 1) newFixed[index] = (newFixed[index] ?? 0) + 1;
    else if (chance > 0) free.push({ group: index, count, chance });
  });
  return { fixed: newFixed, free, take: extrasToDraw, even };
}
