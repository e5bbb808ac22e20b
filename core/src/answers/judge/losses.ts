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
import { nodesByRole } from '../../model/description/failures/nodes-by-role';
import type { Node } from '../../model/description/nodes';
import { levelWord } from '../../model/results/names';
import type { AfterLoss } from '../conditions/breaches';
import type { Models } from './after-loss';
import { afterLoss, mayLoseQuorum } from './after-loss';
import { failureKeyOf } from './damage';
import { survivalClasses } from './data-classes';
import { type SurvivalModel, type SurvivalModels, survivalModels } from './model';
import { beyondReach, refusedPart } from './reach';

/** A set of equivalent single failures, and the state that each of them leaves. */
export interface Loss {
  /** The equivalent domains. The first serves as the example. */
  readonly domains: readonly [FailureDomain, ...FailureDomain[]];
  readonly after: AfterLoss;
}

/** The losses of one level. */
export interface LossLevel {
  readonly level: FailureLevel;
  readonly losses: readonly Loss[];
}

/** How a loss is judged. `formulas` is fast enough for a keystroke. `sample` also places Regions if no formula is exact. */
export type Depth = 'formulas' | 'sample';

/** The maximum number of equivalent failures over which a sample of Regions is averaged. */
const alikeMost = 128;

/** Returns the failure that the plan must survive. Without an objective it is the loss of one machine. */
export function survivalWanted({ demand, isKubernetes }: Description): SurviveLevel {
  return demand.subject.plan?.objectives.survive ?? unstatedSurvival[isKubernetes ? 'pods' : 'machines'];
}

/** Returns the index of the level that the objective names, or -1 if the cluster has no such level. */
export function levelIndex(levels: readonly FailureLevel[], { value, unit }: SurviveLevel): number {
  if (unit === 'process') return levels.length - 1;
  const word = levelWord(value).toLowerCase();
  return levels.findIndex(
    ({ level }) => levelWord(level).toLowerCase() === word || (unit === 'machine' && isMachineLevel(level)),
  );
}

/**
 * Returns the level of `wanted` and all finer levels, or all levels if `wanted` is undefined. A level with a single
 * value counts only if `wanted` names it: nobody expects a cluster in one region to survive the loss of that region.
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

/** Returns the losses of these levels, yielding every few milliseconds. */
export function* judgingLevels(
  models: Models,
  levels: readonly FailureLevel[],
): Generator<void, LossLevel[]> {
  const found: LossLevel[] = [];
  for (const level of levels) found.push({ level, losses: yield* judgingLosses(models, level.domains) });
  return found;
}

const judged = rememberedPair((_: Models, _domains: readonly FailureDomain[]): { losses?: Loss[] } => ({}));

/** Returns one loss for each set of equivalent domains, yielding every few milliseconds. */
export function* judgingLosses(
  models: Models,
  domains: readonly FailureDomain[],
): Generator<void, readonly Loss[]> {
  const known = judged(models, domains);
  if (known.losses !== undefined) return known.losses;
  const losses: Loss[] = [];
  const byPlace = (domain: FailureDomain) =>
    models.map(({ equivalence }) => equivalence.positionOf(domain).key).join();
  for (const alike of groupBy(domains, byPlace).values()) {
    const counted = models.filter((model) => mayLoseQuorum(model, [alike[0]]));
    for (const model of counted) yield* model.settling();
    // If Regions are counted, domains with equivalent locations can still take different numbers of Regions offline.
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

/** Returns the models for judging losses, or undefined if the cluster's failures cannot be computed. */
export function modelsToJudge(cluster: Description, depth: Depth): Models | undefined {
  return beyondReach(survivalClasses(cluster)) === undefined
    ? acceptedModels(survivalModels(cluster))?.[depth]
    : undefined;
}

/** Returns the models for each depth, or undefined if PD refuses the rules of the main class of data. */
export function acceptedModels(models: SurvivalModels): Record<Depth, Models> | undefined {
  return refusedPart(models.main) === undefined ? atEachDepth(models) : undefined;
}

const atEachDepth = remembered(({ main, others }: SurvivalModels): Record<Depth, Models> => {
  // If PD refuses a rule, its data stays under the other rules, so that class is dropped.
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

/** Returns the state after these domains are lost together, or undefined if the cluster's failures cannot be computed. */
export function afterNamedLoss(
  cluster: Description,
  domains: readonly FailedDomain[],
): AfterLoss | undefined {
  const models = modelsToJudge(cluster, 'sample');
  const where = nodesByRole(cluster.nodes);
  const failed = domains.map((domain) => toFailureDomain(where, domain));
  return models && afterLoss(models, failed);
}

/**
 * Returns the nodes of the failed domain with the most TiKV stores, if all Regions have a quorum while only that
 * domain is down. Restoring the other domains then ends the outage. Returns no nodes unless the others have fewer
 * stores.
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

/** Returns the losses that the plan must survive, by default those of one machine. Empty with `survive: none`. */
export function wantedLosses(cluster: Description, depth: Depth): LossLevel[] {
  const wanted = cluster.demand.subject.plan?.objectives.survive ?? unstatedSurvival.machines;
  const models = wanted.unit === 'nothing' ? undefined : modelsToJudge(cluster, depth);
  return models === undefined ? [] : toEnd(judgingLevels(models, levelsFrom(models[0].levels, wanted)));
}
