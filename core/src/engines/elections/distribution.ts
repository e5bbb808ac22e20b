import { type RandomStream, randomStream } from '../../base/random';
import { evenStreams } from './even-streams';

/** The result of simulating one Region. */
export interface Trial {
  /** The time until the Region serves again. Infinite if it never does. */
  readonly ms: number;
  /** The cost of the trial: the number of ticks and delivered messages. */
  readonly events: number;
}

/** A distribution of times in milliseconds, as equally likely samples. */
export interface ElectionTimes {
  /** The samples in ascending order. */
  readonly samples: readonly number[];
  /** Returns the quantile `unit`, in `[0, 1)`. Pass a uniform random number to draw a sample. */
  at(unit: number): number;
}

/** A kind of Region: its share of all Regions, from 0 to 1, and a function that simulates one of them. */
export interface Kind {
  readonly share: number;
  readonly run: (random: RandomStream) => Trial;
}

/** The seed is fixed, so a distribution depends only on the settings. A simulation's own seed only draws from it. */
const seed = 1;
const maxTrials = 200;
const minTrials = 8;
/** The event budget for each kind of Region. Without it, long timeouts (many ticks) would cost more than short ones. */
const mostEvents = 30_000;

/** Simulates Regions of each kind and returns their times. Runs fewer trials if each takes many events. */
export function distributionOf(kinds: readonly Kind[]): ElectionTimes {
  const samples = kinds.flatMap(({ share, run: play }, at) => {
    const { ms, events } = play(randomStream(seed, `kind ${at}, first`));
    const affordable = Math.max(minTrials, Math.min(maxTrials, mostEvents / Math.max(events, 1)));
    const plays = Math.ceil(affordable * share);
    // If one trial never serves again (no quorum, or no ticks), no other trial does either.
    if (ms === Number.POSITIVE_INFINITY) return Array.from({ length: plays }, () => ms);
    return evenStreams(seed, `kind ${at}`, plays).map((random) => play(random).ms);
  });
  return timesOf(samples.sort((one, other) => one - other));
}

/** Returns the distribution of `samples`, which must be in ascending order. */
export function timesOf(samples: readonly number[]): ElectionTimes {
  const last = samples.length - 1;
  return {
    samples,
    at: (unit) => samples[Math.min(last, Math.max(0, Math.floor(unit * samples.length)))] ?? Number.NaN,
  };
}

/** Returns a mix of two distributions with equal weights. */
export function evenMix(one: ElectionTimes, other: ElectionTimes): ElectionTimes {
  const length = Math.max(one.samples.length, other.samples.length);
  const units = Array.from({ length }, (_, at) => (at + 0.5) / length);
  return timesOf(units.flatMap((unit) => [one.at(unit), other.at(unit)]).sort((a, b) => a - b));
}
