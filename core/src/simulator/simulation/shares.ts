/** Builds step functions of a share over time. */

import { cached } from '../../base/collections/maps';

/** A share that applies from `tMs` until the next point. */
export interface SharePoint {
  readonly tMs: number;
  readonly share: number;
}

/** A share that applies during an interval, whose end may be infinite. */
export interface Span {
  readonly fromMs: number;
  readonly toMs: number;
  readonly share: number;
}

/**
 * Returns the share that is affected by any of several causes, with a point at 0 and at each change. The spans of one
 * cause add up, and different causes are independent.
 */
export function shareCurve(causes: readonly (readonly Span[])[]): SharePoint[] {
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

/** The number of points that `thinned` keeps of a fall from the peak to 0. */
const stepsOfAFall = 80;
/** `thinned` keeps every value that lasts at least this long. */
const lastingMs = 10_000;

/** Drops points of a curve for display. It keeps every rise, every value that lasts, and a few dozen steps of a fall. */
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
