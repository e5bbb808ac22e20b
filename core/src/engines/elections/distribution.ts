/** Builds the distribution of how long a Region is unavailable, by simulating one Region many times. */

import { type RandomStream, randomStream } from '../../base/random';
import { stratifiedStreams } from './even-streams';

/** The result of simulating one Region. */
export interface ElectionTrial {
  /** The time until the Region serves again. Infinite if it never does. */
  readonly ms: number;
  /** The cost of the trial: the number of ticks and delivered messages. */
  readonly events: number;
}

/** A distribution of times in milliseconds, as equally likely samples. */
export interface ElectionTimes {
  /** The samples in ascending order. */
  readonly samples: readonly number[];
  /**
   * Returns the time below which `fraction` of the samples lie. Pass a uniform random number in `[0, 1)` to draw a
   * sample.
   */
  quantile(fraction: number): number;
}

/** A kind of Region: its share of all Regions, from 0 to 1, and a function that simulates one of them. */
export interface RegionKind {
  readonly share: number;
  readonly run: (random: RandomStream) => ElectionTrial;
}

/**
 * The seed is fixed, so a distribution depends only on the settings. The seed of a user's simulation only decides
 * which samples are drawn from the distribution.
 */
const seed = 1;
const maxTrials = 200;
const minTrials = 8;
/**
 * Limits the events of all trials together. Without it, long timeouts (many ticks) would take longer to simulate than
 * short timeouts.
 */
const eventBudget = 30_000;

/**
 * Simulates Regions of each kind and returns their times. Each kind gets trials in proportion to its share, and fewer
 * if a trial takes many events.
 */
export function simulateTrials(kinds: readonly RegionKind[]): ElectionTimes {
  const samples = kinds.flatMap(({ share, run }, kindIndex) => {
    // A first trial shows what one trial costs.
    const { ms, events } = run(randomStream(seed, `kind ${kindIndex}, first`));
    const affordableTrials = Math.max(minTrials, Math.min(maxTrials, eventBudget / Math.max(events, 1)));
    const trials = Math.ceil(affordableTrials * share);
    // Skip the other trials if the Region never serves again (no quorum, or no ticks), because all would end the same
    // way.
    if (ms === Number.POSITIVE_INFINITY) return Array.from({ length: trials }, () => ms);
    return stratifiedStreams(seed, `kind ${kindIndex}`, trials).map((random) => run(random).ms);
  });
  return timesFromSamples(samples.sort((one, other) => one - other));
}

/** Returns the distribution of `samples`, which must be in ascending order. */
export function timesFromSamples(samples: readonly number[]): ElectionTimes {
  const last = samples.length - 1;
  return {
    samples,
    quantile: (fraction) =>
      samples[Math.min(last, Math.max(0, Math.floor(fraction * samples.length)))] ?? Number.NaN,
  };
}

/** Returns a mix of two distributions with equal weights. */
export function evenMix(one: ElectionTimes, other: ElectionTimes): ElectionTimes {
  const length = Math.max(one.samples.length, other.samples.length);
  const fractions = Array.from({ length }, (_, index) => (index + 0.5) / length);
  return timesFromSamples(
    fractions.flatMap((fraction) => [one.quantile(fraction), other.quantile(fraction)]).sort((a, b) => a - b),
  );
}
