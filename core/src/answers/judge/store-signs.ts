/** What keeps stores from being exchanged with others, beside the places that their labels name. */

import { matchesConstraints } from '../../engines/placement/label-constraint';
import { pairScore } from '../../engines/placement/location';
import type { Rule } from '../../engines/placement/model/rule';
import type { Store } from '../../engines/placement/model/store';
import { countTolerance } from '../../engines/placement/settle/follow-counts';
import { kindOf } from '../../engines/placement/settle/load';
import { fleetWithOtherBytes } from '../../model/capacity/other-bytes';
import { usualLoad } from '../../model/capacity/serving-load';
import { isForTiflash } from '../../model/description/classes';
import type { Description } from '../../model/description/describe';
import type { FailureDomain, FailureLevel, Members } from '../../model/description/failures/levels';
import type { Whereabouts } from '../../model/description/failures/whereabouts';
import { fullStores } from '../../model/description/store-disks';
import type { EmptyStores } from '../../simulator/pd/layout/sampled';
import type { PlacementNode, PlacementTree, StoreLocations } from './copies/placement-tree';

/**
 * Stores get one number where PD has counted about as many copies on them, from 0 for the fullest. All get 0 where it has not
 * counted. After a scale-out the new stores have their own.
 */
export function countGroups({ stores, peers }: Pick<EmptyStores, 'stores' | 'peers'>): readonly number[] {
  if (peers === undefined) return stores.map(() => 0);
  const groupOf = new Map<number, number>();
  let [group, most] = [-1, Number.POSITIVE_INFINITY];
  for (const count of peers.toSorted((a, b) => b - a)) {
    if (count < most * (1 - countTolerance)) [group, most] = [group + 1, count];
    groupOf.set(count, group);
  }
  return peers.map((count) => groupOf.get(count) ?? 0);
}

/** The rules that may use a store, its disk, its weights and its group of `counts`; empty for all where nothing sets any apart. */
export function signsOf(
  stores: readonly Store[],
  rules: readonly Rule[],
  counts: readonly number[],
): readonly string[] {
  return numbered(stores.map((store, at) => `${matchingRules(store, rules)} ${kindOf(store)} ${counts[at]}`));
}

/** A digit for each rule: 1 if it may use the store. */
function matchingRules(store: Store, rules: readonly Rule[]): string {
  return rules.map((rule) => (matchesConstraints(store, rule.labelConstraints) ? '1' : '0')).join('');
}

/** Rounds after which stores that still look alike are taken to be: more tell nothing new in practice. */
const rounds = 2;

/**
 * Tells stores apart by how near they are to which others, where the labels do not nest: a place in the tree then says
 * too little of them. Colour refinement: two stores stay alike while all that they are near to is alike.
 */
export function refined(signs: readonly string[], values: StoreLocations['values']): readonly string[] {
  let colours = signs;
  for (let round = 0; round < rounds; round++) {
    colours = numbered(
      values.map((location, store) => {
        const seen = new Map<string, number>();
        values.forEach((other, at) => {
          if (at === store) return;
          const key = `${pairScore(location, other)} ${colours[at]}`;
          seen.set(key, (seen.get(key) ?? 0) + 1);
        });
        const nearness = [...seen].map(([key, count]) => `${key}x${count}`).sort();
        return `${colours[store]} ${nearness.join(';')}`;
      }),
    );
  }
  return colours;
}

function numbered(signs: readonly string[]): readonly string[] {
  const numbers = new Map([...new Set(signs)].map((sign, at) => [sign, at]));
  return signs.map((sign) => (numbers.size <= 1 ? '' : `?#${numbers.get(sign)}`));
}

/** A tree knows the stores of one machine in one pool by one mark. */
export function distinguishes({ root, marks }: PlacementTree): boolean {
  const isPlain = (node: PlacementNode): boolean =>
    node.machines.every((machine) => new Set(machine.map((store) => marks[store])).size <= 1) &&
    node.children.every(isPlain);
  return isPlain(root);
}

/** Machines whose stores have different labels. */
export function tornMachines({
  values,
  machines,
  isolationIndex,
}: Omit<StoreLocations, 'marks'>): number[][] {
  const found = new Map<string, { readonly stores: number[]; readonly places: Set<string> }>();
  values.forEach((location, store) => {
    const machine = machines[store] ?? '';
    const known = found.get(machine) ?? { stores: [], places: new Set<string>() };
    const place = JSON.stringify(location);
    known.stores.push(store);
    // The isolation level alone minds the case.
    known.places.add(isolationIndex < 0 ? place.toLowerCase() : place);
    found.set(machine, known);
  });
  return [...found.values()].filter(({ places }) => places.size > 1).map(({ stores }) => stores);
}

/** Stores that are not simply up, as a dump says. */
export interface StoresByState {
  /** They have failed already, and fail with whatever else does. */
  readonly down: ReadonlySet<number>;
  /** They are being taken out: they serve, and get no copies any more. */
  readonly leaving: ReadonlySet<number>;
}

/** Whether a mark is that of a store on the torn machine of this index. */
export function isTorn(mark: string, machine: number): boolean {
  return mark.split('?')[0] === `t${machine}`;
}

/** Stores are not interchangeable where their machine is torn, their state differs, or it is not known where they stand. */
export function marksOf(
  { stores }: Whereabouts,
  levels: readonly FailureLevel[],
  torn: readonly (readonly number[])[],
  { down, leaving }: StoresByState,
  signs: readonly string[],
): string[] {
  const marks = stores.map(() => '');
  torn.forEach((machine, index) => {
    for (const store of machine) marks[store] = `t${index}`;
  });
  for (const store of down) marks[store] = `${marks[store] ?? ''}?down`;
  for (const store of leaving) marks[store] = `${marks[store] ?? ''}?leaving`;
  for (const { level, domains } of levels) {
    const unknown = new Set(domains.flatMap(({ perhaps }) => perhaps.stores));
    for (const store of unknown) marks[store] = `${marks[store] ?? ''}?${level}`;
  }
  return marks.map((mark, store) => `${mark}${signs[store] ?? ''}`);
}

/** For each member, what sets it apart from the others of its kind; empty where nothing sets any apart. */
export type MemberSigns = { readonly [Kind in keyof Members]: readonly string[] };

/**
 * The loss of a large node is not that of a small one, and one that is gone already cannot fail again. Data under other rules
 * takes room on the stores that those rules match, so it decides a repair too.
 */
export function memberSigns(where: Whereabouts, cluster: Description, gone: FailureDomain): MemberSigns {
  const groups = usualLoad(cluster).length > 0 ? fleetWithOtherBytes(cluster).groups : [];
  const hardware = new Map(
    groups.flatMap(({ machines, kind }) => machines.flat().map(({ id }) => [id, kind])),
  );
  const tiflashDisks = new Map(
    cluster.stores.flatMap(({ node, store }) =>
      node.role === 'tiflash' ? [[node.id, store.capacityBytes]] : [],
    ),
  );
  const rules = cluster.classes.flatMap((one) => one.rules).filter((rule) => !isForTiflash(rule));
  const matching = new Map(cluster.stores.map(({ node, store }) => [node.id, matchingRules(store, rules)]));
  // The loss of a full store takes its trouble away, and that of its neighbour does not.
  const full = new Set(fullStores(cluster).map(({ id }) => id));
  const of = (kind: keyof Members) => {
    const [certain, perhaps] = [new Set(gone[kind]), new Set(gone.perhaps[kind])];
    return numbered(
      where[kind].map(({ id, tiflashMode }, at) =>
        [
          certain.has(at),
          perhaps.has(at),
          hardware.get(id),
          tiflashMode,
          tiflashDisks.get(id),
          matching.get(id),
          full.has(id),
        ].join(),
      ),
    );
  };
  return {
    stores: of('stores'),
    tiflash: of('tiflash'),
    pd: of('pd'),
    tidb: of('tidb'),
    tiproxy: of('tiproxy'),
  };
}
