/**
 * Computes the backlog that TiFlash's Write Nodes build up during simulated S3 outages, and the time at which they have
 * caught up.
 */

import type { Interval } from '../../../base/units/quantity';
import { roundedAtEachEnd } from '../../../model/sizing/intervals';
import type { BucketOutage } from '../../../simulator/simulation/faults';
import type { Backlog } from '../../judge/without-bucket';

/** The backlog of the Write Nodes. Times are in ms from the first event. */
export interface BacklogResult {
  readonly backlogBytes: Interval | null;
  /** The time at which a Write Node's disk is full. Null if it does not fill. */
  readonly fullMs: Interval | null;
  /** The time at which the Write Nodes serve queries again after the last outage. */
  readonly caughtUpMs: Interval | null;
}

/** The restart time of a Write Node that may have crashed. In pingcap/tiflash#10463 a node was back after 8 minutes. */
const restartMs: Interval = { low: 0, mid: 0, high: 8 * 60_000 };

/**
 * Returns the backlog that the outages cause. `untilMs` is the time at which the user stops the simulation. Without it,
 * the backlog of an endless outage grows until the disk is full.
 */
export function backlogDuring(
  outages: readonly BucketOutage[],
  { bytesPerSecond, roomBytes = Number.POSITIVE_INFINITY, fillsInMs, catchUp }: Backlog,
  untilMs = Number.POSITIVE_INFINITY,
): BacklogResult {
  // `catchUp` is the time to catch up as a multiple of the outage's duration. It is null if a node never catches up.
  const catchUpRatio = (end: keyof Interval) =>
    catchUp === null ? Number.POSITIVE_INFINITY : (catchUp?.[end] ?? 0);
  const spans = withCarriedBacklog(outages, catchUpRatio('mid'));
  const last = spans.at(-1);
  if (last === undefined) return { backlogBytes: null, fullMs: null, caughtUpMs: null };
  const longestMs = Math.max(...spans.map(({ sinceMs, toMs = untilMs }) => toMs - sinceMs));
  const backlog =
    bytesPerSecond &&
    roundedAtEachEnd((end) => Math.min(roomBytes, (bytesPerSecond[end] * longestMs) / 1000));
  // Find the first outage that lasts long enough to fill the disk, which takes `fillsInMs`.
  const fillingSpan =
    fillsInMs && spans.find(({ sinceMs, toMs }) => toMs === undefined || sinceMs + fillsInMs.mid <= toMs);
  const { sinceMs, toMs } = last;
  // In the best case (`low`), a node catches up before any query needs its rows, so queries do not wait.
  const behindMs = (end: keyof Interval, outageMs: number) =>
    end === 'low' ? 0 : outageMs * catchUpRatio(end);
  return {
    backlogBytes: backlog && Number.isFinite(backlog.mid) ? backlog : null,
    fullMs: fillingSpan ? roundedAtEachEnd((end) => Math.max(0, fillingSpan.sinceMs + fillsInMs[end])) : null,
    caughtUpMs:
      toMs === undefined || catchUp === null
        ? null
        : roundedAtEachEnd((end) => toMs + restartMs[end] + behindMs(end, toMs - sinceMs)),
  };
}

/**
 * Carries leftover backlog into the next outage, by treating that outage as if it had started earlier, at `sinceMs`.
 * `ratio` is the time to catch up as a multiple of an outage's duration.
 */
function withCarriedBacklog(outages: readonly BucketOutage[], ratio: number) {
  const spans: { readonly sinceMs: number; readonly toMs: number | undefined }[] = [];
  for (const { fromMs, toMs } of outages) {
    const { sinceMs: previousSinceMs = 0, toMs: previousToMs = 0 } = spans.at(-1) ?? {};
    // The backlog is measured in ms of outage. Between two outages, each `ratio` ms of catching up remove 1 ms of it.
    const lagMs =
      ratio === 0 ? 0 : Math.max(0, previousToMs - previousSinceMs - (fromMs - previousToMs) / ratio);
    spans.push({ sinceMs: fromMs - lagMs, toMs });
  }
  return spans;
}
