/** Finds the gaps of a history, as a short retention leaves them between two reviews, and what they mean for the growth. */

import { meanOf, medianOf } from '../../../base/collections/statistics';
import { sum } from '../../../base/collections/sum';
import { daysBetween } from '../../../base/units/day';
import type { HistoryDay, HistoryGap } from './history';
import type { Jump, UsedSpaceChange } from './steps';

/** A drop that came more often would be seen to recur on the measured days. */
const minHiddenPeriodDays = 21;

/** Returns the spans without rows that are longer than both a week and three times the median spacing of `recent`. */
export function gapsOf(history: readonly HistoryDay[], recent: readonly HistoryDay[]): HistoryGap[] {
  const spansOf = (days: readonly HistoryDay[]) =>
    days.slice(1).map(({ date }, index) => ({ from: days[index]?.date ?? date, to: date }));
  const lengthOf = ({ from, to }: HistoryGap) => daysBetween(from, to);
  const limit = Math.max(7, 3 * medianOf(spansOf(recent).map(lengthOf)));
  return spansOf(history).filter((span) => lengthOf(span) > limit);
}

/**
 * Returns the change across a gap without the planned steps in it. They count as done if the gap shows at least half of
 * them beyond `usualRate`, which is in bytes a day.
 */
export function withoutPlanned(
  gap: UsedSpaceChange,
  planned: readonly Jump[],
  usualRate: number,
): UsedSpaceChange {
  const bytes = sum(
    planned.flatMap((one) => (one.day > gap.day - gap.days && one.day <= gap.day ? one.bytes : [])),
  );
  const excess = gap.bytes - usualRate * gap.days;
  return bytes !== 0 && excess / bytes >= 0.5 ? { ...gap, bytes: gap.bytes - Math.min(bytes, excess) } : gap;
}

/**
 * Returns the jumps that the gaps seem to repeat. `hiddenBytes` is their change beyond the usual growth. One more load is
 * enough. Drops lower the forecast, so they need three in all.
 */
export function repeatedInGaps(jumps: readonly Jump[], hiddenBytes: number, gapDays: number): Jump[] {
  if (hiddenBytes > 0) return jumps.filter(({ bytes }) => bytes > 0 && hiddenBytes >= bytes / 2);
  const drops = jumps.filter(({ bytes }) => bytes < 0);
  const hidden = Math.round(hiddenBytes / meanOf(drops.map(({ bytes }) => bytes)));
  return hidden > 0 && hidden + drops.length >= 3 && hidden <= gapDays / minHiddenPeriodDays ? drops : [];
}
