/** Computes how much data each store holds and leads once PD has balanced. An amount of 1 is one copy of all data. */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import type { CopyRule } from './copy-rules';
import { type Group, ownValue, type Process } from './fleet';
import { levelOut, type Taker } from './level-out';

/** The same store on each machine of a group. */
export interface Stores {
  readonly group: Group;
  readonly process: Process;
}

/** What one store holds, by rule. */
export type Holding = Map<CopyRule, number>;

export interface SpreadOptions {
  /** True to divide in proportion to the disks, as PD does for full stores. False for equal amounts, as for empty stores. */
  readonly byDisk: boolean;
  /** True if space is short, so that PD gives up all isolation except `isolation-level`. */
  readonly isCrowded: boolean;
  /** True to put at most one copy of a Region on a machine, for each rule that has enough machines. */
  readonly separatesMachines?: boolean;
}

interface Leaf extends Stores {
  readonly weight: number;
  readonly holding: Holding;
  held: number;
}

/** A node of the location tree: `count` equal places or stores. The other fields describe one of them. */
interface Branch {
  readonly count: number;
  /** The most copies of one Region that the branch can hold. */
  readonly slots: number;
  readonly weight: number;
  readonly held: number;
  readonly children: readonly Branch[];
  readonly leaf: Leaf | undefined;
}

/** The number of passes if rules share stores. Each pass places every rule again, given the copies of the others. */
const sweeps = 3;

/** Returns the copies on each of these stores. Copies for which a rule has no place are left out. */
export function spreadCopies(
  stores: readonly Stores[],
  rules: readonly CopyRule[],
  options: SpreadOptions,
): Holding[] {
  const leaves = stores.map(
    ({ group, process: store }): Leaf => ({
      group,
      process: store,
      weight: options.byDisk ? store.diskWeight : 1,
      holding: new Map(),
      held: 0,
    }),
  );
  const choices = rules
    .map((rule, index) => ({ rule, own: leaves.filter(({ process: store }) => store.rules.includes(index)) }))
    .filter(({ own }) => own.length > 0)
    .sort((a, b) => a.own.length - b.own.length);
  const overlap = leaves.some(({ process: store }) => store.rules.length > 1);
  for (let sweep = 0; sweep < (overlap ? sweeps : 1); sweep++) {
    for (const { rule, own } of choices) {
      for (const leaf of own) leaf.held -= leaf.holding.get(rule) ?? 0;
      let root = branch(1, branchesOf(own, rule, 0, options), false);
      if (options.separatesMachines && root.slots < rule.count)
        root = branch(1, branchesOf(own, rule, 0, { ...options, separatesMachines: false }), false);
      distribute(root, Math.min(rule.count, root.slots), rule, options.isCrowded);
    }
  }
  return leaves.map(({ holding }) => holding);
}

function branch(count: number, children: readonly Branch[], takesOne: boolean): Branch {
  let slots = 0;
  let weight = 0;
  let held = 0;
  for (const child of children) {
    slots += child.count * child.slots;
    weight += child.count * child.weight;
    held += child.count * child.held;
  }
  return { count, children, slots: takesOne ? 1 : slots, weight, held, leaf: undefined };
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
      ? machinesOf(leaves, true)
      : leaves.map((leaf) => storeOf(leaf, leaf.group.count));
  const isIsolated = depth === rule.locationLabels.indexOf(rule.isolationLevel);
  const branches: Branch[] = [];
  groupBy(leaves, ({ process: { labels } }) => labels.get(key)?.toLowerCase()).forEach((own, value) => {
    if (value === ownValue) branches.push(...machinesOf(own, separatesMachines || isIsolated));
    else {
      const children = branchesOf(own, rule, depth + 1, options);
      if (value === undefined || (options.isCrowded && !isIsolated)) branches.push(...children);
      else branches.push(branch(1, children, isIsolated));
    }
  });
  return branches;
}

function machinesOf(leaves: readonly Leaf[], takesOne: boolean): Branch[] {
  return [...groupBy(leaves, ({ group }) => group).values()].map((same) =>
    branch(
      same[0].group.count,
      same.map((leaf) => storeOf(leaf, 1)),
      takesOne,
    ),
  );
}

function storeOf(leaf: Leaf, count: number): Branch {
  return { count, children: [], slots: 1, weight: leaf.weight, held: leaf.held, leaf };
}

/** Divides the mean number of `copies` that a Region has in a branch among the branch's children, recursively. */
function distribute({ children, leaf }: Branch, copies: number, rule: CopyRule, isCrowded: boolean): void {
  if (leaf !== undefined) {
    leaf.holding.set(rule, copies * rule.share);
    leaf.held += copies * rule.share;
    return;
  }
  // With 1.25 copies, a quarter of the Regions have two here.
  const whole = Math.floor(copies);
  const fewer = deepest(children, whole);
  const more = deepest(children, whole + 1);
  const bound = (slots: number, less: number) =>
    (1 + whole - copies) * Math.min(slots, Math.max(0, fewer - less)) +
    (copies - whole) * Math.min(slots, Math.max(0, more - less));
  const takers = children.map(({ count, weight, held, slots }) => ({
    count,
    weight,
    held: held / rule.share,
    least: isCrowded ? 0 : bound(slots, 1),
    most: isCrowded ? slots : bound(slots, 0),
  }));
  let parts = levelOut(takers, copies);
  if (!isCrowded && parts.some((part) => part > 1)) {
    const open = takers.map((taker, at) =>
      withoutSaturated(taker, children[at]?.children ?? [], parts[at] ?? 0, rule),
    );
    if (open.some((taker, at) => taker !== takers[at])) parts = levelOut(open, copies);
  }
  let at = 0;
  for (const child of children) distribute(child, parts[at++] ?? 0, rule, isCrowded);
}

/**
 * Removes the saturated children from a taker. A large rack may hold a copy of every Region and still be emptier than
 * its zone. More copies in the zone then fill only the other racks, so only their weight counts.
 */
function withoutSaturated(
  taker: Taker,
  inside: readonly Branch[],
  copies: number,
  { share }: CopyRule,
): Taker {
  const level = (taker.held + copies) / taker.weight;
  const depth = deepest(inside, Math.ceil(copies));
  let { weight, held } = taker;
  for (const child of inside) {
    const most = child.held / share + Math.min(child.slots, depth);
    if (level * child.weight <= most + 1e-9) continue;
    weight -= child.count * child.weight;
    held -= child.count * most;
  }
  return weight === taker.weight || weight <= 0 ? taker : { ...taker, weight, held };
}

/**
 * Returns the most copies of a Region in one child. PD's isolation score is highest when the children differ by at
 * most one. Source: tikv/pd pkg/schedule/placement/fit.go, isolationScore.
 */
export function deepest(children: readonly Pick<Branch, 'count' | 'slots'>[], copies: number): number {
  let depth = 0;
  for (let placed = 0; placed < copies; depth++) {
    const before = placed;
    for (const { count, slots } of children) if (slots > depth) placed += count;
    if (placed === before) break;
  }
  return depth;
}

/** Returns each store's fraction of all leaders. PD balances leaders by count, among the copies that may lead. */
export function spreadLeaders(
  stores: readonly Stores[],
  holdings: readonly Holding[],
  rules: readonly CopyRule[],
): number[] {
  const usable = rules.filter(
    (rule) => Number.isFinite(rule.leads) && holdings.some((holding) => holding.get(rule)),
  );
  const choices = [...groupBy(usable, ({ dataClass }) => dataClass).values()].map((own) => {
    const leading = own.filter(({ leads }) => own.every((other) => leads <= other.leads));
    const most = stores.map((_, at) => sum(leading.map((rule) => holdings[at]?.get(rule) ?? 0)));
    return { share: own[0].share, most, width: most.filter((amount) => amount > 0).length };
  });
  let leaders = stores.map(() => 0);
  for (const { share, most } of choices.sort((a, b) => a.width - b.width)) {
    const takers = stores.map(({ group }, at) => ({
      count: group.count,
      weight: 1,
      held: leaders[at] ?? 0,
      least: 0,
      most: most[at] ?? 0,
    }));
    leaders = levelOut(takers, share).map((part, at) => part + (takers[at]?.held ?? 0));
  }
  return leaders;
}
