/** Computes the backlog that the Write Nodes build up during simulated S3 outages, and when they have caught up. */

import type { Interval } from '../../../base/units/quantity';
import { byEnd } from '../../../model/sizing/intervals';
import type { BucketOutage } from '../../../simulator/simulation/faults';
import type { Backlog } from '../../judge/without-bucket';

/** The backlog of the Write Nodes. Times are in ms from the first event. */
export interface BacklogResult {
  readonly backlogBytes: Interval | null;
  readonly fullMs: Interval | null;
  /** The time at which the Write Nodes serve queries again after the last outage. */
  readonly caughtUpMs: Interval | null;
}

/** The restart time of a Write Node that may have crashed. In pingcap/tiflash#10463 a node was back after 8 minutes. */
const restartMs: Interval = { low: 0, mid: 0, high: 8 * 60_000 };

/**
 * Returns the backlog. `untilMs` is the end that the user set. Without it, an endless outage lasts until the disk is
 * full.
 */
export function backlogDuring(
  outages: readonly BucketOutage[],
  { bytesPerSecond, roomBytes = Number.POSITIVE_INFINITY, fillsInMs, catchUp }: Backlog,
  untilMs = Number.POSITIVE_INFINITY,
): BacklogResult {
  const ratioAt = (end: keyof Interval) =>
    catchUp === null ? Number.POSITIVE_INFINITY : (catchUp?.[end] ?? 0);
  const spans = withLag(outages, ratioAt('mid'));
  const last = spans.at(-1);
  if (last === undefined) return { backlogBytes: null, fullMs: null, caughtUpMs: null };
  const longestMs = Math.max(...spans.map(({ sinceMs, toMs = untilMs }) => toMs - sinceMs));
  const backlog =
    bytesPerSecond && byEnd((end) => Math.min(roomBytes, (bytesPerSecond[end] * longestMs) / 1000));
  const filling =
    fillsInMs && spans.find(({ sinceMs, toMs }) => toMs === undefined || sinceMs + fillsInMs.mid <= toMs);
  const { sinceMs, toMs } = last;
  // In the best case a node has merged its rows before a query needs them.
  const behindMs = (end: keyof Interval, awayMs: number) => (end === 'low' ? 0 : awayMs * ratioAt(end));
  return {
    backlogBytes: backlog && Number.isFinite(backlog.mid) ? backlog : null,
    fullMs: filling ? byEnd((end) => Math.max(0, filling.sinceMs + fillsInMs[end])) : null,
    caughtUpMs:
      toMs === undefined || catchUp === null
        ? null
        : byEnd((end) => toMs + restartMs[end] + behindMs(end, toMs - sinceMs)),
  };
}

/** Returns the outages, each with its start moved earlier by the backlog that remains from the previous outage. */
function withLag(outages: readonly BucketOutage[], ratio: number) {
  const spans: { readonly sinceMs: number; readonly toMs: number | undefined }[] = [];
  for (const { fromMs, toMs } of outages) {
    const { sinceMs = 0, toMs: backMs = 0 } = spans.at(-1) ?? {};
    const lagMs = ratio === 0 ? 0 : Math.max(0, backMs - sinceMs - (fromMs - backMs) / ratio);
    spans.push({ sinceMs: fromMs - lagMs, toMs });
  }
  return spans;
}
