/**
 * Computes how PD distributes a Region's copies over failure domains. A shape is a domain's structure without names.
 * It is a split if a location label divides the domain into child domains, and otherwise a pool of stores.
 */

import { cached } from '../../../base/collections/maps';
import { type Candidates, type DrawWeights, drawWeightsOf, type Member, selectionOf } from './selection';
import type { Group, Shape, Split } from './shape';

/**
 * The distribution of a domain's copies among its child domains once PD has settled. Each child in group `g` holds
 * `fixed[g]` copies, and `take` of the children in the `free` groups hold one extra copy.
 */
export interface Spread {
  readonly fixed: readonly number[];
  readonly free: readonly FreeGroup[];
  readonly take: number;
  /** True if all free domains are alike, so that the choice among them is uniform and exact. */
  readonly even: boolean;
}

export interface FreeGroup extends Candidates {
  /** The index of the group in the shape. */
  readonly group: number;
}

/**
 * Distributes copies as PD's isolation score favours: as evenly as each domain's room allows, because a pair that
 * differs on a coarser level outweighs all finer levels.
 *
 * An extra copy goes to the domain in which it adds most to the score on finer levels. Ties are decided by balance:
 * PD evens out the stores' fill while the score stays equal, so probabilities follow the numbers of stores. Stores
 * that lack the label come last, because only their finer labels separate them from the others.
 *
 * An instance caches by shape id, so it must serve the shapes of only one `Shapes`. Source: tikv/pd pkg/core/store.go
 * DistinctScore, pkg/schedule/checker/replica_strategy.go.
 */
export class Spreads {
  private readonly spreads = new Map<string, Spread>();
  private readonly lots = new Map<string, DrawWeights>();
  private readonly scores = new Map<string, number>();
  private readonly evens = new Map<string, boolean>();
  private readonly known = new Map<string, boolean>();

  of(split: Split, copies: number): Spread {
    return cached(this.spreads, `${split.id} ${copies}`, () => spread(split, copies, this));
  }

  /** Returns the weights for drawing the free domains. They are computed on demand, because unequal domains are costly. */
  drawWeightsOf(split: Split, copies: number): DrawWeights {
    return cached(this.lots, `${split.id} ${copies}`, () => {
      const { free, take, even } = this.of(split, copies);
      return drawWeightsOf(free, take, even);
    });
  }

  /** Returns PD's isolation score for `copies` copies in a domain. */
  score(shape: Shape, copies: number): number {
    if (shape.kind === 'pool' || copies <= 1) return 0;
    return cached(this.scores, `${shape.id} ${copies}`, () => this.scoreOf(shape, copies));
  }

  /** Returns true if no level below involves a choice among unequal domains, so that the results are exact. */
  isEven(shape: Shape, copies: number): boolean {
    return this.inside(
      this.evens,
      shape,
      copies,
      ({ even }) => even,
      (inside, count) => this.isEven(inside, count),
    );
  }

  /**
   * Returns true if balance determines every store's load: each choice is among domains whose stores are all alike.
   * If choices among unequal domains are nested, each choice affects the other, and the loads are unknown.
   */
  areLoadsKnown(shape: Shape, copies: number): boolean {
    return this.inside(
      this.known,
      shape,
      copies,
      ({ free }, split) => free.every(({ group }) => isRegular(split.groups[group]?.shape)),
      (inside, count) => isRegular(inside) || this.areLoadsKnown(inside, count),
    );
  }

  /** Returns true if `here` holds for a domain, and `there` for each child domain with each number of copies it may have. */
  private inside(
    table: Map<string, boolean>,
    shape: Shape,
    copies: number,
    here: (spread: Spread, split: Split) => boolean,
    there: (inside: Shape, count: number) => boolean,
  ): boolean {
    if (shape.kind === 'pool') return true;
    return cached(table, `${shape.id} ${copies}`, () => {
      const spread = this.of(shape, copies);
      const counts = spread.free.map(({ group }) => [group, (spread.fixed[group] ?? 0) + 1] as const);
      const all = [...spread.fixed.entries(), ...counts];
      return (
        here(spread, shape) &&
        all.every(([group, count]) => {
          const inside = shape.groups[group]?.shape;
          return inside === undefined || there(inside, count);
        })
      );
    });
  }

  private scoreOf(split: Split, copies: number): number {
    const { fixed, free, take } = this.of(split, copies);
    let left = take;
    let inside = 0;
    let together = 0;
    let named = 0;
    let unnamed = 0;
    let unnamedWorth = 0;
    split.groups.forEach((group, index) => {
      const count = fixed[index] ?? 0;
      // An extra copy adds the same score in every free domain, so any choice gives the same total.
      const more = free.some((other) => other.group === index) ? Math.min(left, group.count) : 0;
      left -= more;
      inside +=
        more * this.score(group.shape, count + 1) + (group.count - more) * this.score(group.shape, count);
      if (group.unnamedWorth === undefined) {
        named += group.count * count + more;
        together += more * pairs(count + 1) + (group.count - more) * pairs(count);
      } else {
        unnamed += group.count * count + more;
        unnamedWorth = group.unnamedWorth;
      }
    });
    return inside + split.worth * (pairs(named) - together) + unnamedWorth * named * unnamed;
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

function spread(split: Split, copies: number, spreads: Spreads): Spread {
  const fixed = split.groups.map(() => 0);
  const indexes = [...split.groups.keys()];
  const isNamed = (index: number) => split.groups[index]?.unnamedWorth === undefined;
  const wanted = Math.min(copies, split.room);
  // A single copy does equally well on a store without the label. Two or more prefer stores that labels separate.
  if (wanted <= 1) return share(split, fixed, indexes, wanted, spreads);
  const named = indexes.filter(isNamed);
  const room = named.reduce((sum, index) => sum + roomOf(split.groups[index]), 0);
  const unnamed = indexes.filter((index) => !isNamed(index));
  for (const index of unnamed) fixed[index] = Math.max(0, wanted - room);
  return share(split, fixed, named, Math.min(wanted, room), spreads);
}

function roomOf(group: Group | undefined): number {
  return group === undefined ? 0 : group.count * group.shape.room;
}

/** Distributes copies among the groups `among` in rounds, so that domains with room left differ by at most one copy. */
function share(
  split: Split,
  fixed: number[],
  among: readonly number[],
  copies: number,
  spreads: Spreads,
): Spread {
  let left = copies;
  for (let round = 1; left > 0; round++) {
    const open = among.filter((index) => (split.groups[index]?.shape.room ?? 0) >= round);
    const size = open.reduce((sum, index) => sum + (split.groups[index]?.count ?? 0), 0);
    if (size === 0) break;
    if (size > left) return lastRound(split, fixed, open, left, spreads);
    for (const index of open) fixed[index] = round;
    left -= size;
  }
  return settled(fixed);
}

function settled(fixed: readonly number[]): Spread {
  return { fixed, free: [], take: 0, even: true };
}

/** Places the last copies, which are fewer than the domains. Domains in which a copy adds most to the score come first. */
function lastRound(
  split: Split,
  fixed: number[],
  open: readonly number[],
  copies: number,
  spreads: Spreads,
): Spread {
  const worthOf = (index: number) => {
    const shape = split.groups[index]?.shape;
    const count = fixed[index] ?? 0;
    return shape === undefined ? 0 : spreads.score(shape, count + 1) - spreads.score(shape, count);
  };
  const worths = new Map(open.map((index) => [index, worthOf(index)]));
  let left = copies;
  for (const worth of [...new Set(worths.values())].sort((a, b) => b - a)) {
    const best = open.filter((index) => worths.get(index) === worth);
    const size = best.reduce((sum, index) => sum + (split.groups[index]?.count ?? 0), 0);
    if (size > left) return chosen(split, fixed, best, left);
    for (const index of best) fixed[index] = (fixed[index] ?? 0) + 1;
    left -= size;
    if (left === 0) break;
  }
  return settled(fixed);
}

function chosen(split: Split, fixed: readonly number[], among: readonly number[], take: number): Spread {
  const members = among.flatMap((index): (Member & { readonly index: number })[] => {
    const group = split.groups[index];
    if (group === undefined) return [];
    return [{ index, count: group.count, stores: group.shape.stores, fixed: fixed[index] ?? 0 }];
  });
  const { chances, take: rest, even } = selectionOf(members, take);
  const raised = [...fixed];
  const free: FreeGroup[] = [];
  members.forEach(({ index, count }, i) => {
    const chance = chances[i] ?? 0;
    if (chance === 1) raised[index] = (raised[index] ?? 0) + 1;
    else if (chance > 0) free.push({ group: index, count, chance });
  });
  return { fixed: raised, free, take: rest, even };
}
