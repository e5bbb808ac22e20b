/** Prepares a cluster's description for judging failures, with one model for each class of data. */

import { remembered } from '../../base/collections/remembered';
import { toEnd } from '../../base/steps';
import { limits } from '../../base/text/tree/limits';
import { matchesConstraints } from '../../engines/placement/label-constraint';
import { isolationIndexOf } from '../../engines/placement/location';
import type { PdRule } from '../../engines/placement/model/rule';
import type { Store } from '../../engines/placement/model/store';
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
import { rulesInForce } from '../../simulator/pd/layout/regions';
import { type EmptyStores, emptyStores } from '../../simulator/pd/layout/sampled';
import { defaultLayout } from '../../simulator/pd/refill';
import { copysetsOf, countedCopysetsOf } from './copies/copyset-builder';
import { Copysets } from './copies/copysets';
import { type PlacementTree, placementTree, type StoreLocations } from './copies/placement-tree';
import {
  buildingRegionSamples,
  type RegionSample,
  type RegionSampleSpec,
  sampledStoresMax,
} from './copies/region-sample';
import { type RulePart, rulePart } from './copies/rule-parts';
import { type SurvivalClass, survivalClasses } from './data-classes';
import { Equivalence } from './equivalence';
import { areFormulasExact } from './exact-formulas';
import {
  countGroups,
  hasOneTagPerMachine,
  memberSignatures,
  refinedByDistance,
  type StoresByState,
  storeSignatures,
  storeTagsOf,
  tornMachines,
} from './store-signatures';

/** The fields that the models of all classes of data share. */
interface SharedModel extends StoresByState {
  readonly described: Description;
  /** The nodes that have already failed, except for TiKV stores. The inherited field `down` holds those. */
  readonly alreadyFailed: FailureDomain;
  /** The nodes by role. Domains and sets of stores hold indexes into these lists. */
  readonly byRole: NodesByRole;
  readonly levels: readonly FailureLevel[];
  /** The level that `--require` names. */
  readonly requiredLevel?: string | undefined;
  /** True if the stores' labels come from Kubernetes Nodes and are unknown, so that any placement is possible. */
  readonly labelsUnknown: boolean;
  /**
   * The Regions of a complete dump. With them, the judge counts the Regions that a failure hits. Without them, it uses
   * probability formulas or a sample.
   */
  readonly copysets: Copysets | undefined;
  /** Places the Regions for the repair simulation in advance, yielding every few milliseconds. */
  readonly preparingRefill: () => Generator<void>;
  /** The TiKV stores and their disks, as the input of a sample. */
  readonly sampleInput: EmptyStores;
}

/** A cluster prepared for questions about which failures one class of data survives. */
export interface SurvivalModel extends SharedModel {
  readonly dataClass: SurvivalClass;
  /** All stores, nested by their location labels. `equivalence` uses the tree to find equivalent failures. */
  readonly tree: PlacementTree;
  readonly equivalence: Equivalence;
  /**
   * True if locations alone show which failures are equivalent. This requires that the labels form a tree and that the
   * stores of each machine are alike.
   */
  readonly isSymmetric: boolean;
  /** One entry for each placement rule, voters before learners. Most clusters have a single entry. */
  readonly ruleParts: readonly RulePart[];
  /**
   * The rules left out of the model because no store matches them. If no voter rule has a matching store, all rules
   * stay in the model and this list is empty.
   */
  readonly unmatchedRules: readonly PdRule[];
  /** The number of voters that the rules require. */
  readonly replicas: number;
  /** The number of voters that PD can place, given the stores and the isolation level. */
  readonly placed: number;
  /** Returns a sample of Regions, built on demand. Undefined if the formulas are exact or no sample can be built. */
  readonly regionSample: () => RegionSample | undefined;
  readonly hasSample: boolean;
  /** Builds the sample in advance, yielding every few milliseconds. */
  readonly buildingSample: () => Generator<void>;
  /** True if the formulas are not exact, so that a sample must check how much each store holds. */
  readonly needsSample: boolean;
  /**
   * The machines that PD sees in several locations because their stores have different labels. Each entry lists one
   * machine's stores.
   */
  readonly tornMachines: readonly (readonly number[])[];
}

/** The part of a model that does not depend on the other classes of data. */
type ClassModel = Omit<SurvivalModel, 'regionSample' | 'hasSample' | 'buildingSample' | 'needsSample'>;

/** The models of a cluster: one for its main data, and one for each class that policies or rules place differently. */
export interface SurvivalModels {
  readonly main: SurvivalModel;
  readonly others: readonly SurvivalModel[];
}

/** The maximum number of copies that is judged. No real cluster keeps more, and PD's isolation score fails even earlier. */
export const replicasMax = limits.copies;
/** The maximum number of location labels that is judged. */
export const levelsMax = 16;

/** Returns the models of a cluster in which the `down` domains have failed already. */
export function survivalModels(
  described: Description,
  down: readonly FailedDomain[] = [],
  requiredLevel?: string,
): SurvivalModels {
  return down.length === 0 && requiredLevel === undefined
    ? modelsWithoutFailure(described)
    : modelsOf(described, down, requiredLevel);
}

const modelsWithoutFailure = remembered((described: Description) => modelsOf(described, []));

function modelsOf(
  described: Description,
  down: readonly FailedDomain[],
  requiredLevel?: string,
): SurvivalModels {
  const classes = survivalClasses(described);
  const shared = { requiredLevel, ...sharedModelOf(described, down) };
  const [mainClass = { names: [], rules: [], classIndexes: new Set<number>(), share: 1 }, ...otherClasses] =
    classes;
  const [main, others] = [
    classModelOf(shared, mainClass),
    otherClasses.map((dataClass) => classModelOf(shared, dataClass)),
  ];
  const { sampleInput, copysets, labelsUnknown } = shared;
  const storeCount = sampleInput.stores.length;
  const needsSample =
    !labelsUnknown &&
    storeCount > 0 &&
    !areFormulasExact(
      [main, ...others].flatMap(({ ruleParts }) => ruleParts),
      sampleInput,
      described.dumps.includes('store'),
    );
  const hasSample = needsSample && copysets === undefined && storeCount <= sampledStoresMax;
  let samples: readonly RegionSample[] | undefined;
  function* buildingSample(): Generator<void> {
    if (hasSample) samples ??= yield* buildingRegionSamples(sampleSpecOf(shared, classes));
  }
  const withSample = (model: ClassModel, index: number): SurvivalModel => ({
    ...model,
    hasSample,
    buildingSample,
    regionSample: () => {
      toEnd(buildingSample());
      return samples?.[index];
    },
    needsSample,
  });
  return {
    main: withSample(main, 0),
    // A dump of the Regions covers all classes at once, so one model is enough.
    others: copysets === undefined ? others.map((model, index) => withSample(model, index + 1)) : [],
  };
}

/** Returns the model of the same cluster for data under other rules. It has no sample. */
export function modelUnder(main: SurvivalModel, dataClass: SurvivalClass): SurvivalModel {
  return { ...main, ...classModelOf(main, dataClass), hasSample: false, regionSample: () => undefined };
}

function sampleSpecOf(
  { described, sampleInput, down }: SharedModel,
  classes: readonly SurvivalClass[],
): RegionSampleSpec {
  return {
    ...sampleInput,
    config: described.view.config,
    down,
    classes: classes.map((dataClass) => ({
      rules: splitByMatch(rulesInForce(described, dataClass), sampleInput.stores).rules,
      share: dataClass.share,
    })),
  };
}

function sharedModelOf(described: Description, failed: readonly FailedDomain[]): SharedModel {
  const byRole = nodesByRole(described.nodes);
  const tikv = described.stores.filter(({ node }) => node.role === 'tikv');
  const { silent, leaving } = absentNodes(described);
  const members = membersAmong(byRole, [...silent, ...failed.flatMap(({ nodes }) => nodes)]);
  const possiblyFailed = membersAmong(
    byRole,
    failed.flatMap((domain) => domain.possibleNodes),
  );
  const down = new Set(members.stores);
  return {
    alreadyFailed: { path: '', ...members, stores: [], possibleMembers: possiblyFailed },
    described,
    byRole,
    levels: failureLevels(described.levels, byRole),
    labelsUnknown: described.unknownLabels.length > 0,
    down,
    leaving: new Set(membersAmong(byRole, [...leaving]).stores),
    copysets: dumpedCopysets(described, tikv, down),
    sampleInput: emptyStores(described, tikv),
    *preparingRefill() {
      if (canRefill(described)) yield* defaultLayout(described);
    },
  };
}

function classModelOf(shared: SharedModel, dataClass: SurvivalClass): ClassModel {
  const { described, byRole, levels, labelsUnknown, down, copysets, sampleInput } = shared;
  const { config } = described.view;
  const machines = byRole.stores.map(({ machine }) => machine);
  const untaggedLocationsFor = (labels: readonly string[], isolationIndex: number) => ({
    levels: labels,
    values: sampleInput.stores.map((store) => labels.map((label) => labelValue(store, label))),
    machines,
    isolationIndex,
  });
  const { rules, unmatched: unmatchedRules } = splitByMatch(dataClass.rules, sampleInput.stores);
  const [firstRule] = rules;
  // A rule that has only the first rule's coarser labels, or none, tells no more stores apart.
  const haveOneTree = rules.every(({ locationLabels }) =>
    locationLabels.every((label, level) => label === firstRule?.locationLabels[level]),
  );
  const firstRuleLocations = untaggedLocationsFor(
    firstRule?.locationLabels ?? [],
    firstRule === undefined ? -1 : isolationIndexOf(firstRule),
  );
  const torn = tornMachines(firstRuleLocations);
  // A dump of the Regions is more precise than the stores' Region counts, so the counts are then ignored.
  const regionCountGroups = countGroups(
    copysets === undefined ? sampleInput : { ...sampleInput, peers: undefined },
  );
  // A signature is equal for stores that are interchangeable apart from their location.
  const signatures = storeSignatures(sampleInput.stores, rules, regionCountGroups);
  // Missing labels can keep the locations from forming a tree. The signatures then also cover the distances between
  // stores.
  const isNested =
    labelsUnknown ||
    byRole.stores.length > sampledStoresMax ||
    placementTree({ ...firstRuleLocations, tags: signatures }).exact;
  const refinedSignatures = isNested ? signatures : refinedByDistance(signatures, firstRuleLocations.values);
  // A tag adds the store's state to its signature.
  const tags = storeTagsOf(byRole, levels, torn, shared, refinedSignatures);
  const locationsFor = (labels: readonly string[], isolationIndex: number): StoreLocations => {
    return { ...untaggedLocationsFor(labels, isolationIndex), tags };
  };
  const parts = rules
    .map((rule) => rulePart(rule, sampleInput.stores, locationsFor, config.schedule.enableWitness))
    .sort((a, b) => Number(b.votes) - Number(a.votes));
  // Usually the first rule may use every store, so its tree is already the tree of all stores.
  const tree =
    parts.find(({ rule, members }) => rule === firstRule && members.size === machines.length)?.tree ??
    placementTree({ ...firstRuleLocations, tags });
  const voting = parts.filter(({ votes }) => votes);
  return {
    ...shared,
    dataClass,
    tree,
    equivalence: new Equivalence(
      tree,
      memberSignatures(byRole, described, { ...shared.alreadyFailed, stores: [...down] }),
    ),
    isSymmetric: isNested && haveOneTree && hasOneTagPerMachine(tree),
    ruleParts: parts,
    unmatchedRules,
    replicas: voting.reduce((sum, { copies }) => sum + copies, 0),
    placed: voting.reduce((sum, { placed }) => sum + placed, 0),
    tornMachines: torn,
  };
}

/** Separates out the rules that no store matches. PD refuses or ignores such a rule, and the other rules still apply. */
function splitByMatch(
  allRules: readonly PdRule[],
  stores: readonly Store[],
): { readonly rules: readonly PdRule[]; readonly unmatched: readonly PdRule[] } {
  const hasStore = (rule: PdRule) => stores.some((store) => matchesConstraints(store, rule.labelConstraints));
  const rules = allRules.filter(hasStore);
  if (!rules.some(({ role }) => role !== 'learner')) return { rules: allRules, unmatched: [] };
  return { rules, unmatched: allRules.filter((rule) => !hasStore(rule)) };
}

/** Returns true if a repair can be simulated: data and disks are known, and there are few enough stores for a sample. */
export function canRefill({ data, stores }: Description): boolean {
  const tikv = stores.filter(({ node }) => node.role === 'tikv');
  return (
    !data.isAssumed &&
    tikv.length > 0 &&
    tikv.length <= sampledStoresMax &&
    tikv.every(({ store }) => store.capacityBytes > 0)
  );
}

/** Returns the Regions of a dump, ready for counting. Returns undefined unless the dump has all Regions. */
function dumpedCopysets(
  { regions, fewCopies, stores, view }: Description,
  tikv: readonly DescribedStore[],
  down: ReadonlySet<number>,
): Copysets | undefined {
  if (!regions?.isWhole && fewCopies === undefined) return undefined;
  const tikvIndexById = new Map(tikv.map(({ store }, index) => [store.id, index]));
  const tiflashIds = new Set(stores.flatMap(({ node, store }) => (node.role === 'tikv' ? [] : [store.id])));
  const { maxReplicas } = view.config.replication;
  const columns = regions?.isWhole
    ? copysetsOf(regions.columns, tikvIndexById, tiflashIds, maxReplicas)
    : fewCopies && countedCopysetsOf(fewCopies, tikvIndexById, maxReplicas);
  return columns && new Copysets(columns, tikv.length, down);
}
