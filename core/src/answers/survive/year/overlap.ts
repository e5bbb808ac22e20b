/** Decides how likely the service is stopped while several failures overlap. The judge says what each loss does. */

import { cached } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';
import { withAssumedData } from '../../../model/capacity/losses/assumed-fill';
import { serviceAfter } from '../../../model/description/failures/service';
import type { YearlyCause } from '../../../model/results/results';
import { stoppedPart } from '../../../model/results/service';
import { type Models, mayLoseQuorum } from '../../judge/after-loss';
import { hitOf, survivingShapeOf } from '../../judge/copies/hit';
import { regionDamageOf } from '../../judge/damage';
import type { SurvivalModel } from '../../judge/model';
import type { FailureSource } from './failure-sources';

/** The failures that last at one moment, the oldest first. Each began at a random time within the time of a repair. */
export type Overlap = readonly FailureSource[];

/** The chance that the service is stopped, the part that stops it, and the failures that it takes. */
export interface OutageChance {
  readonly chance: number;
  readonly stops: YearlyCause['stops'];
  readonly culprits: Overlap;
}

/** Returns a function that gives the stop during an overlap, or undefined if the service goes on. */
export function overlapJudge(
  models: Models,
  repairMs: number,
): (overlap: Overlap) => OutageChance | undefined {
  const [main] = models;
  const dataJudges = models.map((model, index) => dataJudge(model, index, repairMs));
  return (overlap) => {
    const withStores = overlap.filter(
      ({ domain }) => domain.stores.length + domain.possibleMembers.stores.length > 0,
    );
    const [data] = dataJudges.flatMap((judge) => judge(withStores) ?? []).sort((a, b) => b.chance - a.chance);
    const stops = data?.chance === 1 ? undefined : stoppedServers(main, overlap);
    if (stops === undefined) return data;
    return { chance: 1, stops, culprits: fewest(overlap, (rest) => stoppedServers(main, rest) === stops) };
  };
}

/** Returns the servers whose loss stops the service. A server of unknown location is not assumed to survive. */
function stoppedServers({ described, alreadyFailed }: SurvivalModel, overlap: Overlap) {
  const failed = overlap.flatMap(({ domain }) => [domain, { ...domain, ...domain.possibleMembers }]);
  return stoppedPart(serviceAfter(described, [alreadyFailed, ...failed], true));
}

/** Drops each failure without which the service still stops. */
function fewest(overlap: Overlap, stops: (rest: Overlap) => boolean): Overlap {
  return overlap.reduce((kept, source) => {
    const rest = kept.filter((other) => other !== source);
    return stops(rest) ? rest : kept;
  }, overlap);
}

/**
 * Returns the judge for one class of data. A failure takes data offline together with the earlier ones that PD cannot
 * rebuild, and with those that it has not rebuilt yet. PD cannot change such data, so it waits for a repair.
 */
function dataJudge(model: SurvivalModel, modelIndex: number, repairMs: number) {
  const offline = onceForEachSet((lost) => offlineChance(model, lost));
  const room = onceForEachSet((lost) => placeableVoters(model, lost));
  const rebuildMs = ({ kind }: FailureSource) => kind.rebuilds[modelIndex]?.ms ?? repairMs;
  // Copies that were crowded into the other zones survive the loss of a machine, but not that of another zone.
  const crowds = ({ kind }: FailureSource, later: FailureSource) =>
    kind.rebuilds[modelIndex]?.isCrowded && kind.level === later.kind.level && later.domain.stores.length > 1;
  return (overlap: Overlap): OutageChance | undefined => {
    if (offline(overlap) === 0) return undefined;
    const neverRebuilt = overlap.filter(
      (source, index) =>
        rebuildMs(source) >= repairMs || room(overlap.slice(0, index + 1)) < room(overlap.slice(0, index)),
    );
    let likeliest = { chance: offline([]), lost: overlap.slice(0, 0) };
    let onlineChance = 1 - likeliest.chance;
    for (const [last, latest] of overlap.entries()) {
      const earlier = overlap.slice(0, last);
      let lost = [
        ...earlier.filter((source) => neverRebuilt.includes(source) || crowds(source, latest)),
        latest,
      ];
      let chance = offline(lost);
      for (const [between, source] of earlier.toReversed().entries()) {
        const before = offline(lost);
        if (before === 1) break;
        if (lost.includes(source)) continue;
        lost = [source, ...lost];
        chance +=
          Math.max(0, offline(lost) - before) *
          chanceWithin(between + 1, overlap.length, rebuildMs(source) / repairMs);
      }
      onlineChance *= 1 - chance;
      if (chance > likeliest.chance) likeliest = { chance, lost };
      if (onlineChance === 0) break;
    }
    const culprits = fewest(likeliest.lost, (rest) => offline(rest) > 0);
    return { chance: Math.min(1 - onlineChance, offline(overlap)), stops: 'quorums', culprits };
  };
}

/** Caches a function whose result does not depend on the order of the failures. */
function onceForEachSet(compute: (lost: Overlap) => number): (lost: Overlap) => number {
  const results = new Map<string, number>();
  return (lost) =>
    cached(
      results,
      Uint32Array.from(lost.map(({ id }) => id))
        .sort()
        .join(),
      () => compute(lost),
    );
}

/** Returns the chance that at least one Region loses its quorum if these fail at once. */
function offlineChance(model: SurvivalModel, lost: Overlap): number {
  const failed = lost.map(({ domain }) => domain);
  if (!mayLoseQuorum(model, failed)) return 0;
  const { unavailable } = regionDamageOf(model, [...failed, model.alreadyFailed], [failed]).shares;
  // The Regions of a dump are counted, so nothing is left to chance.
  if (model.copysets !== undefined) return Math.sign(unavailable);
  return (
    1 -
    (1 - unavailable) ** Math.max(1, withAssumedData(model.described).data.regions * model.dataClass.share)
  );
}

/** Returns how many voters of a Region the remaining stores and locations can hold. */
function placeableVoters({ ruleParts, down }: SurvivalModel, lost: Overlap): number {
  const stores = new Set([...down, ...lost.flatMap(({ domain }) => domain.stores)]);
  return sum(
    ruleParts.map(({ votes, placed, tree }) =>
      votes ? Math.min(placed, survivingShapeOf(tree, tree.root, hitOf(tree, stores)).room) : 0,
    ),
  );
}

/**
 * Returns the chance that `gaps` consecutive gaps between `points` random points from 0 to 1 add up to less than
 * `width`. It equals the binomial chance that at least `gaps` of the points are below `width`.
 */
function chanceWithin(gaps: number, points: number, width: number): number {
  let [chance, ways] = [0, 1];
  for (let below = points; below >= gaps; below--) {
    chance += ways * width ** below * (1 - width) ** (points - below);
    ways *= below / (points - below + 1);
  }
  return chance;
}
