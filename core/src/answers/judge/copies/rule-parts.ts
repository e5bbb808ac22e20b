/** The copies that one placement rule asks for, on the stores that it may use, nested by its own location labels. */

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
  /** A learner has no voice, a witness no data. */
  readonly votes: boolean;
  readonly hasData: boolean;
  /** Stores that it may use. */
  readonly members: ReadonlySet<number>;
  readonly locations: StoreLocations;
  readonly tree: PlacementTree;
  readonly spreads: Spreads;
  /** Copies that are wanted, and that find a place. */
  readonly copies: number;
  readonly placed: number;
  /** -1 where none is in force. */
  readonly isolationIndex: number;
}

/** `locationsFor`: the stores by a list of location labels, with an isolation level that may be none. */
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

/** A level that is none of the location labels counts as the coarsest, as in PD; -1 for none. */
export function isolationIndexOf({ isolationLevel, locationLabels }: Rule): number {
  if (isolationLevel === '' || locationLabels.length === 0) return -1;
  return Math.max(0, locationLabels.indexOf(isolationLevel));
}

/** No choice among unequal domains and no missing label: the chances of failed copies are exact. */
export function isExact({ tree, spreads, placed }: RulePart): boolean {
  return tree.exact && spreads.isEven(tree.root.shape, placed);
}

/** Chances of 0, 1, 2… failed copies of the rule. */
export function chancesOf(part: RulePart, failed: ReadonlySet<number>): number[] {
  return failedCopies(part.tree.root, hitOf(part.tree, failed), part.placed, part.spreads);
}

/** The fewest and the most copies of the rule that can be on failed stores: `freely`, however near to one another. */
export function boundsOf(part: RulePart, failed: ReadonlySet<number>, freely: boolean): Extremes {
  if (freely || !part.tree.exact) {
    const gone = [...failed].filter((store) => part.members.has(store)).length;
    const left = part.members.size - gone;
    return { least: Math.max(0, part.placed - left), most: Math.min(gone, part.placed) };
  }
  return extremesOf(chancesOf(part, failed));
}

/** Rules that may use the same stores take them from one another: a store holds one copy of a Region at most. */

/** Returns how many copies of all these rules find a store of their own among those that are left. Rules may compete for stores. */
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
