import type { Sample } from './query';

export interface Line {
  /** Change of the value in a second. */
  readonly slope: number;
  /** The line's value at the last sample. */
  readonly last: number;
}

/**
 * The line of Theil and Sen: the median of the slopes between all pairs of samples. Gaps and a few wild samples do not
 * move it. It needs two samples at different times, and its work grows with the square of their number.
 */
export function fitLine(samples: readonly Sample[]): Line {
  const slope = median(
    samples.flatMap(([time, value], index) =>
      samples.slice(index + 1).map(([laterTime, laterValue]) => (laterValue - value) / (laterTime - time)),
    ),
  );
  const end = samples.at(-1)?.[0] ?? 0;
  return { slope, last: median(samples.map(([time, value]) => value + slope * (end - time))) };
}

function median(values: readonly number[]): number {
  const sorted = Float64Array.from(values).sort();
  return ((sorted[(sorted.length - 1) >> 1] ?? 0) + (sorted[sorted.length >> 1] ?? 0)) / 2;
}
