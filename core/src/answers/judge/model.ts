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
import { type Whereabouts, whereabouts } from '../../model/description/failures/whereabouts';
import type { DescribedStore } from '../../model/description/stores';
import { type EmptyStores, emptyStores } from '../../simulator/pd/layout/sampled';
import { Refill, usualLayout } from '../../simulator/pd/refill';
import { Copysets } from './copies/copysets';
import { copysetsOf } from './copies/gathered';
import { type PlacementTree, placementTree, type StoreLocations } from './copies/placement-tree';
import { isExact, isolationIndexOf, type RulePart, rulePart } from './copies/rule-parts';
import { isRegular } from './copies/spread';
import { type Steady, sampledStoresMax, settling } from './copies/steady';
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

/** What the models of all classes of data have in common. */
interface Ground extends StoresByState {
  readonly cluster: Description;
  /** What has failed already, beside the TiKV stores in `down`. */
  readonly gone: FailureDomain;
  readonly where: Whereabouts;
  readonly levels: readonly FailureLevel[];
  /** The stores' labels come from Kubernetes' nodes and are not known yet: PD may place as it likes. */
  readonly labelsUnknown: boolean;
  /** The Regions of a dump, to be counted instead of expected. */
  readonly copysets: Copysets | undefined;
  /** Lays out the Regions that `refill` plays, in steps of some milliseconds. */
  readonly refilling: () => Generator<void>;
  /** Whether missing copies find room; nothing where it is not known how much there is. */
  readonly refill: () => Refill | undefined;
  /** The TiKV stores and their disks, as a sample is made with them. */
  readonly engine: EmptyStores;
}

/** A cluster made ready for questions on what the data of one class survives. */
export interface SurvivalModel extends Ground {
  readonly data: SurvivalClass;
  /** All stores by the location labels that tell them apart, to find failures that are alike. */
  readonly tree: PlacementTree;
  readonly equivalence: Equivalence;
  /** Labels nest, and nothing else sets stores of one machine apart: failures that are alike by place are alike. */
  readonly isSymmetric: boolean;
  /** What the rules ask for: one part in most clusters, voters before learners. */
  readonly parts: readonly RulePart[];
  /** Left out, since no store is there for them; where nothing else has voters they are among the parts. */
  readonly nowhere: readonly Rule[];
  /** Voters that are wanted, and that PD places: fewer where stores or the isolation level allow no more. */
  readonly replicas: number;
  readonly placed: number;
  /** A sample of Regions, where no formula is exact; made when it is asked for. */
  readonly steady: () => Steady | undefined;
  readonly hasSample: boolean;
  /** Makes the sample in steps of some milliseconds, so that it is there when it is asked for. */
  readonly settling: () => Generator<void>;

  /** The sample follows the counts of Regions in a dump of the stores. */
  readonly hasCounts: boolean;
  /** Machines whose stores have different labels: PD takes them for several places. */
  readonly tornMachines: readonly (readonly number[])[];
}

/** The models of a cluster: of its own data, and of each kind that policies or rules set apart. */
export interface SurvivalModels {
  readonly main: SurvivalModel;
  readonly others: readonly SurvivalModel[];
}

/**
 * What lies beyond is not worked out: nobody keeps so many copies, and PD's score loses its meaning before.
 */
export const replicasMax = limits.copies;
export const levelsMax = 16;

/** Returns the models of a cluster in which the `down` domains have failed already. */
export function survivalModels(cluster: Description, down: readonly FailedDomain[] = []): SurvivalModels {
  return down.length === 0 ? usualModels(cluster) : modelsOf(cluster, down);
}

const usualModels = remembered((cluster: Description) => modelsOf(cluster, []));

function modelsOf(cluster: Description, down: readonly FailedDomain[]): SurvivalModels {
  const classes = survivalClasses(cluster);
  const ground = groundOf(cluster, down);
  const [main = { names: [], rules: [], parts: new Set<number>() }, ...others] = classes;
  return {
    main: modelOf(ground, main),
    // Where the Regions are counted a dump has those of all classes in one.
    others: ground.copysets === undefined ? others.map((data) => modelOf(ground, data)) : [],
  };
}

function groundOf(cluster: Description, failed: readonly FailedDomain[]): Ground {
  const refill = once(() => (canRefill(cluster) ? new Refill(cluster) : undefined));
  const where = whereabouts(cluster.nodes);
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

function modelOf(ground: Ground, data: SurvivalClass): SurvivalModel {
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
  // A dump of the Regions says more than their counts.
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
  // Without a dump, what else is on a disk is an estimate. It limits a repair, but is no reason to give up exact shares.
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

/** PD refuses a rule that no store matches, and does nothing for one that has lost its last: the others hold. */
function withStores(
  all: readonly Rule[],
  stores: readonly Store[],
): { readonly rules: readonly Rule[]; readonly nowhere: readonly Rule[] } {
  const hasStore = (rule: Rule) => stores.some((store) => matchesConstraints(store, rule.labelConstraints));
  const rules = all.filter(hasStore);
  if (!rules.some(({ role }) => role !== 'learner')) return { rules: all, nowhere: [] };
  return { rules, nowhere: all.filter((rule) => !hasStore(rule)) };
}

/**
 * The formulas hold: each rule spreads its copies over equal domains of equal stores, and no rule takes a store that
 * another might.
 */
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

/** Without disks and data nobody knows what fits; beyond so many stores each has too few Regions to say it. */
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
