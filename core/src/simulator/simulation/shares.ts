/** Builds step functions that show how a share, such as the share of unavailable Regions, changes over time. */

import { cached } from '../../base/collections/maps';

/** A share that applies from `tMs` until the next point. */
export interface SharePoint {
  readonly tMs: number;
  readonly share: number;
}

/** A share that applies during an interval, whose end may be infinite. */
export interface TimedShare {
  readonly fromMs: number;
  readonly toMs: number;
  readonly share: number;
}

/**
 * Returns the curve of the share affected by at least one cause. It has a point at time 0 and at each change. The spans
 * of one cause add up, and different causes combine like independent probabilities.
 */
export function shareCurve(causes: readonly (readonly TimedShare[])[]): SharePoint[] {
  // Many spans begin and end at the same times, so sort only the distinct times.
  const changes = new Map<number, { readonly cause: number; readonly by: number }[]>();
  const addChange = (tMs: number, cause: number, delta: number) => {
    if (Number.isFinite(tMs)) cached(changes, Math.round(tMs), () => []).push({ cause, by: delta });
  };
  for (const [cause, spans] of causes.entries()) {
    for (const { fromMs, toMs, share } of spans) {
      addChange(fromMs, cause, share);
      addChange(toMs, cause, -share);
    }
  }
  const sums = causes.map(() => 0);
  const points: SharePoint[] = [{ tMs: 0, share: 0 }];
  for (const tMs of new Float64Array([...changes.keys()]).sort()) {
    for (const { cause, by: delta } of changes.get(tMs) ?? []) sums[cause] = (sums[cause] ?? 0) + delta;
    const unaffected = sums.reduce((rest, sum) => rest * (1 - Math.min(1, sum)), 1);
    // Round the share, because thousands of small shares do not add up to exactly 0 or 1.
    const share = Math.max(0, Math.round((1 - unaffected) * 1e9) / 1e9);
    if (points.at(-1)?.tMs === tMs) points.pop();
    if (points.at(-1)?.share !== share) points.push({ tMs, share });
  }
  return points;
}

/** Returns the share at a given time, or 0 before the first point. */
export function shareAt(points: readonly SharePoint[], atMs: number): number {
  return points.findLast(({ tMs }) => tMs <= atMs)?.share ?? 0;
}

/** For display, a fall from the peak to 0 is reduced to about this many points. */
const stepsOfAFall = 80;
/** A value that lasts at least this long is always displayed. */
const lastingMs = 10_000;

/** Reduces the points of a curve for display. Keeps every rise and every long-lasting value, and thins out the falls. */
export function thinned(points: readonly SharePoint[]): SharePoint[] {
  const minDrop = points.reduce((peak, { share }) => Math.max(peak, share), 0) / stepsOfAFall;
  let lastKeptShare = 0;
  return points.filter(({ tMs, share }, index) => {
    const [previous, next] = [points[index - 1], points[index + 1]];
    const isTurn =
      previous === undefined || next === undefined || share > previous.share || next.share > share;
    if (!isTurn && next.tMs - tMs < lastingMs && lastKeptShare - share < minDrop) return false;
    lastKeptShare = share;
    return true;
  });
}
