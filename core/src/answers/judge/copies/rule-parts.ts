/** Models the copies of one placement rule: the stores that the rule may use, nested by the rule's location labels. */

import { matchesConstraints } from '../../../engines/placement/label-constraint';
import type { Rule } from '../../../engines/placement/model/rule';
import type { Store } from '../../../engines/placement/model/store';
import { failedCopies } from './failed-copies';
import { hitOf } from './hit';
import { type PlacementTree, placementTree, type StoreLocations } from './placement-tree';
import { type Extremes, extremesOf } from './shares';
import { Spreads } from './spread';

export interface RulePart {
  readonly rule: Rule;
  /** Whether the rule's peers vote and hold data. A learner does not vote, and a witness holds no data. */
  readonly votes: boolean;
  readonly hasData: boolean;
  /** The indexes of the stores that the rule may use. */
  readonly members: ReadonlySet<number>;
  readonly locations: StoreLocations;
  readonly tree: PlacementTree;
  readonly spreads: Spreads;
  /** The number of copies that the rule requires, and the number that PD can place. */
  readonly copies: number;
  readonly placed: number;
  /** The index of the isolation level among the location labels, or -1 if there is none. */
  readonly isolationIndex: number;
}

/** Builds the model of a rule. `locationsFor` locates the stores by a list of labels and an isolation index, or -1. */
export function rulePart(
  rule: Rule,
  stores: readonly Store[],
  locationsFor: (labels: readonly string[], isolationIndex: number) => StoreLocations,
  allowsWitness: boolean,
): RulePart {
  const isolationIndex = isolationIndexOf(rule);
  const locations = locationsFor(rule.locationLabels, isolationIndex);
  const members = [...stores.keys()].filter((at) => matchesConstraints(stores[at], rule.labelConstraints));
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
    placed: Math.min(rule.count, tree.root.shape.room),
    isolationIndex,
  };
}

/** Returns the index of the isolation level, or -1 for none. As in PD, an unlisted level counts as the coarsest label. */
export function isolationIndexOf({ isolationLevel, locationLabels }: Rule): number {
  if (isolationLevel === '' || locationLabels.length === 0) return -1;
  return Math.max(0, locationLabels.indexOf(isolationLevel));
}

/** Returns true if the probabilities are exact: no label is missing, and PD never chooses among unequal domains. */
export function isExact({ tree, spreads, placed }: RulePart): boolean {
  return tree.exact && spreads.isEven(tree.root.shape, placed);
}

/** Returns the probabilities that 0, 1, 2… copies of the rule are on failed stores. */
export function chancesOf(part: RulePart, failed: ReadonlySet<number>): number[] {
  return failedCopies(part.tree.root, hitOf(part.tree, failed), part.placed, part.spreads);
}

/** Returns the fewest and the most copies of the rule that can be on failed stores. `freely` ignores the locations. */
export function boundsOf(part: RulePart, failed: ReadonlySet<number>, freely: boolean): Extremes {
  if (freely || !part.tree.exact) {
    const gone = [...failed].filter((store) => part.members.has(store)).length;
    const left = part.members.size - gone;
    return { least: Math.max(0, part.placed - left), most: Math.min(gone, part.placed) };
  }
  return extremesOf(chancesOf(part, failed));
}

/**
 * Returns how many copies of these rules can be placed on the remaining stores. Rules that may use the same stores
 * compete for them, because a store holds at most one copy of a Region.
 */
export function copiesWithStores(parts: readonly RulePart[], gone: ReadonlySet<number>): number {
  const wanted = parts.reduce((sum, { copies }) => sum + copies, 0);
  const open = parts.map(({ members }) => [...members].filter((store) => !gone.has(store)));
  if (open.every((stores) => stores.length >= wanted)) return wanted;
  const seats = parts.flatMap(({ copies }, at) => new Array<readonly number[]>(copies).fill(open[at] ?? []));
  const takenBy = new Map<number, readonly number[]>();
  // A copy takes an occupied store if the occupant can move to another store (Kuhn's matching algorithm).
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
