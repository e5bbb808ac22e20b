/**
 * Computes signs: short texts for what, besides location, keeps a store from being interchangeable with other stores.
 * A mark is a store's sign together with its state.
 */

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
import type { NodesByRole } from '../../model/description/failures/nodes-by-role';
import { fullStores } from '../../model/description/store-disks';
import type { EmptyStores } from '../../simulator/pd/layout/sampled';
import type { PlacementNode, PlacementTree, StoreLocations } from './copies/placement-tree';

/**
 * Returns a group number for each store, equal for stores with about as many copies, and 0 for the fullest. Without
 * counts from PD all numbers are 0. After a scale-out the new stores form their own group.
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

/** Returns each store's sign, from its matching rules, disk, weights and group in `counts`. All empty if none differs. */
export function signsOf(
  stores: readonly Store[],
  rules: readonly Rule[],
  counts: readonly number[],
): readonly string[] {
  return numbered(stores.map((store, at) => `${matchingRules(store, rules)} ${kindOf(store)} ${counts[at]}`));
}

/** Returns one digit for each rule: 1 if the rule may use the store. */
function matchingRules(store: Store, rules: readonly Rule[]): string {
  return rules.map((rule) => (matchesConstraints(store, rule.labelConstraints) ? '1' : '0')).join('');
}

/** The number of rounds of colour refinement. In practice, more rounds distinguish no further stores. */
const rounds = 2;

/**
 * Refines the signs by each store's distances to the other stores, for labels that do not nest into a tree. This is
 * colour refinement: two stores keep the same sign while their neighbourhoods are alike.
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

/** Returns true if all stores of a machine in a pool have the same mark. The tree keeps only one mark for a machine. */
export function distinguishes({ root, marks }: PlacementTree): boolean {
  const isPlain = (node: PlacementNode): boolean =>
    node.machines.every((machine) => new Set(machine.map((store) => marks[store])).size <= 1) &&
    node.children.every(isPlain);
  return isPlain(root);
}

/** Returns the stores of each machine whose stores have different labels. Such a machine is called torn. */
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
    // Only the isolation level is case-sensitive.
    known.places.add(isolationIndex < 0 ? place.toLowerCase() : place);
    found.set(machine, known);
  });
  return [...found.values()].filter(({ places }) => places.size > 1).map(({ stores }) => stores);
}

/** The indexes of the stores that a dump shows as down or leaving. */
export interface StoresByState {
  /** The stores that have already failed. They count as failed in every failure. */
  readonly down: ReadonlySet<number>;
  /** The stores that are being removed. They still serve, but receive no more copies. */
  readonly leaving: ReadonlySet<number>;
}

/** Returns true if a mark belongs to a store on the torn machine with this index. */
export function isTorn(mark: string, machine: number): boolean {
  return mark.split('?')[0] === `t${machine}`;
}

/** Returns each store's mark. Marks differ for a torn machine, another state, an unknown location or another sign. */
export function marksOf(
  { stores }: NodesByRole,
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

/** For each member, a sign that distinguishes it from others of its kind. All are empty if the members are alike. */
export type MemberSigns = { readonly [Kind in keyof Members]: readonly string[] };

/**
 * Returns the signs of all members. A large node differs from a small one, and a node that is down cannot fail again.
 * Data under other rules takes room on the stores that those rules match, so the matching rules count too.
 */
export function memberSigns(where: NodesByRole, cluster: Description, gone: FailureDomain): MemberSigns {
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
  // Losing a full store removes its problem, while losing another store does not, so full stores are distinct.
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
