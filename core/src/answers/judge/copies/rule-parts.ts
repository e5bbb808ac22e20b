/** Models the copies of one placement rule: the stores that the rule may use, nested by the rule's location labels. */

import { matchesConstraints } from '../../../engines/placement/label-constraint';
import { isolationIndexOf } from '../../../engines/placement/location';
import type { PdRule } from '../../../engines/placement/model/rule';
import type { Store } from '../../../engines/placement/model/store';
import { failedCopies } from './failed-copies';
import { hitOf } from './hit';
import { type PlacementTree, placementTree, type StoreLocations } from './placement-tree';
import { type Extremes, extremesOf } from './shares';
import { Spreads } from './spread';

/** The part of a Region's copies that one placement rule governs. Stores are identified by index. */
export interface RulePart {
  readonly rule: PdRule;
  /** Whether the rule's peers vote and hold data. A learner does not vote, and a witness holds no data. */
  readonly votes: boolean;
  readonly hasData: boolean;
  /** The indexes of the stores that the rule may use. */
  readonly members: ReadonlySet<number>;
  readonly locations: StoreLocations;
  /** The rule's stores, nested by their location labels. */
  readonly tree: PlacementTree;
  /** Computes how PD spreads copies over the domains of `tree`. */
  readonly spreads: Spreads;
  /** The number of copies that the rule requires, and the number that PD can place. */
  readonly copies: number;
  readonly placed: number;
  /** The index of the isolation level among the location labels, or -1 if there is none. */
  readonly isolationIndex: number;
}

/** Builds the model of a rule. `locationsFor` returns the stores' locations for the rule's location labels. */
export function rulePart(
  rule: PdRule,
  stores: readonly Store[],
  locationsFor: (labels: readonly string[], isolationIndex: number) => StoreLocations,
  allowsWitness: boolean,
): RulePart {
  const isolationIndex = isolationIndexOf(rule);
  const locations = locationsFor(rule.locationLabels, isolationIndex);
  const members = [...stores.keys()].filter((index) =>
    matchesConstraints(stores[index], rule.labelConstraints),
  );
  const tree = placementTree(locations, members);
  return {
    rule,
    votes: rule.role !== 'learner',
    hasData: !(rule.isWitness && allowsWitness),
    members: new Set(members),
    locations,
    tree,
    spreads: new Spreads(),
    copies: rule.count,
    // `room` is the number of copies of one Region that the tree can hold.
    placed: Math.min(rule.count, tree.root.shape.room),
    isolationIndex,
  };
}

/** Returns true if a rule may use a store that another of `parts` may use too. */
export function sharesStores(part: RulePart, parts: readonly RulePart[]): boolean {
  return parts.some((other) => other !== part && [...other.members].some((store) => part.members.has(store)));
}

/** Returns true if only some stores have a value for one of the rule's location labels. */
export function lacksLabels({ locations: { values } }: RulePart): boolean {
  return values.some((labels) =>
    labels.some((value, level) => (value === '') !== (values[0]?.[level] === '')),
  );
}

/** Returns the probabilities that 0, 1, 2… copies of the rule are on failed stores. */
export function failedCopyChances(part: RulePart, failed: ReadonlySet<number>): number[] {
  return failedCopies(part.tree.root, hitOf(part.tree, failed), part.placed, part.spreads);
}

/** Returns the fewest and the most copies of the rule that can be on failed stores. */
export function failedCopyBounds(
  part: RulePart,
  failed: ReadonlySet<number>,
  ignoresLocations: boolean,
): Extremes {
  if (ignoresLocations || !part.tree.exact) {
    const failedCount = [...failed].filter((store) => part.members.has(store)).length;
    const survivorCount = part.members.size - failedCount;
    return { least: Math.max(0, part.placed - survivorCount), most: Math.min(failedCount, part.placed) };
  }
  return extremesOf(failedCopyChances(part, failed));
}

/**
 * Returns how many copies of these rules can be placed on the stores that are not excluded. Rules that may use the
 * same stores compete for them, because a store holds at most one copy of a Region.
 */
export function placeableCopies(parts: readonly RulePart[], excludedStores: ReadonlySet<number>): number {
  const wanted = parts.reduce((sum, { copies }) => sum + copies, 0);
  const usableStoresByRule = parts.map(({ members }) =>
    [...members].filter((store) => !excludedStores.has(store)),
  );
  if (usableStoresByRule.every((stores) => stores.length >= wanted)) return wanted;
  // Each copy is represented by the list of the stores that it may use.
  const copiesToPlace = parts.flatMap(({ copies }, index) =>
    new Array<readonly number[]>(copies).fill(usableStoresByRule[index] ?? []),
  );
  const occupantByStore = new Map<number, readonly number[]>();
  // A copy takes an occupied store if the occupant can move to another store (Kuhn's matching algorithm).
  const tryToPlace = (stores: readonly number[], tried: Set<number>): boolean =>
    stores.some((store) => {
      if (tried.has(store)) return false;
      tried.add(store);
      const occupant = occupantByStore.get(store);
      if (occupant !== undefined && !tryToPlace(occupant, tried)) return false;
      occupantByStore.set(store, stores);
      return true;
    });
  return copiesToPlace.filter((stores) => tryToPlace(stores, new Set())).length;
}
