/**
 * Adds up the time in which the service is stopped, over the moments with 0, 1, 2… failures. The chance of each number
 * is exact. Equivalent overlaps are judged once, and where too many classes remain, a seeded sample stands for them.
 */

import { groupBy } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';
import { type RandomStream, randomStream } from '../../../base/random';
import { monthMs } from '../../../base/units/print';
import type { Models } from '../../judge/after-loss';
import type { FailureSource } from './failure-sources';
import { type OutageChance, type Overlap, overlapJudge } from './overlap';

/** The length of a year in ms. */
export const yearMs = 12 * monthMs;

/** The most failures in all judged overlaps of one size. So 400 classes of three failures are judged exactly. */
const maxFailuresJudged = 1200;
/** The most overlaps of one size that are sorted by their locations. Beyond it, only the kinds of sources count. */
const maxSorted = 20_000;
/** The largest overlap that is judged. Larger ones count as stops, so the result is then an upper bound. */
const maxOverlap = 40;
/** Larger overlaps are left out once they cannot add more than this fraction to the result. */
const tolerance = 0.01;

/** One overlap, with the relative chance of all that it stands for. */
interface OverlapClass {
  readonly overlap: Overlap;
  readonly weight: number;
}

/** Returns the stops, each with the fraction of all time as its `chance`, and the fraction that was not judged. */
export function* summingStops(
  models: Models,
  sources: readonly FailureSource[],
  repairMs: number,
): Generator<void, { stops: OutageChance[]; unjudged: number }> {
  const judge = overlapJudge(models, repairMs);
  const random = randomStream(1, 'year');
  // A source is down if it failed within the time of a repair. The limit keeps the odds of that finite.
  const oddsOf = ({ kind }: FailureSource) => Math.expm1(Math.min(20, (kind.perYear * repairMs) / yearMs));
  let sizeChances = [1];
  for (const odds of sources.map(oddsOf))
    sizeChances = sizeChances
      .concat(0)
      .map((chance, size, before) => (chance + odds * (before[size - 1] ?? 0)) / (1 + odds));
  const byKind = [...groupBy(sources, ({ kind }) => kind).values()];
  const stops: OutageChance[] = [];
  let classes: OverlapClass[] = [{ overlap: [], weight: 1 }];
  for (let size = 0; ; size++) {
    const totalWeight = sum(classes.map(({ weight }) => weight));
    const unjudged = sum(sizeChances.slice(size + 1));
    // A size adds nothing if larger overlaps, which do more harm, are far more common.
    const isNegligible = (sizeChances[size] ?? 0) < (tolerance / maxOverlap) * unjudged;
    for (const { overlap, weight } of isNegligible ? [] : classes) {
      const stop = judge(overlap);
      if (stop)
        stops.push({ ...stop, chance: (stop.chance * (sizeChances[size] ?? 0) * weight) / totalWeight });
      yield;
    }
    if (unjudged <= tolerance * Math.max(1 / yearMs, sum(stops.map(({ chance }) => chance))))
      return { stops, unjudged: 0 };
    if (size === maxOverlap) return { stops, unjudged };
    const [count, maxClasses] = [classes.length * sources.length, maxFailuresJudged / (size + 1)];
    const larger: OverlapClass[] = [];
    for (const { overlap, weight } of classes) {
      // In a dump, each set of stores has its own Regions, so all overlaps are judged if they are few.
      const keyOf = (source: FailureSource) =>
        count <= maxClasses && models[0].copysets ? source : relationKey(models, overlap, source);
      for (const ofKind of byKind) {
        const up = ofKind.filter((source) => !overlap.includes(source));
        for (const alike of count > maxSorted || up.length < 2 ? [up] : groupBy(up, keyOf).values()) {
          // A random member stands for its class, so the sum has no bias where the members differ after all.
          const next = alike[Math.floor(random.unit() * alike.length)];
          if (next)
            larger.push({
              overlap: [...overlap, next],
              weight: (weight / totalWeight) * oddsOf(next) * alike.length,
            });
        }
      }
      yield;
    }
    classes = thinned(larger, maxClasses, random);
  }
}

/** Returns a key that is equal for the sources of one kind that lie alike to each failure of the overlap. */
function relationKey(models: Models, overlap: Overlap, { domain }: FailureSource): string {
  let key = '';
  for (const { domain: other } of overlap) {
    key += (['pd', 'tidb', 'tiproxy'] as const).some((role) =>
      domain[role].some((server) => other[role].includes(server)),
    );
    for (const { equivalence } of models)
      key += `${equivalence.pairKey(equivalence.positionOf(other), equivalence.positionOf(domain))} `;
  }
  return key;
}

/**
 * Keeps at most `count` classes by systematic sampling, and raises their weights to stand for the others. A class is
 * kept by the root of its weight, because a rare class, such as that of a zone, may cause most of the outage.
 */
function thinned(classes: OverlapClass[], count: number, random: RandomStream): OverlapClass[] {
  if (classes.length <= count) return classes;
  const kept: OverlapClass[] = [];
  let [rest, places, position] = [sum(classes.map(({ weight }) => Math.sqrt(weight))), count, random.unit()];
  for (const { overlap, weight } of classes.sort((a, b) => b.weight - a.weight)) {
    const chance = Math.min(1, (places * Math.sqrt(weight)) / rest);
    if (chance === 1) [rest, places] = [rest - Math.sqrt(weight), places - 1];
    position += chance;
    if (position < 1) continue;
    position -= 1;
    kept.push({ overlap, weight: weight / chance });
  }
  return kept;
}
