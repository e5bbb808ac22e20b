/** Prepares a cluster's description for judging failures, with one model for each class of data. */

import { once, remembered } from '../../base/collections/remembered';
import { toEnd } from '../../base/steps';
import { limits } from '../../base/text/tree/limits';
import { matchesConstraints } from '../../engines/placement/label-constraint';
import type { Rule } from '../../engines/placement/model/rule';
import type { Store } from '../../engines/placement/model/store';
import { kindOf } from '../../engines/placement/settle/load';
import { labelValue } from '../../engines/placement/store/label';
import { absentNodes } from '../../model/description/absent-nodes';
import type { Description } from '../../model/description/describe';
import type { FailedDomain } from '../../model/description/failures/failed-domain';
import {
  type FailureDomain,
  type FailureLevel,
  failureLevels,
  membersAmong,
} from '../../model/description/failures/levels';
import { type NodesByRole, nodesByRole } from '../../model/description/failures/nodes-by-role';
import type { DescribedStore } from '../../model/description/stores';
import { type EmptyStores, emptyStores } from '../../simulator/pd/layout/sampled';
import { Refill, usualLayout } from '../../simulator/pd/refill';
import { copysetsOf } from './copies/copyset-builder';
import { Copysets } from './copies/copysets';
import { type PlacementTree, placementTree, type StoreLocations } from './copies/placement-tree';
import { type RegionSample, sampledStoresMax, settling } from './copies/region-sample';
import { isExact, isolationIndexOf, type RulePart, rulePart } from './copies/rule-parts';
import { isRegular } from './copies/spread';
import { type SurvivalClass, survivalClasses } from './data-classes';
import { Equivalence } from './equivalence';
import {
  countGroups,
  distinguishes,
  marksOf,
  memberSigns,
  refined,
  type StoresByState,
  signsOf,
  tornMachines,
} from './store-signs';

/** The fields that the models of all classes of data share. */
interface SharedModel extends StoresByState {
  readonly cluster: Description;
  /** The nodes that have already failed, apart from the TiKV stores, which are in `down`. */
  readonly gone: FailureDomain;
  readonly where: NodesByRole;
  readonly levels: readonly FailureLevel[];
  /** True if the stores' labels come from Kubernetes Nodes and are unknown, so that any placement is possible. */
  readonly labelsUnknown: boolean;
  /** The Regions of a complete dump. If present, they are counted instead of using the formulas. */
  readonly copysets: Copysets | undefined;
  /** Lays out the Regions that `refill` simulates, yielding every few milliseconds. */
  readonly refilling: () => Generator<void>;
  /** Returns the simulation that checks whether missing copies find room. Undefined if the data or disks are unknown. */
  readonly refill: () => Refill | undefined;
  /** The TiKV stores and their disks, as the input of a sample. */
  readonly engine: EmptyStores;
}

/** A cluster prepared for questions about which failures one class of data survives. */
export interface SurvivalModel extends SharedModel {
  readonly data: SurvivalClass;
  /** All stores, nested by their location labels, for finding equivalent failures. */
  readonly tree: PlacementTree;
  readonly equivalence: Equivalence;
  /**
   * True if the labels nest and a machine's stores are alike, so that locations alone show which failures are
   * equivalent.
   */
  readonly isSymmetric: boolean;
  /** One entry for each placement rule, voters before learners. Most clusters have a single entry. */
  readonly parts: readonly RulePart[];
  /** The rules that are left out because no store matches them. If no other rule has voters, they stay in `parts`. */
  readonly nowhere: readonly Rule[];
  /** The voters that the rules require, and the voters that PD can place given the stores and the isolation level. */
  readonly replicas: number;
  readonly placed: number;
  /** Returns a sample of Regions, built on demand. Undefined if the formulas are exact or no sample can be built. */
  readonly steady: () => RegionSample | undefined;
  readonly hasSample: boolean;
  /** Builds the sample in advance, yielding every few milliseconds. */
  readonly settling: () => Generator<void>;

  /** True if the sample follows the Region counts in a dump of the stores. */
  readonly hasCounts: boolean;
  /** The stores of each machine whose stores have different labels, so that PD sees them in several locations. */
  readonly tornMachines: readonly (readonly number[])[];
}

/** The models of a cluster: one for its main data, and one for each class that policies or rules place differently. */
export interface SurvivalModels {
  readonly main: SurvivalModel;
  readonly others: readonly SurvivalModel[];
}

/** The maximum number of copies that is judged. Nobody keeps more, and PD's score loses its meaning before that. */
export const replicasMax = limits.copies;
export const levelsMax = 16;

/** Returns the models of a cluster in which the `down` domains have failed already. */
export function survivalModels(cluster: Description, down: readonly FailedDomain[] = []): SurvivalModels {
  return down.length === 0 ? usualModels(cluster) : modelsOf(cluster, down);
}

const usualModels = remembered((cluster: Description) => modelsOf(cluster, []));

function modelsOf(cluster: Description, down: readonly FailedDomain[]): SurvivalModels {
  const classes = survivalClasses(cluster);
  const ground = sharedModelOf(cluster, down);
  const [main = { names: [], rules: [], parts: new Set<number>() }, ...others] = classes;
  return {
    main: modelOf(ground, main),
    // A dump of the Regions covers all classes at once, so one model is enough.
    others: ground.copysets === undefined ? others.map((data) => modelOf(ground, data)) : [],
  };
}

function sharedModelOf(cluster: Description, failed: readonly FailedDomain[]): SharedModel {
  const refill = once(() => (canRefill(cluster) ? new Refill(cluster) : undefined));
  const where = nodesByRole(cluster.nodes);
  const tikv = cluster.stores.filter(({ node }) => node.role === 'tikv');
  const { silent, leaving } = absentNodes(cluster);
  const members = membersAmong(where, [...silent, ...failed.flatMap(({ nodes }) => nodes)]);
  const perhaps = membersAmong(
    where,
    failed.flatMap((domain) => domain.perhaps),
  );
  const down = new Set(members.stores);
  return {
    gone: { path: '', ...members, stores: [], perhaps },
    cluster,
    where,
    levels: failureLevels(cluster.levels, where),
    labelsUnknown: cluster.unknownLabels.length > 0,
    down,
    leaving: new Set(membersAmong(where, [...leaving]).stores),
    copysets: dumpedCopysets(cluster, tikv, down),
    engine: emptyStores(cluster, tikv),
    refill,
    *refilling() {
      if (canRefill(cluster)) yield* usualLayout(cluster);
    },
  };
}

function modelOf(ground: SharedModel, data: SurvivalClass): SurvivalModel {
  const { cluster, where, levels, labelsUnknown, down, copysets, engine } = ground;
  const { config } = cluster.view;
  const machines = where.stores.map(({ machine }) => machine);
  const placesFor = (labels: readonly string[], isolationIndex: number) => ({
    levels: labels,
    values: engine.stores.map((store) => labels.map((label) => labelValue(store, label))),
    machines,
    isolationIndex,
  });
  const { rules, nowhere } = withStores(data.rules, engine.stores);
  const labelLists = new Set(rules.map(({ locationLabels }) => JSON.stringify(locationLabels)));
  const [first] = rules;
  const places = placesFor(first?.locationLabels ?? [], first === undefined ? -1 : isolationIndexOf(first));
  const torn = tornMachines(places);
  // A dump of the Regions is more precise than the stores' Region counts, so the counts are then ignored.
  const counts = countGroups(copysets === undefined ? engine : { ...engine, peers: undefined });
  const signs = signsOf(engine.stores, rules, counts);
  const isNested =
    labelsUnknown ||
    where.stores.length > sampledStoresMax ||
    placementTree({ ...places, marks: signs }).exact;
  const colours = isNested ? signs : refined(signs, places.values);
  const marks = marksOf(where, levels, torn, ground, colours);
  const locationsFor = (labels: readonly string[], isolationIndex: number): StoreLocations => {
    return { ...placesFor(labels, isolationIndex), marks };
  };
  const tree = placementTree({ ...places, marks });
  const parts = rules
    .map((rule) => rulePart(rule, engine.stores, locationsFor, config.schedule.enableWitness))
    .sort((a, b) => Number(b.votes) - Number(a.votes));
  const voting = parts.filter(({ votes }) => votes);
  // Without a dump, other data on a disk is an estimate. It limits a repair, but does not rule out exact formulas.
  const compared = cluster.dumps.includes('store') ? engine.stores : engine.stores.map(withFreeDisk);
  // On unequal domains the formulas give stores different shares, which a dump with equal counts contradicts.
  const fitsCounts = engine.peers === undefined || parts.every((part) => isRegular(part.tree.root.shape));
  const isSampled =
    copysets === undefined && !labelsUnknown && !(fitsCounts && isClosed(parts, compared, counts));
  const { stores, dataBytes, peers, isAllData } = engine;
  const canSample = isSampled && stores.length > 0 && stores.length <= sampledStoresMax;
  const sample = { config, stores, rules, dataBytes, peers, isAllData, down };
  return {
    ...ground,
    data,
    tree,
    equivalence: new Equivalence(tree, memberSigns(where, cluster, { ...ground.gone, stores: [...down] })),
    isSymmetric: isNested && labelLists.size <= 1 && distinguishes(tree),
    parts,
    nowhere,
    replicas: voting.reduce((sum, { copies }) => sum + copies, 0),
    placed: voting.reduce((sum, { placed }) => sum + placed, 0),
    steady: once(() => (canSample ? toEnd(settling(sample)) : undefined)),
    hasSample: canSample,
    *settling() {
      if (canSample) yield* settling(sample);
    },

    hasCounts: peers !== undefined,
    tornMachines: torn,
  };
}

/** Separates out the rules that no store matches. PD refuses or ignores such a rule, and the other rules still apply. */
function withStores(
  all: readonly Rule[],
  stores: readonly Store[],
): { readonly rules: readonly Rule[]; readonly nowhere: readonly Rule[] } {
  const hasStore = (rule: Rule) => stores.some((store) => matchesConstraints(store, rule.labelConstraints));
  const rules = all.filter(hasStore);
  if (!rules.some(({ role }) => role !== 'learner')) return { rules: all, nowhere: [] };
  return { rules, nowhere: all.filter((rule) => !hasStore(rule)) };
}

/** Returns true if the formulas are exact: each rule uses equal domains of equal stores, and no two rules share a store. */
function isClosed(parts: readonly RulePart[], stores: readonly Store[], counts: readonly number[]): boolean {
  const used = new Set<number>();
  for (const part of parts) {
    const kinds = new Set([...part.members].map((at) => `${kindAt(stores, at)} ${counts[at]}`));
    if (kinds.size > 1 || !isExact(part)) return false;
    for (const at of part.members) {
      if (used.has(at)) return false;
      used.add(at);
    }
  }
  return true;
}

function withFreeDisk(store: Store): Store {
  return { ...store, availableBytes: store.capacityBytes, averageAvailableBytes: store.capacityBytes };
}

function kindAt(stores: readonly Store[], at: number): string {
  const store = stores[at];
  return store === undefined ? '' : kindOf(store);
}

/** Returns true if a repair can be simulated: data and disks are known, and there are few enough stores for a sample. */
function canRefill({ data, stores }: Description): boolean {
  const tikv = stores.filter(({ node }) => node.role === 'tikv');
  return (
    !data.isAssumed &&
    tikv.length > 0 &&
    tikv.length <= sampledStoresMax &&
    tikv.every(({ store }) => store.capacityBytes > 0)
  );
}

function dumpedCopysets(
  { regions, stores, view }: Description,
  tikv: readonly DescribedStore[],
  down: ReadonlySet<number>,
): Copysets | undefined {
  if (regions === undefined || !regions.isWhole) return undefined;
  const indexOf = new Map(tikv.map(({ store }, index) => [store.id, index]));
  const elsewhere = new Set(stores.flatMap(({ node, store }) => (node.role === 'tikv' ? [] : [store.id])));
  const { maxReplicas } = view.config.replication;
  return new Copysets(copysetsOf(regions.columns, indexOf, elsewhere, maxReplicas), tikv.length, down);
}
