/** Separates the jumps of a history, such as bulk loads and dropped tables, from its usual growth. */

import { meanOf, medianOf, quantileOf } from '../../../base/collections/statistics';
import { sum } from '../../../base/collections/sum';

/** The change of the used space between two measured days. */
export interface UsedSpaceChange {
  /** The later day, counted from the start of the history. */
  readonly day: number;
  readonly days: number;
  readonly bytes: number;
}

export interface Jump {
  readonly day: number;
  /** The bytes beyond the usual growth. */
  readonly bytes: number;
  /** The days before `day` on which it may have happened too. */
  readonly days?: number;
}

/** An unusual growth that lasts for more measurements is a change of the rate. */
const maxStepChanges = 4;
/** The same limit in days, once the growth is usual again. A large import takes several days. */
const maxEndedStepDays = 7;

/**
 * Returns the jumps, and the changes without them. A jump exceeds six times the noise, five days of growth and
 * `minBytes`. A spike that is soon undone is evened out, and is no jump.
 */
export function withoutJumps(
  changes: readonly UsedSpaceChange[],
  minBytes: number,
): { jumps: Jump[]; usual: UsedSpaceChange[]; noiseBytes: number } {
  const rate = medianOf(changes.map(({ bytes, days }) => bytes / days));
  const excessOf = ({ bytes, days }: UsedSpaceChange) => bytes - rate * days;
  // The noise of several days adds up like that of a random walk.
  const distanceOf = (change: UsedSpaceChange) => Math.abs(excessOf(change)) / Math.sqrt(change.days);
  const noiseBytes = quantileOf(changes.map(distanceOf), changes.length < 12 ? 0.5 : 0.75);
  const limit = Math.max(6 * noiseBytes, 5 * Math.abs(rate), minBytes);
  const jumps: Jump[] = [];
  const evened = new Map<UsedSpaceChange, number>();
  for (const group of neighbours(changes.filter((change) => distanceOf(change) > limit / 2))) {
    const [largest] = group.toSorted((a, b) => distanceOf(b) - distanceOf(a));
    const days = sum(group.map((change) => change.days));
    const hasEnded = (group.at(-1)?.day ?? 0) + 2 < (changes.at(-1)?.day ?? 0);
    if (!largest || (group.length > maxStepChanges && !(hasEnded && days <= maxEndedStepDays))) continue;
    const excess = sum(group.map(excessOf));
    if (Math.abs(excess) <= limit * Math.sqrt(largest.days)) {
      for (const change of group) evened.set(change, change.days * (rate + excess / days));
      continue;
    }
    const sign = Math.sign(excess);
    const sides = [
      changes.filter(({ day }) => day < (group[0]?.day ?? 0)).reverse(),
      changes.filter(({ day }) => day > (group.at(-1)?.day ?? 0)),
    ].map((side) => side.slice(0, 3));
    // If the days on one side grow nearly as fast, the rate has changed.
    const goesOn = (side: UsedSpaceChange[]) =>
      side.length > 0 && side.every((one) => excessOf(one) / one.days / (excess / days) > 1 / 3);
    if (sides.some(goesOn)) continue;
    // A jump in the middle of a day changes two daily means, and the smaller part may be below the limit.
    const whole = [
      ...group,
      ...sides.flatMap(([next]) => (next && sign * excessOf(next) > 2 * noiseBytes ? next : [])),
    ];
    jumps.push({ day: largest.day, days: largest.days, bytes: sum(whole.map(excessOf)) });
    for (const change of whole) evened.set(change, change.days * rate);
  }
  const usual = changes.map((change) => ({ ...change, bytes: evened.get(change) ?? change.bytes }));
  return { jumps, usual, noiseBytes };
}

/** Groups the changes that have at most one day between them. */
function neighbours(changes: readonly UsedSpaceChange[]): UsedSpaceChange[][] {
  const groups: UsedSpaceChange[][] = [];
  for (const change of changes) {
    const group = groups.at(-1);
    if (group && change.day - change.days - (group.at(-1)?.day ?? 0) <= 1) group.push(change);
    else groups.push([change]);
  }
  return groups;
}

export interface Recurrence {
  readonly jumps: readonly Jump[];
  /** The bytes a day that they add. */
  readonly rate: number;
}

/**
 * Returns the loads and the drops that recur in a history of `days` days. These are three within a factor of 3 in size,
 * or two that lie so far apart that a third would hardly fit. Jumps that have missed their turn twice have ended.
 */
export function recurrencesOf(jumps: readonly Jump[], days: number): Recurrence[] {
  const recurs = ({ bytes }: Jump) => {
    const alike = jumps.filter((other) => other.bytes / bytes >= 1 / 3 && other.bytes / bytes <= 3);
    return alike.length > 2 || periodOf(alike) >= 0.31 * days;
  };
  return [1, -1].flatMap((sign) => {
    const recurring = jumps.filter((jump) => Math.sign(jump.bytes) === sign && recurs(jump));
    const period = periodOf(recurring);
    if (period === 0 || days - (recurring.at(-1)?.day ?? 0) > 2 * period) return [];
    // Jumps that fill only a part of the history are spread over all of it.
    const spreadDays = Math.max(period, (days - period) / recurring.length);
    return { jumps: recurring, rate: meanOf(recurring.map(({ bytes }) => bytes)) / spreadDays };
  });
}

/** Returns the mean days from one jump to the next, or 0 for a single jump. */
function periodOf(jumps: readonly Jump[]): number {
  return ((jumps.at(-1)?.day ?? 0) - (jumps[0]?.day ?? 0)) / Math.max(1, jumps.length - 1);
}
