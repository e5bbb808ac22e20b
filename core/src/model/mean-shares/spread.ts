/**
 * Computes each store's share of the data and of the leaders after PD has balanced the cluster. An amount of 1 is one
 * copy of all data. For each rule, the stores form a tree by their location labels, and the rule's copies are divided
 * from the root down.
 */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { maxCopiesPerChild } from '../../engines/placement/copies-per-child';
import type { CopyRule } from './copy-rule';
import { divideToEqualFill, type Taker } from './level-out';
import { uniqueLabelValue } from './unique-label';

/** `group.count` equal stores, each on a machine of its own. Stores with the same `group` share their machines. */
export interface EqualStores {
  readonly group: { readonly count: number };
  readonly process: {
    /** The label values by their key in lower case. */
    readonly labels: ReadonlyMap<string, string>;
    /** The indexes of the rules that may put copies on the store. */
    readonly rules: readonly number[];
    readonly diskWeight: number;
  };
}

/** What one store holds, by rule. */
export type CopiesByRule = Map<CopyRule, number>;

export interface SpreadOptions {
  /** True to divide in proportion to the disks, as PD does for full stores. False for equal amounts, as for empty stores. */
  readonly byDisk: boolean;
  /** The weight of each store, in place of its disk. */
  readonly weights?: readonly number[] | undefined;
  /** True if space is short, so that PD gives up all isolation except `isolation-level`. */
  readonly isCrowded: boolean;
  /** True to put at most one copy of a Region on a machine, for each rule that has enough machines. */
  readonly separatesMachines?: boolean;
}

/** A store with the copies assigned so far. `held` is the sum of `holding`, and `weight` is its relative size. */
interface Leaf extends EqualStores {
  readonly weight: number;
  readonly holding: CopiesByRule;
  held: number;
  /** The fraction of the Regions of which the store can still take a copy. */
  room: number;
}

/**
 * A subtree of the location tree: `count` equal domains, machines or stores. The other fields describe a single one
 * of these.
 */
interface Branch {
  readonly count: number;
  /** The most copies of one Region that the branch can hold. */
  readonly slots: number;
  /** The slots that the Region's other rules leave free, as a mean over all Regions. */
  readonly room: number;
  /** `weight` and `held` are the sums over the stores in the branch. */
  readonly weight: number;
  readonly held: number;
  readonly children: readonly Branch[];
  readonly leaf: Leaf | undefined;
}

/** The number of passes if rules share stores. Each pass places every rule again, given the copies of the others. */
const passCount = 3;

const roundingError = 1e-9;

/** Returns the copies on each of these stores. Copies for which a rule has no store are left out. */
export function spreadCopies(
  stores: readonly EqualStores[],
  rules: readonly CopyRule[],
  options: SpreadOptions,
): CopiesByRule[] {
  const leaves = stores.map(
    ({ group, process: store }, index): Leaf => ({
      group,
      process: store,
      weight: options.weights?.[index] ?? (options.byDisk ? store.diskWeight : 1),
      holding: new Map(),
      held: 0,
      room: 1,
    }),
  );
  // Pair each rule with the stores that it may use. The rules with the fewest stores come first, because they have the
  // least choice.
  const leavesByRule = rules
    .map((rule, index) => ({
      rule,
      ruleLeaves: leaves.filter(({ process: store }) => store.rules.includes(index)),
    }))
    .filter(({ ruleLeaves }) => ruleLeaves.length > 0)
    .sort((a, b) => a.ruleLeaves.length - b.ruleLeaves.length);
  const rulesShareStores = leaves.some(({ process: store }) => store.rules.length > 1);
  for (let pass = 0; pass < (rulesShareStores ? passCount : 1); pass++)
    for (const { rule, ruleLeaves } of leavesByRule) placeRule(rule, ruleLeaves, options);
  // A store holds at most one copy of a Region, however many rules of the Region may use it. The surplus goes to the
  // rule's other stores.
  for (const { rule, ruleLeaves } of rulesShareStores ? leavesByRule : []) {
    for (const leaf of ruleLeaves) leaf.room = roomFor(rule, leaf.holding);
    if (ruleLeaves.some(({ holding, room }) => (holding.get(rule) ?? 0) > room * rule.share + roundingError))
      placeRule(rule, ruleLeaves, options);
  }
  return leaves.map(({ holding }) => holding);
}

/** Divides a rule's copies anew among its stores, given the copies of the other rules. */
function placeRule(rule: CopyRule, leaves: readonly Leaf[], options: SpreadOptions): void {
  for (const leaf of leaves) leaf.held -= leaf.holding.get(rule) ?? 0;
  let root = branch(1, branchesOf(leaves, rule, 0, options), false);
  // If the rule has too few machines for its copies, let the copies share machines.
  if (options.separatesMachines && root.room < rule.count - roundingError)
    root = branch(1, branchesOf(leaves, rule, 0, { ...options, separatesMachines: false }), false);
  distribute(root, Math.min(rule.count, root.room), rule, options.isCrowded);
}

/** Returns the fraction of a rule's Regions of which a store holds no copy under the rules that were placed before it. */
function roomFor(rule: CopyRule, holding: CopiesByRule): number {
  let room = 1;
  for (const [earlier, copies] of holding) {
    if (earlier === rule) break;
    if (earlier.dataClass === rule.dataClass) room -= copies / rule.share;
  }
  return Math.max(0, room);
}

function branch(count: number, children: readonly Branch[], holdsAtMostOneCopy: boolean): Branch {
  let slots = 0;
  let room = 0;
  let weight = 0;
  let held = 0;
  for (const child of children) {
    slots += child.count * child.slots;
    room += child.count * child.room;
    weight += child.count * child.weight;
    held += child.count * child.held;
  }
  if (holdsAtMostOneCopy) slots = 1;
  return { count, children, slots, room: Math.min(room, slots), weight, held, leaf: undefined };
}

/** Builds the tree of the rule's location labels from `depth` down. */
function branchesOf(
  leaves: readonly Leaf[],
  rule: CopyRule,
  depth: number,
  options: SpreadOptions,
): Branch[] {
  const key = rule.locationLabels[depth]?.toLowerCase();
  const { separatesMachines = false } = options;
  if (key === undefined)
    return separatesMachines
      ? machineBranches(leaves, true)
      : leaves.map((leaf) => storeBranch(leaf, leaf.group.count));
  const isIsolated = depth === rule.locationLabels.indexOf(rule.isolationLevel);
  const branches: Branch[] = [];
  groupBy(leaves, ({ process: { labels } }) => labels.get(key)?.toLowerCase()).forEach(
    (domainLeaves, labelValue) => {
      // This label value stands for a host name that is different on each machine, so each machine is a branch.
      if (labelValue === uniqueLabelValue)
        branches.push(...machineBranches(domainLeaves, separatesMachines || isIsolated));
      else {
        const children = branchesOf(domainLeaves, rule, depth + 1, options);
        // A domain gets no branch of its own if its stores lack the label, or if PD gives up isolation on this level.
        if (labelValue === undefined || (options.isCrowded && !isIsolated)) branches.push(...children);
        else branches.push(branch(1, children, isIsolated));
      }
    },
  );
  return branches;
}

function machineBranches(leaves: readonly Leaf[], holdsAtMostOneCopy: boolean): Branch[] {
  return [...groupBy(leaves, ({ group }) => group).values()].map((groupLeaves) =>
    branch(
      groupLeaves[0].group.count,
      groupLeaves.map((leaf) => storeBranch(leaf, 1)),
      holdsAtMostOneCopy,
    ),
  );
}

function storeBranch(leaf: Leaf, count: number): Branch {
  return { count, children: [], slots: 1, room: leaf.room, weight: leaf.weight, held: leaf.held, leaf };
}

/**
 * Divides `copies` among the children of a branch, recursively. `copies` is a mean over all Regions: 1.25 means that
 * three quarters of the Regions have one copy in this branch, and a quarter have two.
 */
function distribute({ children, leaf }: Branch, copies: number, rule: CopyRule, isCrowded: boolean): void {
  if (leaf !== undefined) {
    leaf.holding.set(rule, copies * rule.share);
    leaf.held += copies * rule.share;
    return;
  }
  // Most machines have a single store, which takes all of their copies.
  const only = children.length === 1 ? children[0] : undefined;
  if (only?.leaf !== undefined && only.count === 1) {
    distribute(only, Math.min(copies, only.room), rule, isCrowded);
    return;
  }
  // The bounds of each child are interpolated between those for the whole numbers below and above `copies`.
  const wholeCopies = Math.floor(copies);
  const [below, above] = [boundReader(children, wholeCopies), boundReader(children, Math.ceil(copies))];
  const meanBound = (child: Branch, bound: Bound) =>
    Math.min(
      child.room,
      (1 + wholeCopies - copies) * below(child, bound) + (copies - wholeCopies) * above(child, bound),
    );
  // If other rules have taken the places of an even spread, the remaining copies go wherever there is room.
  const isDisplaced =
    children.some(({ room, slots }) => room < slots) &&
    sum(children.map((child) => child.count * meanBound(child, 'most'))) < copies - roundingError;
  // Each child takes a part of the copies between its `least` and `most`, so that all become equally full.
  const takers = children.map((child) => ({
    count: child.count,
    weight: child.weight,
    held: child.held / rule.share,
    least: isCrowded ? 0 : meanBound(child, isDisplaced ? 'most' : 'least'),
    most: isCrowded || isDisplaced ? child.room : meanBound(child, 'most'),
  }));
  let parts = divideToEqualFill(takers, copies);
  // If a child gets more than one copy, some of its own children may be saturated, that is, unable to take more copies.
  // Divide again without them.
  if (!isCrowded && parts.some((part) => part > 1)) {
    const unsaturatedTakers = takers.map((taker, index) =>
      withoutSaturated(taker, children[index]?.children ?? [], parts[index] ?? 0, rule),
    );
    if (unsaturatedTakers.some((taker, index) => taker !== takers[index]))
      parts = divideToEqualFill(unsaturatedTakers, copies);
  }
  let index = 0;
  for (const child of children) distribute(child, parts[index++] ?? 0, rule, isCrowded);
}

type Bound = 'least' | 'most';

/**
 * Returns a function that gives the fewest or the most of a Region's `copies` that a child gets. PD spreads them evenly.
 * If that leaves extra copies, they go where the finer levels keep them furthest apart: a zone with two racks takes a
 * second copy before a zone with one rack does.
 */
function boundReader(children: readonly Branch[], copies: number): (child: Branch, bound: Bound) => number {
  const maxPerChild = maxCopiesPerChild(children, copies);
  if (maxPerChild <= 1) return ({ slots }, bound) => (bound === 'most' ? Math.min(slots, maxPerChild) : 0);
  const worst = crowdingAmong(children, copies).at(-1) ?? 0;
  return (child, bound) =>
    crowdingIn(child, maxPerChild).filter(
      (crowding) => crowding < worst || (bound === 'most' && crowding === worst),
    ).length;
}

/**
 * Returns how near the first, second and each further copy in a branch comes to the earlier ones. As in PD's isolation
 * score, sharing a domain counts a hundred times as much as sharing one of its parts.
 */
function crowdingIn({ children, slots }: Branch, copies: number): number[] {
  const count = Math.min(copies, slots);
  if (count <= 1) return count === 1 ? [0] : [];
  return crowdingAmong(children, count).map((crowding, earlierCopies) => earlierCopies + crowding / 100);
}

/** Returns the crowding of the best places for `copies` among these branches, the lowest first. */
function crowdingAmong(branches: readonly Branch[], copies: number): number[] {
  const maxPerBranch = maxCopiesPerChild(branches, copies);
  if (maxPerBranch <= 1) return new Array<number>(copies).fill(0);
  const places: number[] = [];
  for (const one of branches)
    for (const crowding of crowdingIn(one, maxPerBranch))
      for (let equal = 0; equal < one.count; equal++) places.push(crowding);
  return places.sort((a, b) => a - b).slice(0, copies);
}

/**
 * Subtracts the weight and the copies of a taker's saturated children. For example, a large rack may hold a copy of
 * every Region and still be emptier than the rest of its zone. Further copies in the zone then go only to the other
 * racks, so only their weight counts.
 */
function withoutSaturated(
  taker: Taker,
  children: readonly Branch[],
  copies: number,
  { share }: CopyRule,
): Taker {
  const fill = (taker.held + copies) / taker.weight;
  const maxPerChild = maxCopiesPerChild(children, Math.ceil(copies));
  let { weight, held } = taker;
  for (const child of children) {
    const maxHeld = child.held / share + Math.min(child.slots, maxPerChild);
    if (fill * child.weight <= maxHeld + roundingError) continue;
    weight -= child.count * child.weight;
    held -= child.count * maxHeld;
  }
  return weight === taker.weight || weight <= 0 ? taker : { ...taker, weight, held };
}

/**
 * Returns each store's fraction of all leaders. PD balances leaders by count, among the copies that may lead. The
 * data classes with the fewest possible leader stores are divided first.
 */
export function spreadLeaders(
  stores: readonly EqualStores[],
  holdings: readonly CopiesByRule[],
  rules: readonly CopyRule[],
): number[] {
  const rulesThatMayLead = rules.filter(
    (rule) => Number.isFinite(rule.leaderPriority) && holdings.some((holding) => holding.get(rule)),
  );
  const dataClasses = [...groupBy(rulesThatMayLead, ({ dataClass }) => dataClass).values()].map(
    (classRules) => {
      // Leaders come only from the rules with the lowest `leaderPriority`. A store cannot have more leaders than it has
      // copies under those rules.
      const leadingRules = classRules.filter(({ leaderPriority }) =>
        classRules.every((other) => leaderPriority <= other.leaderPriority),
      );
      const maxLeaders = stores.map((_, index) =>
        sum(leadingRules.map((rule) => holdings[index]?.get(rule) ?? 0)),
      );
      return {
        share: classRules[0].share,
        most: maxLeaders,
        storeCount: maxLeaders.filter((amount) => amount > 0).length,
      };
    },
  );
  let leaders = stores.map(() => 0);
  for (const { share, most: maxLeaders } of dataClasses.sort((a, b) => a.storeCount - b.storeCount)) {
    const takers = stores.map(({ group }, index) => ({
      count: group.count,
      weight: 1,
      held: leaders[index] ?? 0,
      least: 0,
      most: maxLeaders[index] ?? 0,
    }));
    leaders = divideToEqualFill(takers, share).map((part, index) => part + (takers[index]?.held ?? 0));
  }
  return leaders;
}
