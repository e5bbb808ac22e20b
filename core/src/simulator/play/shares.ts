/** Shares that change in steps over time. */

/** From `tMs` on, until the next point. */
export interface SharePoint {
  readonly tMs: number;
  readonly share: number;
}

/** A share that counts from one moment up to another, which may be infinite. */
export interface Span {
  readonly fromMs: number;
  readonly toMs: number;
  readonly share: number;
}

/**
 * The share that is hit by any of several causes, with a point at 0 and at each change. The spans of one
 * cause add up; different causes hit independently.
 */
export function shareCurve(causes: readonly (readonly Span[])[]): SharePoint[] {
  const changes = causes
    .flatMap((spans, cause) =>
      spans.flatMap(({ fromMs, toMs, share }) => [
        { tMs: Math.round(fromMs), cause, by: share },
        { tMs: Math.round(toMs), cause, by: -share },
      ]),
    )
    .filter(({ tMs }) => Number.isFinite(tMs))
    .sort((a, b) => a.tMs - b.tMs);
  const sums = causes.map(() => 0);
  const points: SharePoint[] = [{ tMs: 0, share: 0 }];
  for (const { tMs, cause, by } of changes) {
    sums[cause] = (sums[cause] ?? 0) + by;
    const spared = sums.reduce((rest, sum) => rest * (1 - Math.min(1, sum)), 1);
    // Thousands of small shares do not add up to exactly 0 or 1.
    const share = Math.max(0, Math.round((1 - spared) * 1e9) / 1e9);
    if (points.at(-1)?.tMs === tMs) points.pop();
    if (points.at(-1)?.share !== share) points.push({ tMs, share });
  }
  return points;
}

/** The value at a moment; 0 before the first point. */
export function shareAt(points: readonly SharePoint[], atMs: number): number {
  return points.findLast(({ tMs }) => tMs <= atMs)?.share ?? 0;
}

const stepsOfAFall = 80;
const pauseMs = 10_000;

/** Few enough points for a reader: every rise, every level that lasts, and a fall in some dozen steps. */
export function thinned(points: readonly SharePoint[]): SharePoint[] {
  const step = points.reduce((peak, { share }) => Math.max(peak, share), 0) / stepsOfAFall;
  let shown = 0;
  return points.filter(({ tMs, share }, at) => {
    const [previous, next] = [points[at - 1], points[at + 1]];
    const isTurn =
      previous === undefined || next === undefined || share > previous.share || next.share > share;
    if (!isTurn && next.tMs - tMs < pauseMs && shown - share < step) return false;
    shown = share;
    return true;
  });
}
