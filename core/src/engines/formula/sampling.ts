/**
 * Converts ranges to seeded random samples and back. The `low`, `mid` and `high` of a range are its 10th, 50th and
 * 90th percentile. A column is the samples of one value, or a single number if the value is certain.
 */

import quickselect from 'quickselect';
import { cached } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { randomStream } from '../../base/random';
import { exactly, type Interval } from '../../base/units/quantity';
import { type SampleColumn, sampleOf } from './columns';

export interface Sampling {
  /** The number of samples minus one. If it is a multiple of ten, the percentiles fall exactly on samples. */
  readonly samples: number;
  readonly seed: number;
  /** The names of the uncertain inputs that keep their middle value, as if they had been measured. */
  readonly pinned: Pick<ReadonlySet<string>, 'has'>;
  /** The names of the uncertain inputs that are fixed at their high end, to measure their effect on the result. */
  readonly raised?: ReadonlySet<string>;
}

/** The default has so many samples that another seed moves the ends of a range by up to about 3 %. */
export const defaultSampling: Sampling = { samples: 4000, seed: 1, pinned: new Set() };

/** A named range. Its ends are columns, because they may depend on other uncertain values. */
interface UncertainValue extends Readonly<Record<keyof Interval, SampleColumn>> {
  readonly name: string;
  readonly unit: string | undefined;
}

/** The share of the samples that lies beyond each end of a range. */
const tailShare = 0.1;

/**
 * Returns samples of an uncertain value. They are independent of the samples of any value with another name. Between a
 * positive middle and a positive end, samples are spread on a logarithmic scale, because sizing errors are factors.
 * Shares stay within 0..1, and integer counts stay integers.
 */
export function drawSamples(
  { name, unit, low, mid, high }: UncertainValue,
  sampling: Sampling,
): Float64Array {
  const ends = [low, mid, high];
  const isIntegerCount = unit === 'count' && ends.every(Number.isInteger);
  const hasFixedEnds = ends.every((end) => typeof end === 'number');
  const draw = () => {
    const samples = deviationsOf(name, sampling).slice();
    const [logOfLow = 0, logOfHigh = 0] = [low, high].map((end) =>
      Math.log(sampleOf(end, 0) / sampleOf(mid, 0)),
    );
    for (let i = 0; i < samples.length; i++) {
      const deviation = samples[i] ?? 0;
      const middle = sampleOf(mid, i);
      const end = sampleOf(deviation < 0 ? low : high, i);
      const distance = Math.abs(deviation);
      const logOfEnd = hasFixedEnds ? (deviation < 0 ? logOfLow : logOfHigh) : Math.log(end / middle);
      const unclamped =
        middle > 0 && end > 0 ? middle * Math.exp(distance * logOfEnd) : middle + (end - middle) * distance;
      const value = end >= 0 && middle >= 0 ? Math.max(0, unclamped) : unclamped;
      if (unit === 'share' && end <= 1 && middle <= 1) samples[i] = Math.min(1, value);
      else samples[i] = isIntegerCount ? Math.round(value) : value;
    }
    return samples;
  };
  return hasFixedEnds ? cachedColumn(`${name} ${unit} ${ends.join()}`, sampling, draw) : draw();
}

/**
 * Returns how far each sample lies from the middle: −1 is the low end of a range, and 1 is the high end. The
 * deviations are evenly spaced percentiles of a triangular distribution, shuffled for each name (a Latin hypercube).
 */
function deviationsOf(name: string, sampling: Sampling): Float64Array {
  return cachedColumn(name, sampling, () => {
    const { samples, seed } = sampling;
    const random = randomStream(seed, name);
    const deviations = new Float64Array(samples + 1);
    for (let i = 0; i <= samples; i++) {
      // This inverts the cumulative distribution, scaled so that the ends of a range are at distance 1.
      const distance =
        (1 - Math.sqrt((2 * Math.min(i, samples - i)) / samples)) / (1 - Math.sqrt(2 * tailShare));
      // Shuffle while filling: the new deviation takes a random index, whose old value moves to `i`.
      const swapIndex = random.below(i + 1);
      deviations[i] = sampleOf(deviations, swapIndex);
      deviations[swapIndex] = 2 * i < samples ? -distance : distance;
    }
    return deviations;
  });
}

/** A cache of sampled columns, because the same fixed ranges are sampled again after every keystroke. */
const columnCache = new Map<string, Float64Array>();
const maxCacheSize = 300;

function cachedColumn(key: string, { samples, seed }: Sampling, make: () => Float64Array): Float64Array {
  if (columnCache.size > maxCacheSize) columnCache.clear();
  return cached(columnCache, `${samples} ${seed} ${key}`, make);
}

/** Returns the range that covers `mid` and the middle 80 % of the finite samples. Removes rounding errors from its ends. */
export function rangeOf(column: SampleColumn, mid: number): Interval {
  if (typeof column === 'number') return exactly(mid);
  const [low = mid, high = mid] = percentilesOf(column).map((value) =>
    Math.abs(value - mid) <= 1e-12 * Math.abs(mid) ? mid : Number(value.toPrecision(13)),
  );
  return { low: Math.min(mid, low), mid, high: Math.max(mid, high) };
}

/** Returns the 10th and the 90th percentile of the finite samples. */
const percentilesOf = remembered((column: Float64Array): number[] => {
  const finiteSamples: number[] = [];
  for (let i = 0; i < column.length; i++) {
    const value = column[i] ?? 0;
    if (Number.isFinite(value)) finiteSamples.push(value);
  }
  const last = finiteSamples.length - 1;
  if (last < 0) return [];
  const [lowIndex, highIndex] = [Math.round(last * tailShare), Math.round(last * (1 - tailShare))];
  quickselect(finiteSamples, lowIndex);
  if (highIndex > lowIndex) quickselect(finiteSamples, highIndex, lowIndex + 1);
  return [finiteSamples[lowIndex] ?? 0, finiteSamples[highIndex] ?? 0];
});
