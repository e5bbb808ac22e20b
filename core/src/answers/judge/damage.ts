/** Computes the effect of one failure on the Regions, the service and the load: the figures in the table of `survive`. */

import { rememberedPair } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import type { Unrendered } from '../../base/messages/rendered';
import { roomAfter } from '../../model/capacity/room-after';
import { loadAfter, overfullDisks } from '../../model/capacity/serving-load';
import type { FailureDomain } from '../../model/description/failures/levels';
import { kinds, type Members } from '../../model/description/failures/levels';
import { serviceAfter } from '../../model/description/failures/service';
import type { Node } from '../../model/description/nodes';
import type { Overload } from '../../model/results/overload';
import { busiestFirst } from '../../model/results/overload';
import type { FailureResult, ShareRange } from '../../model/results/results';
import type { Service } from '../../model/results/service';
import { recoveryOf } from '../../model/results/state';
import type { Copysets } from './copies/copysets';
import { product } from './copies/failed-copies';
import { type Hit, hitOf } from './copies/hit';
import { type RegionSample, spreadOf } from './copies/region-sample';
import { boundsOf, chancesOf, type RulePart } from './copies/rule-parts';
import {
  anyPlacement,
  extremesOf,
  looseRangeOf,
  rangeOf,
  rangeWithin,
  type Shares,
  sharesOf,
  tidy,
} from './copies/shares';
import { healingOf } from './healing';
import type { SurvivalModel } from './model';
import { repairStop } from './repair-problem';
import { tiflashHealingOf } from './tiflash-healing';

/** The effect of a failure on the Regions, the service and the load, before any repair. */
export interface Damage extends RegionDamage, Pick<FailureResult, 'overloaded'> {}

/** The effect of a failure on the Regions and the service, without the load. */
export interface RegionDamage {
  readonly hit: Hit;
  /** The probabilities of 0, 1, 2… failed voters of a Region. Empty if the Regions were counted. */
  readonly chances: readonly number[];
  /** The largest number of voters that one Region has on failed stores. */
  readonly most: number;
  readonly shares: Shares;
  readonly range: ShareRange;
  /** The margin of error, if the fractions come from a sample. */
  readonly spread?: number;
  readonly service: Service;
}

type Failed = readonly FailureDomain[];

/**
 * Returns the effect of a failure. Stores that may be in a failed domain count as failed, and the range covers the
 * case that they are not. `alike` are equivalent failures, over which a sample is averaged.
 */
export function damageOf(model: SurvivalModel, failed: Failed, alike: readonly Failed[] = [failed]): Damage {
  const loss = lossOf(model, [...failed, model.gone], alike);
  const { busy, open } = loadWithout(model, failed);
  const ok = loss.service.ok && open.length === 0 && busy.every(({ at }) => at <= 1);
  return { ...loss, service: { ...loss.service, ok }, overloaded: busy };
}

/** Returns the load after the failure. The result is cached, because both the figures and the marks need it. */
export const loadWithout = rememberedPair((model: SurvivalModel, failed: Failed) => {
  const { lost, perhaps } = nodesLost(model, failed);
  return loadAfter(model.cluster, lost, perhaps);
});

/** Returns the nodes that are lost after the failure, including those already down, and the nodes that may be lost too. */
export function nodesLost({ where, gone, down }: SurvivalModel, failed: Failed) {
  const nodesOf = (all: readonly Members[]) =>
    kinds.flatMap((kind) => all.flatMap((members) => members[kind].flatMap((at) => where[kind][at] ?? [])));
  const lost: ReadonlySet<Node> = new Set(nodesOf([{ ...gone, stores: [...down] }, ...failed]));
  const perhaps: ReadonlySet<Node> = new Set(nodesOf([gone, ...failed].map((domain) => domain.perhaps)));
  return { lost, perhaps };
}

/** Returns the effect of the failure on the Regions and the service. `failed` must include what is already down. */
export function lossOf(model: SurvivalModel, failed: Failed, alike: readonly Failed[]): RegionDamage {
  if (model.copysets !== undefined) return countedDamage(model, model.copysets, failed);
  const steady = model.steady();
  return steady === undefined ? expectedDamage(model, failed) : sampledDamage(model, steady, failed, alike);
}

/** Returns the stores that certainly fail, and the worst case, which adds the stores that may be in a failed domain. */
function fallenOf({ down }: SurvivalModel, failed: Failed) {
  const certain: ReadonlySet<number> = new Set([...down, ...failed.flatMap(({ stores }) => stores)]);
  const worst: ReadonlySet<number> = new Set([
    ...certain,
    ...failed.flatMap(({ perhaps }) => perhaps.stores),
  ]);
  return { certain, worst };
}

function votingParts({ parts }: SurvivalModel): readonly RulePart[] {
  return parts.filter(({ votes }) => votes);
}

function sumOfParts(parts: readonly RulePart[], failed: ReadonlySet<number>): readonly number[] {
  return parts.reduce<readonly number[]>((sum, part) => product(sum, chancesOf(part, failed)), [1]);
}

/** Computes the damage by formula. Rules that share no store are independent of one another. */
function expectedDamage(model: SurvivalModel, failed: Failed): RegionDamage {
  const { placed, where, tree, cluster } = model;
  const { certain, worst } = fallenOf(model, failed);
  const parts = votingParts(model);
  const { chances, shares } = byFormula(model, worst);
  const bounds = (found: readonly number[], stores: ReadonlySet<number>) => {
    if (model.labelsUnknown || parts.some((part) => !part.tree.exact)) {
      return anyPlacement(stores.size, where.stores.length, placed);
    }
    const isKnown = parts.every((part) => part.spreads.areLoadsKnown(part.tree.root.shape, part.placed));
    return isKnown ? rangeOf(found, placed) : looseRangeOf(extremesOf(found), placed);
  };
  const range = bounds(chances, worst);
  const low = worst.size === certain.size ? range.low : bounds(sumOfParts(parts, certain), certain).low;
  const most = Math.max(0, extremesOf(chances).most);
  const service = serviceAfter(cluster, failed, range.high === 0);
  return { hit: hitOf(tree, worst), chances, most, shares, range: { low, high: range.high }, service };
}

function byFormula(
  model: SurvivalModel,
  failed: ReadonlySet<number>,
): Pick<RegionDamage, 'chances' | 'shares'> {
  const parts = votingParts(model);
  const chances = sumOfParts(parts, failed);
  const lost = parts.reduce((chance, part) => chance * goneChance(part, failed), 1);
  return {
    chances,
    shares: { ...sharesOf(chances, model), ...(model.placed > 0 ? { lost: tidy(lost) } : {}) },
  };
}

/** Returns the probability that a rule has no copy with data left. It is 1 for a rule that never had such a copy. */
function goneChance(part: RulePart, failed: ReadonlySet<number>): number {
  return part.hasData && part.placed > 0 ? (chancesOf(part, failed)[part.placed] ?? 0) : 1;
}

/** The number of sampled Regions to cover. A small failure touches few, so equivalent failures are added up to this. */
const regionsToCount = 16_000;
const alikeMin = 3;

/** The number of sampled Regions below which a fraction may be missed by chance. */
const regionsToSee = 10;

/** Returns the mean number of voters that a Region has on these stores. */
function gone({ voterShares }: RegionSample, stores: readonly number[]): number {
  return stores.reduce((sum, store) => sum + (voterShares[store] ?? 0), 0);
}

/** Computes the damage from a sample, averaged over equivalent failures. The range comes from each rule's own bounds. */
function sampledDamage(
  model: SurvivalModel,
  steady: RegionSample,
  failed: Failed,
  alike: readonly Failed[],
): RegionDamage {
  const { placed, cluster, tree } = model;
  const stores = failed.flatMap((domain) => domain.stores);
  const touched = gone(steady, stores) * steady.count;
  const enough = Math.max(alikeMin, Math.ceil(regionsToCount / Math.max(1, touched)));
  const counts = alike.slice(0, enough).map((each) => steady.copysets.count(worstOf([...each, model.gone])));
  const share = (what: keyof Shares) =>
    tidy(counts.reduce((sum, counted) => sum + counted[what], 0) / Math.max(1, counts.length));
  const { certain, worst } = fallenOf(model, failed);
  const visible = regionsToSee / (steady.count * counts.length);
  const formula = share('lost') < visible && worst.size > 1 ? byFormula(model, worst).shares : undefined;
  // For rare events use the formula. It treats the stores as equal, but is closer to the truth than a count of zero.
  const rare = (what: keyof Shares) => {
    const expected = formula?.[what] ?? 0;
    return share(what) < visible && expected > 0 && expected < visible ? expected : share(what);
  };
  const unavailable = rare('unavailable');
  const shares = { unavailable, lost: Math.min(unavailable, rare('lost')), degraded: share('degraded') };
  // Regions that PD cannot move to a better location may be anywhere.
  const freely = steady.stuckShare > 0;
  const seen = Math.max(0, ...counts.map(({ most }) => most));
  const within = (stores: ReadonlySet<number>) => {
    const bounds = votingParts(model).map((part) => boundsOf(part, stores, freely));
    const least = sum(bounds.map((bound) => bound.least));
    const most = Math.max(
      stores.size === worst.size ? seen : 0,
      // Rules may share stores, and a store holds at most one copy of a Region.
      Math.min(stores.size, sum(bounds.map((bound) => bound.most))),
    );
    const mean = gone(steady, [...stores]);
    return { most, range: rangeWithin({ least: Math.min(least, mean), mean, most }, placed) };
  };
  const { most, range } = within(worst);
  const low = worst.size === certain.size ? range.low : within(certain).range.low;
  return {
    hit: hitOf(tree, worst),
    chances: [],
    most,
    shares,
    range: { low: Math.min(low, shares.unavailable), high: Math.max(range.high, shares.unavailable) },
    spread: spreadOf(steady, shares.unavailable, counts.length),
    service: serviceAfter(cluster, failed, range.high === 0),
  };
}

/** Computes the damage by counting the Regions of a dump. Only stores of unknown location widen the range. */
function countedDamage(
  { tree, cluster, down }: SurvivalModel,
  copysets: Copysets,
  failed: readonly FailureDomain[],
): RegionDamage {
  const { most, ...shares } = copysets.count(worstOf(failed));
  const unsure = failed.some(({ perhaps }) => perhaps.stores.length > 0);
  const low = unsure ? copysets.count(failed.map(({ stores }) => stores)).unavailable : shares.unavailable;
  const range = { low, high: shares.unavailable };
  const service = serviceAfter(cluster, failed, range.high === 0);
  const hit = hitOf(tree, new Set([...down, ...worstOf(failed).flat()]));
  return { hit, chances: [], most, shares, range, service };
}

function worstOf(failed: readonly FailureDomain[]): (readonly number[])[] {
  return failed.flatMap(({ stores, perhaps }) => [stores, perhaps.stores]);
}

/** Returns a function that keys failures by their counted fractions. Undefined if locations alone show which are alike. */
export function failureKeyOf(model: SurvivalModel): ((failed: Failed) => string) | undefined {
  const copysets = model.copysets ?? (model.isSymmetric ? undefined : model.steady()?.copysets);
  if (copysets === undefined) return undefined;
  return (failed) => {
    const { unavailable, lost, degraded } = copysets.count(worstOf([...failed, model.gone]));
    return `${unavailable} ${lost} ${degraded}`;
  };
}

export function judge(
  model: SurvivalModel,
  failed: Failed,
  alike?: readonly Failed[],
): Omit<Unrendered<FailureResult>, 'count' | 'domains' | 'breaches'> {
  const { hit, most, shares, range, spread, service, overloaded } = damageOf(model, failed, alike);
  const healing = healingOf(model, { hit, shares, most, pd: service.pd });
  const tiflash = tiflashHealingOf(model, failed, service.pd);
  const recovery = recoveryOf({ healing, service });
  const isTiflashBack = tiflash === undefined || (tiflash.outcome === 'full' && service.pd === 'quorum');
  return {
    ...shares,
    range,
    ...(spread !== undefined && { spread }),
    service,
    heals: (recovery === 'not-needed' || recovery === 'back') && isTiflashBack,
    healing: tiflash === undefined ? healing : { ...healing, tiflash },
    overloaded: busiestFirst([...overloaded, ...diskSpaceAfter(model, failed)]),
  };
}

/** Returns how full the remaining disks of each component are together, once PD has rebuilt what it can. */
function diskSpaceAfter(model: SurvivalModel, failed: Failed): Overload[] {
  const { cluster } = model;
  const { lost } = nodesLost(model, failed);
  return (['tikv', 'tiflash'] as const).flatMap((scope) => {
    const room = overfullDisks(cluster).some(({ component }) => component === scope)
      ? undefined
      : roomAfter(cluster, lost, scope);
    const at = repairStop(cluster) === undefined ? room?.meanFill : room?.meanFillBefore;
    return at === undefined ? [] : { scope, resource: 'disk-space', at };
  });
}
