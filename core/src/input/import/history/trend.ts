/** Turns a history of the used space into a growth with a range. `docs/reference/accuracy.md` has its measured error. */

import { meanOf, medianOf } from '../../../base/collections/statistics';
import { sum } from '../../../base/collections/sum';
import { addDays, type Day, daysBetween } from '../../../base/units/day';
import type { HistoryDay, Trend } from './history';
import { type Change, recurrencesOf, withoutJumps } from './steps';

const weekDays = 7;
/** Older days say little about the next quarter. They count only if there are fewer than `minValues` newer ones. */
const windowDays = 100;
const minValues = 7;
/** After stores come or go, moved Regions take space twice until their old stores have compacted. */
const movingDays = 10;
/** PD empties a store before it goes. */
const drainingDays = 5;
/** The weight of a week halves at this age. */
const halfLifeDays = 21;
/** A step that was seen once is allowed to come again after this time, at its own end of the range. */
const loneStepDays = 180;

/**
 * Returns the growth and the steps of a history, whose days are in order. The growth is the weighted mean of all runs of
 * seven days, so that the day of the week does not matter. Steps count only if they recur.
 */
export function trendOf(history: readonly HistoryDay[]): Trend {
  const { date: to = '', bytes: size = 0 } = history.at(-1) ?? {};
  const recent = history.filter(
    ({ date }, index) => daysBetween(date, to) <= windowDays || index >= history.length - minValues,
  );
  const since = recent[0]?.date ?? to;
  const moving = movesOf(history).filter(({ last }) => last >= since);
  const moves = moving.map(({ date }) => date);
  const changes = changesOf(recent, since, moving);
  const days = sum(changes.map((change) => change.days));
  // The first and the last day of a week's export are partial.
  if (daysBetween(since, to) < weekDays || days < weekDays - 2)
    return { since, growth: undefined, steps: [], moves };

  const roundingBytes = Math.max(...recent.map((day) => day.roundingBytes ?? 0));
  const { jumps, usual, noiseBytes } = withoutJumps(changes, Math.max(0.005 * size, 2 * roundingBytes));
  const recurrences = recurrencesOf(jumps, changes.at(-1)?.day ?? 0);
  const recurringRate = sum(recurrences.map(({ rate }) => rate));
  const steps = jumps.map((jump) => ({
    date: addDays(since, jump.day),
    bytes: Math.round(jump.bytes),
    counted: recurrences.some((recurrence) => recurrence.jumps.includes(jump)),
  }));
  const daily = usual.flatMap(({ day, days: length, bytes }) =>
    Array.from({ length }, (_, index) => ({
      day: day - length + index,
      rate: bytes / length + recurringRate,
    })),
  );
  const rates = daily.map(({ rate }) => rate);
  const turn = turnOf(rates, roundingBytes);
  const [overall, mid] = [weightedRate(rates), weightedRate(rates.slice(turn))];
  const margin =
    0.15 * Math.abs(mid) +
    sum(recurrences.map(({ rate }) => Math.abs(rate))) / 2 +
    2 * deviationOf(weeklyRates(rates.slice(turn))) * Math.sqrt(weekDays / Math.min(days, 60)) +
    // A short history has too few weeks to show how they scatter.
    ((days < 20 ? 2.8 * noiseBytes : 0) + roundingBytes) / days;
  const lone = steps.flatMap(({ bytes, counted }) => (counted ? [] : bytes / loneStepDays));
  const low = Math.min(mid, overall) - margin + Math.min(0, ...lone);
  const high = Math.max(mid, overall) + margin + Math.max(0, ...lone);
  return {
    since,
    // Data rarely shrinks for long, so the middle is negative only if the whole range is.
    growth: {
      low: Math.round(low),
      mid: Math.round(high < 0 ? mid : Math.max(0, mid)),
      high: Math.round(high),
    },
    steps,
    moves,
    ...(turn > 0 && {
      turn: { date: addDays(since, daily[turn]?.day ?? 0), before: meanOf(rates.slice(0, turn)) },
    }),
  };
}

/** The days on which PD moves data, because the number of stores changed on `date`. */
interface Move {
  readonly date: Day;
  readonly first: Day;
  readonly last: Day;
}

function movesOf(history: readonly HistoryDay[]): Move[] {
  const counted = history.filter(({ stores }) => stores !== undefined);
  return counted.flatMap(({ date, stores = 0 }, index) => {
    const before = counted[index - 1]?.stores ?? stores;
    if (stores === before) return [];
    return {
      date,
      first: addDays(date, stores < before ? -drainingDays : 0),
      last: addDays(date, movingDays - 1),
    };
  });
}

/** Returns the changes between whole days, except while PD moves data. */
function changesOf(history: readonly HistoryDay[], since: Day, moves: readonly Move[]): Change[] {
  const whole = history.filter(({ isPartial }) => !isPartial);
  return whole.flatMap(({ date, bytes }, index) => {
    const before = whole[index - 1];
    if (!before || moves.some(({ first, last }) => first <= date && before.date <= last)) return [];
    return {
      day: daysBetween(since, date),
      days: daysBetween(before.date, date),
      bytes: bytes - before.bytes,
    };
  });
}

/** Returns the mean of each run of seven daily rates, or of all if they are fewer. */
function weeklyRates(rates: readonly number[]): number[] {
  const length = Math.max(1, rates.length - weekDays + 1);
  return Array.from({ length }, (_, start) => meanOf(rates.slice(start, start + weekDays)));
}

function weightedRate(rates: readonly number[]): number {
  const newestFirst = weeklyRates(rates).reverse();
  const weightOf = (age: number) => 0.5 ** (age / halfLifeDays);
  return (
    sum(newestFirst.map((rate, age) => rate * weightOf(age))) /
    sum(newestFirst.map((_, age) => weightOf(age)))
  );
}

function deviationOf(values: readonly number[]): number {
  const mean = meanOf(values);
  return Math.sqrt(meanOf(values.map((value) => (value - mean) ** 2)));
}

/**
 * Returns the index from which the daily rates are clearly different, as with a new tenant, or 0 if there is none.
 * A faster growth must have lasted a week. A slower one must have lasted two, because it may be a holiday.
 */
function turnOf(rates: readonly number[], roundingBytes: number): number {
  const first = Math.max(2 * weekDays, rates.length - windowDays);
  const [best] = Array.from({ length: Math.max(0, rates.length - weekDays - first + 1) }, (_, offset) => {
    const [before, after] = [rates.slice(0, first + offset), rates.slice(first + offset)];
    const rise = meanOf(after) - meanOf(before);
    // The split with the largest gain fits two constant rates with the least squared error.
    return { before, after, rise, gain: rise ** 2 * before.length * after.length };
  }).sort((a, b) => b.gain - a.gain);
  if (best === undefined || (best.rise < 0 && best.after.length < 2 * weekDays)) return 0;
  const { before, after, rise } = best;
  const scatter = Math.max(deviationOf(weeklyRates(before)), deviationOf(weeklyRates(after)));
  const limit = 5 * scatter + Math.abs(meanOf(before)) / 4 + roundingBytes / after.length;
  const isOnMostDays = (medianOf(after) - medianOf(before)) / rise > 0.5;
  return Math.abs(rise) > limit && isOnMostDays ? before.length : 0;
}
