/**
 * Models how PD's region score divides the data among unequal disks. PD gives nearly empty disks equal amounts, and
 * nearly full disks amounts in proportion to their size, so a small disk is always the fullest.
 */

import { cached, groupBy } from '../../base/collections/maps';
import { rememberedPair } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { lowSpaceFloorBytes, regionScoreV2 } from '../../engines/placement/score/region-v2';
import type { CopyRule } from '../mean-shares/copy-rule';
import { uniqueLabelValue } from '../mean-shares/unique-label';
import { onlyRuleOf } from './copy-rules';
import { diskOf, foreignBytesOf, type StoreOfGroup, type StoreWithCopies } from './fleet';

/** A store's score at several amounts of data. Values between two points are interpolated linearly. */
type ScoreCurve = readonly CurvePoint[];

interface CurvePoint {
  readonly bytes: number;
  readonly score: number;
  /** The bytes for each further unit of score, up to the next point. */
  readonly slope: number;
}

/**
 * From one point of a curve to the next, the distance to PD's low-space threshold shrinks by this factor. The points
 * are thus densest near the threshold, where the score rises steeply.
 */
const distanceFactor = 0.85;
const curvePointCount = 40;
/** The search for the score that all stores share ends at this relative error, or after so many steps. */
const precision = 1e-13;
const maxSteps = 100;
/** Ratios are compared in steps of this relative size, which hides rounding errors. */
const sameRatio = 1e-4;

/**
 * Returns the bytes of each store once all scores are equal. `stores` hold their copies in proportion to the disk sizes.
 * PD moves copies only among stores that the placement rules treat alike, so each such set is balanced separately.
 */
export function balancedBytes(
  stores: readonly StoreWithCopies[],
  rules: readonly CopyRule[],
  copyBytes: number,
  lowSpaceRatio: number,
): number[] {
  const bytes = stores.map(({ held }) => held * copyBytes);
  const sets = cached(setsByRatio(stores, rules), lowSpaceRatio, () => setsOf(stores, rules, lowSpaceRatio));
  for (const { disks, copies, first } of sets) {
    const guess = first.curve.findLast((point) => point.bytes <= first.held * copyBytes)?.score ?? 0;
    const score = commonScore(disks, copies * copyBytes, guess);
    for (const { indexes, curve } of disks) {
      const heldBytes = bytesAt(pointBelow(curve, score), score);
      for (const index of indexes) bytes[index] = heldBytes;
    }
  }
  return bytes;
}

/**
 * Returns the TiKV stores of each widest domain, if a single rule has exactly one such domain for each copy. PD then
 * moves no copy from one domain to another. Returns undefined if PD has a choice of domain.
 */
export function closedDomainsOf(
  stores: readonly StoreWithCopies[],
  rules: readonly CopyRule[],
): (readonly StoreWithCopies[])[] | undefined {
  const rule = onlyRuleOf(rules);
  if (rule === undefined) return undefined;
  const key = rule.locationLabels[0]?.toLowerCase() ?? '';
  const members = stores.filter(({ process: store }) => store.component === 'tikv' && store.rules.length > 0);
  const domains = groupBy(members, ({ process: store }) => store.labels.get(key)?.toLowerCase() ?? '');
  // With fewer domains, `isolation-level` can forbid the other copies.
  const copies =
    rule.isolationLevel === rule.locationLabels[0] ? Math.min(rule.count, domains.size) : rule.count;
  const isClosed = domains.size === copies && !domains.has('') && !domains.has(uniqueLabelValue);
  return isClosed ? [...domains.values()] : undefined;
}

const setsByRatio = rememberedPair(
  (_: readonly StoreWithCopies[], _rules: readonly CopyRule[]) =>
    new Map<number, ReturnType<typeof setsOf>>(),
);

/**
 * Returns the sets that have unequal disks. They are the same for any amount of data. Each closed domain is a set. Other
 * stores are in one set if they have the same rules, and the same ratio of copies to disk size (`diskWeight`).
 */
function setsOf(stores: readonly StoreWithCopies[], rules: readonly CopyRule[], lowSpaceRatio: number) {
  if (curveCache.size > maxCachedCurves) curveCache.clear();
  const domainIndexes = new Map(
    closedDomainsOf(stores, rules)?.flatMap((domain, index) =>
      domain.map((store) => [store, index] as const),
    ),
  );
  const tikv = stores.flatMap((store, index) => {
    const { component, diskWeight, rules: ruleIndexes } = store.process;
    return component === 'tikv'
      ? {
          store,
          index,
          ruleIndexes,
          diskWeight,
          held: store.held,
          count: store.group.count,
          curve: scoreCurveOf(store, lowSpaceRatio),
        }
      : [];
  });
  const sets = groupBy(
    tikv,
    ({ store, ruleIndexes, held, diskWeight }) =>
      domainIndexes.get(store) ?? `${ruleIndexes} ${Math.round(Math.log(held / diskWeight) / sameRatio)}`,
  );
  return [...sets.values()]
    .filter((set) => set.some(({ diskWeight }) => diskWeight !== set[0].diskWeight))
    .map((set) => ({
      first: set[0],
      copies: sum(set.map(({ count, held }) => count * held)),
      // Equal disks share one curve.
      disks: [...groupBy(set, ({ curve }) => curve)].map(([curve, equal]) => ({
        curve,
        indexes: equal.map(({ index }) => index),
        count: sum(equal.map(({ count }) => count)),
      })),
    }));
}

/**
 * Returns the score at which these disks together hold `totalBytes`. The curves are straight between their points, so
 * Newton's method ends in a few steps. A step that leaves the known bounds is replaced by a bisection.
 */
function commonScore(
  disks: readonly { curve: ScoreCurve; count: number }[],
  totalBytes: number,
  guess: number,
): number {
  let [low, high, score] = [1, 1e13, guess];
  for (let step = 0; step < maxSteps && high - low > high * precision; step++) {
    if (!(score > low && score < high)) score = Math.sqrt(low * high);
    let missingBytes = totalBytes;
    let slope = 0;
    for (const { count, curve } of disks) {
      const point = pointBelow(curve, score);
      missingBytes -= count * bytesAt(point, score);
      slope += count * point.slope;
    }
    if (Math.abs(missingBytes) <= totalBytes * precision) return score;
    if (missingBytes > 0) low = score;
    else high = score;
    score += missingBytes / slope;
  }
  return high;
}

/** The curves of recent disks. A growth chart balances the same few disks for each month and each failure. */
const curveCache = new Map<string, ScoreCurve>();
const maxCachedCurves = 256;

function scoreCurveOf({ group, process: store }: StoreOfGroup, lowSpaceRatio: number): ScoreCurve {
  return cached(curvesByRatio(group, store), lowSpaceRatio, () => {
    const capacityBytes = diskOf(group, store);
    // The space that other files leave to the store.
    const freeBytes = capacityBytes - foreignBytesOf(group, store);
    return cached(curveCache, `${capacityBytes} ${freeBytes} ${lowSpaceRatio}`, () =>
      scoreCurve(capacityBytes, freeBytes, lowSpaceRatio),
    );
  });
}

/** Keeps each store's curve at hand, because the key of `curveCache` is slow to print. */
const curvesByRatio = rememberedPair(
  (_: StoreOfGroup['group'], _store: StoreOfGroup['process']) => new Map<number, ScoreCurve>(),
);

function scoreCurve(capacityBytes: number, freeBytes: number, lowSpaceRatio: number): ScoreCurve {
  const bytesUntilLowSpace = Math.max(0, freeBytes - lowSpaceFloorBytes(capacityBytes, lowSpaceRatio));
  // The first amount lies far beyond the disk's size, so that the curve also covers overfull stores.
  const amounts = [bytesUntilLowSpace + 100 * capacityBytes, bytesUntilLowSpace];
  for (
    let distance = bytesUntilLowSpace, index = 0;
    index < curvePointCount;
    index++, distance *= distanceFactor
  )
    amounts.push(bytesUntilLowSpace - distance);
  return amounts
    .sort((a, b) => a - b)
    .map((bytes) => {
      const space = {
        capacityBytes,
        availableBytes: freeBytes - bytes,
        usedBytes: bytes,
        regionSizeMib: bytes / 1024 ** 2,
        regionWeight: 1,
      };
      return { bytes, score: bytes === 0 ? 0 : regionScoreV2(space, lowSpaceRatio, 0) };
    })
    .map(({ bytes, score }, index, points) => {
      const next = points[index + 1];
      return {
        bytes,
        score,
        slope: next && next.score > score ? (next.bytes - bytes) / (next.score - score) : 0,
      };
    });
}

/** Returns the last point of a curve below a positive score. */
function pointBelow(curve: ScoreCurve, score: number): CurvePoint {
  let next = 0;
  for (let end = curve.length; next < end; ) {
    const middle = (next + end) >> 1;
    if ((curve[middle]?.score ?? score) >= score) end = middle;
    else next = middle + 1;
  }
  return curve[next - 1] ?? { bytes: 0, score: 0, slope: 0 };
}

/** Returns the bytes at which a store has this score, given the point of its curve below that. */
function bytesAt(point: CurvePoint, score: number): number {
  return point.bytes + point.slope * (score - point.score);
}
