/** Finds the peak of a load for which a cluster should be sized, and whether that peak rises from week to week. */

import { groupBy } from '../../../base/collections/maps';
import { medianOf } from '../../../base/collections/statistics';
import { monthDays } from '../../../base/units/day';
import { daySeconds } from '../../../base/units/factors';
import type { TimeSample } from './query';

/** The seconds between two samples of a load, which is also the window of each rate. */
export const loadStep = 300;
const samplesPerDay = daySeconds / loadStep;
/** An hour that begins between two samples fills only this many of them. */
const samplesWithinHour = 3600 / loadStep - 1;
/** A load that exceeds another by less than this factor is not worth a warning. */
export const notableFactor = 1.1;

export interface Peak {
  /** Seconds since 1970. */
  readonly time: number;
  readonly value: number;
  /** The second-highest daily peak, a value that lasted an hour, or the highest value of a short history. */
  readonly kind: 'daily' | 'lasting' | 'highest';
  /** The highest value, if it was left out and is notably higher. */
  readonly spike?: Spike | undefined;
}

export interface Spike {
  readonly time: number;
  readonly value: number;
  /** How long the load was nearer to the spike than to the peak. */
  readonly seconds: number;
}

/**
 * Returns the second-highest daily peak, or a higher value that lasted an hour. Without a whole day to compare the
 * highest value with, it returns that value. The samples are `loadStep` apart and in order, and may have gaps.
 */
export function peakOf(samples: readonly TimeSample[]): Peak | undefined {
  if (samples.length === 0) return undefined;
  const highest = highestOf(samples);
  // The day of the highest value is centred on it. A calendar would count a spike across midnight on two days.
  const otherDays = samples.filter(([time]) => Math.abs(time - highest[0]) >= daySeconds / 2);
  if (otherDays.length < samplesPerDay) return { time: highest[0], value: highest[1], kind: 'highest' };
  const daily = highestOf(otherDays);
  const lasting = highestOf(hourlyLows(samples.filter(([, value]) => value > daily[1])));
  const [[time, value], kind] =
    lasting[1] > daily[1] ? [lasting, 'lasting' as const] : [daily, 'daily' as const];
  const spike = highest[1] > notableFactor * value ? spikeAt(highest, samples, value) : undefined;
  return { time, value, kind, spike };
}

/** Returns the highest sample, and the latest of equal ones. */
function highestOf(samples: readonly TimeSample[]): TimeSample {
  return samples.reduce((best, sample) => (sample[1] >= best[1] ? sample : best), [0, -Infinity]);
}

/** Returns the lowest sample of each hour that has no gap. */
function hourlyLows(samples: readonly TimeSample[]): TimeSample[] {
  return samples.flatMap(([start], index) => {
    const hour = samples
      .slice(index, index + samplesWithinHour)
      .filter(([time]) => time - start < samplesWithinHour * loadStep);
    return hour.length < samplesWithinHour ? [] : [hour.reduce((low, one) => (one[1] < low[1] ? one : low))];
  });
}

function spikeAt([time, value]: TimeSample, samples: readonly TimeSample[], peak: number): Spike {
  const highTimes = new Set(samples.filter(([, other]) => other > (value + peak) / 2).map(([at]) => at));
  let [first, last] = [time, time];
  while (highTimes.has(first - loadStep)) first -= loadStep;
  while (highTimes.has(last + loadStep)) last += loadStep;
  return { time, value, seconds: last - first + loadStep };
}

export interface Rise {
  /** The peaks of the first and the last week. */
  readonly first: Peak;
  readonly last: Peak;
  /** The compound growth in a month, as a share. */
  readonly perMonth: number;
}

/** The least rise from the first week to the last that is not taken for noise, as a factor. */
const minRise = 1.03;
/** The share of all pairs of weeks in which the later one must be higher. So one busy week makes no trend. */
const minRisingShare = 0.8;

/** Returns how fast the weekly peaks rise. Returns undefined if they do not, or if there are fewer than three weeks. */
export function riseOf(samples: readonly TimeSample[]): Rise | undefined {
  const end = samples.at(-1)?.[0] ?? 0;
  const weeks = [...groupBy(samples, ([time]) => Math.floor((end - time) / (7 * daySeconds)))].flatMap(
    ([age, week]) => {
      // A part of a week may lack its busy days.
      const peak = week.length >= 6 * samplesPerDay ? peakOf(week) : undefined;
      return peak !== undefined && peak.value >= 1 ? { age, peak } : [];
    },
  );
  const [first, last] = [weeks[0]?.peak, weeks.at(-1)?.peak];
  if (weeks.length < 3 || !first || !last || last.value < minRise * first.value) return undefined;
  const weeklyFactors = weeks.flatMap(({ age, peak }, index) =>
    weeks.slice(index + 1).map((later) => (later.peak.value / peak.value) ** (1 / (age - later.age))),
  );
  // Equal peaks differ in their last digits.
  const rising = weeklyFactors.filter((factor) => factor > 1.001);
  if (rising.length < minRisingShare * weeklyFactors.length) return undefined;
  return { first, last, perMonth: medianOf(weeklyFactors) ** (monthDays / 7) - 1 };
}
