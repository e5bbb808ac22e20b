/** Converts ranges to seeded samples and back. A range is the 10th, 50th and 90th percentile. */

import quickselect from 'quickselect';
import { cached } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { randomStream } from '../../base/random';
import { exactly, type Interval } from '../../base/units/quantity';
import { type Column, sampleOf } from './columns';

export interface Sampling {
  /** The number of samples minus one. If it is a multiple of ten, the percentiles fall exactly on samples. */
  readonly samples: number;
  readonly seed: number;
  /** The names of the uncertain inputs that keep their middle value, as if they had been measured. */
  readonly pinned: ReadonlySet<string>;
  /** The names of the uncertain inputs that are fixed at their high end, to measure their effect on the result. */
  readonly raised?: ReadonlySet<string>;
}

/** Enough samples that another seed moves the ends of a range by less than 2 %. */
export const usualSampling: Sampling = { samples: 4000, seed: 1, pinned: new Set() };

interface Uncertain extends Readonly<Record<keyof Interval, Column>> {
  readonly name: string;
  readonly unit: string | undefined;
}

const tail = 0.1;

/**
 * Returns samples of an uncertain value, independent of those of other names. Positive values vary multiplicatively,
 * as sizing errors do. Shares stay within 0..1, and integer counts stay integers.
 */
export function drawn({ name, unit, low, mid, high }: Uncertain, sampling: Sampling): Float64Array {
  const ends = [low, mid, high];
  const isWhole = unit === 'count' && ends.every(Number.isInteger);
  const draw = () =>
    deviationsOf(name, sampling).map((deviation, i) => {
      const middle = sampleOf(mid, i);
      const end = sampleOf(deviation < 0 ? low : high, i);
      const far = Math.abs(deviation);
      const spread =
        middle > 0 && end > 0
          ? middle * Math.exp(far * Math.log(end / middle))
          : middle + (end - middle) * far;
      const value = end >= 0 && middle >= 0 ? Math.max(0, spread) : spread;
      if (unit === 'share' && end <= 1 && middle <= 1) return Math.min(1, value);
      return isWhole ? Math.round(value) : value;
    });
  const isConstant = ends.every((end) => typeof end === 'number');
  return isConstant ? kept(`${name} ${unit} ${ends.join()}`, sampling, draw) : draw();
}

/**
 * Returns evenly spaced percentiles of a triangular distribution, shuffled for each name (a Latin hypercube). −1 is
 * the 10th percentile and 1 is the 90th.
 */
function deviationsOf(name: string, sampling: Sampling): Float64Array {
  return kept(name, sampling, () => {
    const { samples, seed } = sampling;
    const random = randomStream(seed, name);
    const deviations = new Float64Array(samples + 1);
    for (let i = 0; i <= samples; i++) {
      const far = (1 - Math.sqrt((2 * Math.min(i, samples - i)) / samples)) / (1 - Math.sqrt(2 * tail));
      const other = random.below(i + 1);
      deviations[i] = sampleOf(deviations, other);
      deviations[other] = 2 * i < samples ? -far : far;
    }
    return deviations;
  });
}

/** A cache of sampled columns, because the same fixed ranges are sampled again after every keystroke. */
const columns = new Map<string, Float64Array>();
const columnsMax = 300;

function kept(name: string, { samples, seed }: Sampling, make: () => Float64Array): Float64Array {
  if (columns.size > columnsMax) columns.clear();
  return cached(columns, `${samples} ${seed} ${name}`, make);
}

/** Returns the range that covers `mid` and the middle 80 % of the finite samples. */
export function rangeOf(column: Column, mid: number): Interval {
  if (typeof column === 'number') return exactly(mid);
  const [low = mid, high = mid] = percentilesOf(column).map((value) =>
    Math.abs(value - mid) <= 1e-12 * Math.abs(mid) ? mid : Number(value.toPrecision(13)),
  );
  return { low: Math.min(mid, low), mid, high: Math.max(mid, high) };
}

/** Returns the 10th and the 90th percentile of the finite samples. */
const percentilesOf = remembered((column: Float64Array): number[] => {
  const known: number[] = [];
  for (let i = 0; i < column.length; i++) {
    const value = column[i] ?? 0;
    if (Number.isFinite(value)) known.push(value);
  }
  const last = known.length - 1;
  if (last < 0) return [];
  const [low, high] = [Math.round(last * tail), Math.round(last * (1 - tail))];
  quickselect(known, low);
  if (high > low) quickselect(known, high, low + 1);
  return [known[low] ?? 0, known[high] ?? 0];
});
