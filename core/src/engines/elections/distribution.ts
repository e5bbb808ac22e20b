import { type RandomStream, randomStream } from '../../base/random';
import { evenStreams } from './even-streams';

/** What one play gave. */
export interface Trial {
  /** Infinite where the Region never serves again. */
  readonly ms: number;
  /** What it took: clocks that ticked, messages that arrived. */
  readonly events: number;
}

/** Times in milliseconds, of which each is as likely. */
export interface ElectionTimes {
  /** From the shortest to the longest. */
  readonly samples: readonly number[];
  /** The time that this share of all, in `[0, 1)`, is below; an even random number draws one. */
  at(unit: number): number;
}

/** A kind of Region: its share of all, from 0 to 1, and how one is played. */
export interface Kind {
  readonly share: number;
  readonly run: (random: RandomStream) => Trial;
}

/** A distribution belongs to the settings. The seed of a simulation only draws from it. */
const seed = 1;
const maxTrials = 200;
const minTrials = 8;
/** Of a kind, so that long timeouts, which are many ticks, do not cost more than short ones. */
const mostEvents = 30_000;

/** Plays Regions of each kind; fewer where one takes many events. */
export function distributionOf(kinds: readonly Kind[]): ElectionTimes {
  const samples = kinds.flatMap(({ share, run: play }, at) => {
    const { ms, events } = play(randomStream(seed, `kind ${at}, first`));
    const affordable = Math.max(minTrials, Math.min(maxTrials, mostEvents / Math.max(events, 1)));
    const plays = Math.ceil(affordable * share);
    // What keeps one from ever serving again, no quorum or no clock, keeps all.
    if (ms === Number.POSITIVE_INFINITY) return Array.from({ length: plays }, () => ms);
    return evenStreams(seed, `kind ${at}`, plays).map((random) => play(random).ms);
  });
  return timesOf(samples.sort((one, other) => one - other));
}

/** The distribution of these times, which are in ascending order. */
export function timesOf(samples: readonly number[]): ElectionTimes {
  const last = samples.length - 1;
  return {
    samples,
    at: (unit) => samples[Math.min(last, Math.max(0, Math.floor(unit * samples.length)))] ?? Number.NaN,
  };
}

/** The times of two kinds of Regions, of which there are equally many. */
export function evenMix(one: ElectionTimes, other: ElectionTimes): ElectionTimes {
  const length = Math.max(one.samples.length, other.samples.length);
  const units = Array.from({ length }, (_, at) => (at + 0.5) / length);
  return timesOf(units.flatMap((unit) => [one.at(unit), other.at(unit)]).sort((a, b) => a - b));
}
