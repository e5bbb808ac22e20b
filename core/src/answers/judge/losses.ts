/** Chooses the losses that a verdict covers, one of each kind. */

import { groupBy } from '../../base/collections/maps';
import { remembered, rememberedPair } from '../../base/collections/remembered';
import { toEnd } from '../../base/steps';
import { isMachineLevel, rankOf } from '../../input/cluster/level-names';
import { type SurviveLevel, unstatedSurvival } from '../../input/cluster/survive-objective';
import type { Description } from '../../model/description/describe';
import type { FailedDomain } from '../../model/description/failures/failed-domain';
import {
  type FailureDomain,
  type FailureLevel,
  toFailureDomain,
} from '../../model/description/failures/levels';
import { whereabouts } from '../../model/description/failures/whereabouts';
import type { Node } from '../../model/description/nodes';
import { levelWord } from '../../model/results/names';
import type { AfterLoss } from '../conditions/breaches';
import type { Models } from './after-loss';
import { afterLoss, mayLoseQuorum } from './after-loss';
import { failureKeyOf } from './damage';
import { survivalClasses } from './data-classes';
import { type SurvivalModel, type SurvivalModels, survivalModels } from './model';
import { beyondReach, refusedPart } from './reach';

/** Equivalent single failures, and the state that each of them leaves. */
export interface Loss {
  /** The first is the example. */
  readonly domains: readonly [FailureDomain, ...FailureDomain[]];
  readonly after: AfterLoss;
}

/** The losses of one level. */
export interface LossLevel {
  readonly level: FailureLevel;
  readonly losses: readonly Loss[];
}

/** `formulas` is quick enough for a keystroke. `sample` also places Regions one by one where no formula is exact. */
export type Depth = 'formulas' | 'sample';

/** A sample of Regions counts at most so many equivalent failures together. */
const alikeMost = 128;

/** Returns the failure that the plan wants to survive. Without an objective it is the loss of one machine. */
export function survivalWanted({ demand, isKubernetes }: Description): SurviveLevel {
  return demand.subject.plan?.objectives.survive ?? unstatedSurvival[isKubernetes ? 'pods' : 'machines'];
}

/** Returns the index of the level that `wanted` names, or -1 where the cluster has no such level. */
export function levelIndex(levels: readonly FailureLevel[], { value, unit }: SurviveLevel): number {
  if (unit === 'process') return levels.length - 1;
  const word = levelWord(value).toLowerCase();
  return levels.findIndex(
    ({ level }) => levelWord(level).toLowerCase() === word || (unit === 'machine' && isMachineLevel(level)),
  );
}

/**
 * Returns the level of `wanted` and all finer ones, or all levels where nothing is wanted. A level with a single value counts
 * only where it is wanted: nobody expects a cluster in one region to survive the loss of that region.
 */
export function levelsFrom(
  levels: readonly FailureLevel[],
  wanted: SurviveLevel | undefined,
): FailureLevel[] {
  const from = wanted === undefined ? -1 : levelIndex(levels, wanted);
  if (from >= 0) return levels.slice(from);
  const machines = levels.findIndex(({ isMachine }) => isMachine);
  const isFiner = (level: string) =>
    wanted === undefined ||
    wanted.unit === 'nothing' ||
    (rankOf(level) ?? 0) > (rankOf(wanted.value) ?? Number.POSITIVE_INFINITY);
  return levels.filter(({ level, domains }, at) => at >= machines || (domains.length > 1 && isFiner(level)));
}

/** Returns the losses of these levels, in steps of some milliseconds. */
export function* judgingLevels(
  models: Models,
  levels: readonly FailureLevel[],
): Generator<void, LossLevel[]> {
  const found: LossLevel[] = [];
  for (const level of levels) found.push({ level, losses: yield* judgingLosses(models, level.domains) });
  return found;
}

const judged = rememberedPair((_: Models, _domains: readonly FailureDomain[]): { losses?: Loss[] } => ({}));

/** Returns one loss for each kind of these domains, in steps of some milliseconds. */
export function* judgingLosses(
  models: Models,
  domains: readonly FailureDomain[],
): Generator<void, readonly Loss[]> {
  const known = judged(models, domains);
  if (known.losses !== undefined) return known.losses;
  const losses: Loss[] = [];
  const byPlace = (domain: FailureDomain) =>
    models.map(({ equivalence }) => equivalence.footing(domain).key).join();
  for (const alike of groupBy(domains, byPlace).values()) {
    const counted = models.filter((model) => mayLoseQuorum(model, [alike[0]]));
    for (const model of counted) yield* model.settling();
    // Where Regions are counted, domains that stand alike can still differ in the Regions that they take offline.
    const keys = counted.flatMap((model) => failureKeyOf(model) ?? []);
    for (const same of groupBy(alike, (domain) => keys.map((keyOf) => keyOf([domain])).join()).values()) {
      const others = same.slice(0, alikeMost).map((domain) => [domain]);
      losses.push({ domains: same, after: afterLoss(models, [same[0]], others) });
      yield;
    }
  }
  known.losses = losses;
  return losses;
}

/** Returns the models that losses are judged with. Undefined where the failures of the cluster cannot be worked out. */
export function modelsToJudge(cluster: Description, depth: Depth): Models | undefined {
  return beyondReach(survivalClasses(cluster)) === undefined
    ? acceptedModels(survivalModels(cluster))?.[depth]
    : undefined;
}

/** Returns the models at each depth. Undefined where PD refuses the rules of the cluster's own data. */
export function acceptedModels(models: SurvivalModels): Record<Depth, Models> | undefined {
  return refusedPart(models.main) === undefined ? atEachDepth(models) : undefined;
}

const atEachDepth = remembered(({ main, others }: SurvivalModels): Record<Depth, Models> => {
  // Data under a rule that PD refuses stays under the other rules.
  const accepted = others.filter((model) => refusedPart(model) === undefined);
  const sample: Models = [main, ...accepted];
  if (sample.every(({ hasSample, copysets }) => !hasSample && copysets === undefined))
    return { sample, formulas: sample };
  const plain = (model: SurvivalModel): SurvivalModel => ({
    ...model,
    copysets: undefined,
    hasCounts: false,
    hasSample: false,
    steady: () => undefined,
    *settling() {},
  });
  return { sample, formulas: [plain(main), ...accepted.map(plain)] };
});

/** Returns the state after these domains are lost together. Undefined where the cluster's failures cannot be worked out. */
export function afterNamedLoss(
  cluster: Description,
  domains: readonly FailedDomain[],
): AfterLoss | undefined {
  const models = modelsToJudge(cluster, 'sample');
  const where = whereabouts(cluster.nodes);
  const failed = domains.map((domain) => toFailureDomain(where, domain));
  return models && afterLoss(models, failed);
}

/**
 * Returns the nodes of the failed domain with the most TiKV, if all Regions have a quorum while only that one is down.
 * The other domains are then enough to end the outage. Returns none if those have as many stores.
 */
export function canStayDown(cluster: Description, domains: readonly FailedDomain[]): readonly Node[] {
  const storesIn = (some: readonly FailedDomain[]) =>
    new Set(some.flatMap(({ nodes }) => nodes.filter(({ role }) => role === 'tikv'))).size;
  const [largest] = domains.toSorted((a, b) => storesIn([b]) - storesIn([a]));
  if (largest === undefined) return [];
  const others = storesIn(domains) - storesIn([largest]);
  const isEnough =
    others > 0 &&
    others < storesIn([largest]) &&
    afterNamedLoss(cluster, [largest])?.quorums.mostOffline === 0;
  return isEnough ? largest.nodes : [];
}

/** Returns the losses that the plan wants to survive, or else those of one machine. None with `survive: none`. */
export function wantedLosses(cluster: Description, depth: Depth): LossLevel[] {
  const wanted = cluster.demand.subject.plan?.objectives.survive ?? unstatedSurvival.machines;
  const models = wanted.unit === 'nothing' ? undefined : modelsToJudge(cluster, depth);
  return models === undefined ? [] : toEnd(judgingLevels(models, levelsFrom(models[0].levels, wanted)));
}
