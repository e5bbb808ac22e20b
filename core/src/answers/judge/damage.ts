/** What one failure does to the Regions, the service and the load: the figures of the table of `survive`. */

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
import { type Steady, spreadOf } from './copies/steady';
import { healingOf } from './healing';
import { repairStop } from './held-up';
import type { SurvivalModel } from './model';
import { tiflashHealingOf } from './tiflash-healing';

/** What a failure does to the Regions and to the service, healing left aside. */
export interface Damage extends RegionDamage, Pick<FailureResult, 'overloaded'> {}

/** The same without the load. */
export interface RegionDamage {
  readonly hit: Hit;
  /** Chance of 0, 1, 2… failed voters of a Region; empty where Regions were counted. */
  readonly chances: readonly number[];
  /** The most voters of one Region on failed stores. */
  readonly most: number;
  readonly shares: Shares;
  readonly range: ShareRange;
  /** Of a share that comes of a sample: give or take. */
  readonly spread?: number;
  readonly service: Service;
}

type Failed = readonly FailureDomain[];

/**
 * Stores that may stand in a failed domain count as failed; the range says what it is worth if they do not. `alike` are
 * failures that a symmetry takes into this one: of a sample all of them are counted.
 */
export function damageOf(model: SurvivalModel, failed: Failed, alike: readonly Failed[] = [failed]): Damage {
  const loss = lossOf(model, [...failed, model.gone], alike);
  const { busy, open } = loadWithout(model, failed);
  const ok = loss.service.ok && open.length === 0 && busy.every(({ at }) => at <= 1);
  return { ...loss, service: { ...loss.service, ok }, overloaded: busy };
}

/** Returns the load after the failure. Its figures and its marks both ask for it. */
export const loadWithout = rememberedPair((model: SurvivalModel, failed: Failed) => {
  const { lost, perhaps } = nodesLost(model, failed);
  return loadAfter(model.cluster, lost, perhaps);
});

/** Returns the nodes that are gone after the failure, with those that are down already, and the nodes that may be gone too. */
export function nodesLost({ where, gone, down }: SurvivalModel, failed: Failed) {
  const nodesOf = (all: readonly Members[]) =>
    kinds.flatMap((kind) => all.flatMap((members) => members[kind].flatMap((at) => where[kind][at] ?? [])));
  const lost: ReadonlySet<Node> = new Set(nodesOf([{ ...gone, stores: [...down] }, ...failed]));
  const perhaps: ReadonlySet<Node> = new Set(nodesOf([gone, ...failed].map((domain) => domain.perhaps)));
  return { lost, perhaps };
}

/** Returns what the failure does to the Regions and to the service. `failed` must include what is gone already. */
export function lossOf(model: SurvivalModel, failed: Failed, alike: readonly Failed[]): RegionDamage {
  if (model.copysets !== undefined) return countedDamage(model, model.copysets, failed);
  const steady = model.steady();
  return steady === undefined ? expectedDamage(model, failed) : sampledDamage(model, steady, failed, alike);
}

/** Stores that fail for certain, and with those that may stand in a failed domain. */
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

/** Where a formula tells the chances: rules that share no store are independent of one another. */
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

/** No copy with data is left of a rule: of one without a copy that is true at once. */
function goneChance(part: RulePart, failed: ReadonlySet<number>): number {
  return part.hasData && part.placed > 0 ? (chancesOf(part, failed)[part.placed] ?? 0) : 1;
}

/** Small failures touch few Regions of a sample: of those that are alike so many are counted that they touch enough. */
const regionsToCount = 16_000;
const alikeMin = 3;

/** A share of fewer Regions of the sample may be missed by chance. */
const regionsToSee = 10;

/** Voters of a Region on these stores, in the mean. */
function gone({ voterShares }: Steady, stores: readonly number[]): number {
  return stores.reduce((sum, store) => sum + (voterShares[store] ?? 0), 0);
}

/** Of a sample: the failures that are alike are counted together. What is attainable follows from each rule by itself. */
function sampledDamage(
  model: SurvivalModel,
  steady: Steady,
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
  // The formula takes the stores for equal, which is nearer to the truth than a count of none.
  const rare = (what: keyof Shares) => {
    const expected = formula?.[what] ?? 0;
    return share(what) < visible && expected > 0 && expected < visible ? expected : share(what);
  };
  const unavailable = rare('unavailable');
  const shares = { unavailable, lost: Math.min(unavailable, rare('lost')), degraded: share('degraded') };
  // Regions that PD leaves where they are can stand anywhere.
  const freely = steady.stuckShare > 0;
  const seen = Math.max(0, ...counts.map(({ most }) => most));
  const within = (stores: ReadonlySet<number>) => {
    const bounds = votingParts(model).map((part) => boundsOf(part, stores, freely));
    const least = sum(bounds.map((bound) => bound.least));
    const most = Math.max(
      stores.size === worst.size ? seen : 0,
      // Rules may share stores, and a store has one copy of a Region at most.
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

/** Of the Regions of a dump: what is counted needs no range, but for stores of unknown place. */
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

/** Tells failures apart by their counted shares, where their places do not say which are alike. */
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
