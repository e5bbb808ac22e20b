/** What the Write Nodes gather during the outages of S3 in a simulation, and when they have caught up. */

import type { Interval } from '../../../base/units/quantity';
import { byEnd } from '../../../model/sizing/intervals';
import type { BucketOutage } from '../../../simulator/simulation/faults';
import type { Backlog } from '../../judge/without-bucket';

/** Times are in ms from the first event. */
export interface Gathered {
  readonly backlogBytes: Interval | null;
  readonly fullMs: Interval | null;
  /** The Write Nodes serve queries again after the last outage. */
  readonly caughtUpMs: Interval | null;
}

/** A Write Node may have crashed meanwhile. In pingcap/tiflash#10463 one was back by itself after 8 minutes. */
const restartMs: Interval = { low: 0, mid: 0, high: 8 * 60_000 };

/** `untilMs`: the end that the user gave the simulation. Without one, an outage that does not end goes on until the disk is full. */
export function gatheredIn(
  outages: readonly BucketOutage[],
  { bytesPerSecond, roomBytes = Number.POSITIVE_INFINITY, fillsInMs, catchUp }: Backlog,
  untilMs = Number.POSITIVE_INFINITY,
): Gathered {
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
  // At best a node has merged its rows before a query needs them.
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

/** Returns the outages, each begun earlier by what the Write Nodes still lack from the one before. */
function withLag(outages: readonly BucketOutage[], ratio: number) {
  const spans: { readonly sinceMs: number; readonly toMs: number | undefined }[] = [];
  for (const { fromMs, toMs } of outages) {
    const { sinceMs = 0, toMs: backMs = 0 } = spans.at(-1) ?? {};
    const lagMs = ratio === 0 ? 0 : Math.max(0, backMs - sinceMs - (fromMs - backMs) / ratio);
    spans.push({ sinceMs: fromMs - lagMs, toMs });
  }
  return spans;
}
