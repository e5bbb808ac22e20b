/**
 * Finds out which stores are interchangeable. Stores are identified by index. The terms are:
 * - A *signature* is a short text. Two stores have the same signature if they differ only in their location.
 * - A *tag* is a store's signature together with its state, such as down or leaving.
 */

import { matchesConstraints } from '../../engines/placement/label-constraint';
import { pairScore } from '../../engines/placement/location';
import type { PdRule } from '../../engines/placement/model/rule';
import type { Store } from '../../engines/placement/model/store';
import { countTolerance } from '../../engines/placement/settle/follow-counts';
import { regionScoreKeyOf } from '../../engines/placement/settle/load';
import { fleetWithOtherBytes } from '../../model/capacity/other-bytes';
import { usagesWithAllNodes } from '../../model/capacity/serving-load';
import { isForTiflash } from '../../model/description/classes';
import type { Description } from '../../model/description/describe';
import type { FailureDomain, FailureLevel, Members } from '../../model/description/failures/levels';
import type { NodesByRole } from '../../model/description/failures/nodes-by-role';
import type { Node } from '../../model/description/nodes';
import { refusingStores } from '../../model/disks/fills';
import { usedServers } from '../../model/network/application';
import type { EmptyStores } from '../../simulator/pd/layout/sampled';
import { mayBusyLink } from '../conditions/busy-link';
import type { PlacementNode, PlacementTree, StoreLocations } from './copies/placement-tree';

/**
 * Groups stores with similar numbers of copies, and returns each store's group number. Group 0 has the most copies.
 * After a scale-out, for example, the new stores form their own group. `peers` has PD's count of copies for each store.
 * Without it, all stores are in group 0.
 */
export function countGroups({ stores, peers }: Pick<EmptyStores, 'stores' | 'peers'>): readonly number[] {
  if (peers === undefined) return stores.map(() => 0);
  const groupOf = new Map<number, number>();
  let [group, groupMaxCount] = [-1, Number.POSITIVE_INFINITY];
  for (const count of peers.toSorted((a, b) => b - a)) {
    if (count < groupMaxCount * (1 - countTolerance)) [group, groupMaxCount] = [group + 1, count];
    groupOf.set(count, group);
  }
  return peers.map((count) => groupOf.get(count) ?? 0);
}

/**
 * Returns each store's signature. It covers the matching rules, the disk, the weights and the store's group in
 * `countGroups`. All signatures are empty if the stores are alike.
 */
export function storeSignatures(
  stores: readonly Store[],
  rules: readonly PdRule[],
  regionCountGroups: readonly number[],
): readonly string[] {
  return numbered(
    stores.map(
      (store, index) =>
        `${matchingRules(store, rules)} ${regionScoreKeyOf(store)} ${regionCountGroups[index]}`,
    ),
  );
}

/** Returns one digit for each rule: 1 if the rule may use the store. */
function matchingRules(store: Store, rules: readonly PdRule[]): string {
  return rules.map((rule) => (matchesConstraints(store, rule.labelConstraints) ? '1' : '0')).join('');
}

/** The number of rounds in `refinedByDistance`. In practice, more rounds distinguish no further stores. */
const rounds = 2;

/**
 * Refines the signatures for location labels that do not nest into a tree. This is colour refinement: two stores keep
 * the same signature (colour) only if they have the same distances to the stores of each colour.
 */
export function refinedByDistance(
  signatures: readonly string[],
  locations: StoreLocations['values'],
): readonly string[] {
  let colours = signatures;
  for (let round = 0; round < rounds; round++) {
    colours = numbered(
      locations.map((location, store) => {
        const neighbourCounts = new Map<string, number>();
        locations.forEach((other, index) => {
          if (index === store) return;
          const key = `${pairScore(location, other)} ${colours[index]}`;
          neighbourCounts.set(key, (neighbourCounts.get(key) ?? 0) + 1);
        });
        const neighbourhood = [...neighbourCounts].map(([key, count]) => `${key}x${count}`).sort();
        return `${colours[store]} ${neighbourhood.join(';')}`;
      }),
    );
  }
  return colours;
}

/** Shortens the signatures to numbers, or to empty texts if all are equal. */
function numbered(signatures: readonly string[]): readonly string[] {
  const numbers = new Map([...new Set(signatures)].map((signature, index) => [signature, index]));
  return signatures.map((signature) => (numbers.size <= 1 ? '' : `?#${numbers.get(signature)}`));
}

/**
 * Returns true if stores on the same machine and in the same leaf of the tree have the same tag. The tree nests the
 * stores by their location labels, and keeps only one tag for a machine.
 */
export function hasOneTagPerMachine({ root, tags }: PlacementTree): boolean {
  const isUniform = (node: PlacementNode): boolean =>
    node.machines.every((machine) => new Set(machine.map((store) => tags[store])).size <= 1) &&
    node.children.every(isUniform);
  return isUniform(root);
}

/** Returns the stores of each torn machine. A machine is torn if its stores have different labels. */
export function tornMachines({ values, machines, isolationIndex }: Omit<StoreLocations, 'tags'>): number[][] {
  const byMachine = new Map<string, { readonly stores: number[]; readonly locations: Set<string> }>();
  values.forEach((location, store) => {
    const machine = machines[store] ?? '';
    const entry = byMachine.get(machine) ?? { stores: [], locations: new Set<string>() };
    const locationKey = JSON.stringify(location);
    entry.stores.push(store);
    // PD compares labels case-sensitively only for the isolation level. Without one (index -1), ignore the case.
    entry.locations.add(isolationIndex < 0 ? locationKey.toLowerCase() : locationKey);
    byMachine.set(machine, entry);
  });
  return [...byMachine.values()].filter(({ locations }) => locations.size > 1).map(({ stores }) => stores);
}

/** The indexes of the stores that a dump shows as down or leaving. */
export interface StoresByState {
  /** The stores that have already failed. They count as failed in every failure. */
  readonly down: ReadonlySet<number>;
  /** The stores that are being removed. They still serve, but receive no more copies. */
  readonly leaving: ReadonlySet<number>;
}

/** Returns true if a tag belongs to a store on the torn machine with this index. A tag's parts are separated by `?`. */
export function isOnTornMachine(tag: string, machine: number): boolean {
  return tag.split('?')[0] === `t${machine}`;
}

/**
 * Returns each store's tag. Its parts say which torn machine the store is on, whether the store is down or leaving, on
 * which levels its location is unknown, and what its signature is.
 */
export function storeTagsOf(
  { stores }: NodesByRole,
  levels: readonly FailureLevel[],
  torn: readonly (readonly number[])[],
  { down, leaving }: StoresByState,
  signatures: readonly string[],
): string[] {
  const tags = stores.map(() => '');
  torn.forEach((machine, index) => {
    for (const store of machine) tags[store] = `t${index}`;
  });
  for (const store of down) tags[store] = `${tags[store] ?? ''}?down`;
  for (const store of leaving) tags[store] = `${tags[store] ?? ''}?leaving`;
  for (const { level, domains } of levels) {
    const unlocatedStores = new Set(domains.flatMap(({ possibleMembers }) => possibleMembers.stores));
    for (const store of unlocatedStores) tags[store] = `${tags[store] ?? ''}?${level}`;
  }
  return tags.map((tag, store) => `${tag}${signatures[store] ?? ''}`);
}

/** For each role, the signature of each of its nodes. All signatures of a role are empty if its nodes are alike. */
export type MemberSignatures = { readonly [Kind in keyof Members]: readonly string[] };

/**
 * Returns the signatures of the nodes of all roles. Among other things, nodes get different signatures if:
 * - their hardware differs;
 * - one of them is already down, and so cannot fail again;
 * - the application uses only one of them;
 * - they are at different sites, and a loss can make a link busy;
 * - they match different placement rules, and so hold different data.
 */
export function memberSignatures(
  byRole: NodesByRole,
  described: Description,
  alreadyFailed: FailureDomain,
): MemberSignatures {
  const groups = usagesWithAllNodes(described).length > 0 ? fleetWithOtherBytes(described).groups : [];
  const hardware = new Map(
    groups.flatMap(({ machines, kind }) => machines.flat().map(({ id }) => [id, kind])),
  );
  const tiflashDisks = new Map(
    described.stores.flatMap(({ node, store }) =>
      node.role === 'tiflash' ? [[node.id, store.capacityBytes]] : [],
    ),
  );
  const rules = described.classes
    .flatMap((dataClass) => dataClass.rules)
    .filter((rule) => !isForTiflash(rule));
  const matchingRulesById = new Map(
    described.stores.map(({ node, store }) => [node.id, matchingRules(store, rules)]),
  );
  // A full store gets a different signature, because losing it also removes the problem of the full disk.
  const fullStoreIds = new Set(refusingStores(described).map(({ id }) => id));
  const usedTidb = new Set(usedServers(described.network, described.nodes).map(({ id }) => id));
  const sitesOf = (node: Node) =>
    mayBusyLink(described) ? described.network.sites.of(node).map(({ name }) => name) : [];
  const signaturesOf = (kind: keyof Members) => {
    const [failed, perhapsFailed] = [
      new Set(alreadyFailed[kind]),
      new Set(alreadyFailed.possibleMembers[kind]),
    ];
    return numbered(
      byRole[kind].map((node, index) => {
        const { id, tiflashMode } = node;
        return [
          failed.has(index),
          perhapsFailed.has(index),
          hardware.get(id),
          tiflashMode,
          tiflashDisks.get(id),
          matchingRulesById.get(id),
          fullStoreIds.has(id),
          usedTidb.has(id),
          sitesOf(node),
        ].join();
      }),
    );
  };
  return {
    stores: signaturesOf('stores'),
    tiflash: signaturesOf('tiflash'),
    pd: signaturesOf('pd'),
    tidb: signaturesOf('tidb'),
    tiproxy: signaturesOf('tiproxy'),
  };
}
