/** What an application sees of a play: leaders, PD's timestamps, TiDB servers, lines and disks together. */

import { randomStream } from '../../base/random';
import type { Node } from '../../model/description/nodes';
import { fullStores } from '../../model/description/store-disks';
import type { ClientResult, TimeRange } from '../../model/results/results';
import { stopsService } from '../../model/results/service';
import { pdLosses } from './pd-leader';
import { unreportedRegions } from './recovery';
import { givesUpMs, servedMs } from './retries';
import { nodesIn, silences } from './script/script';
import { type SharePoint, shareCurve, thinned } from './shares';
import type { Period, Stage } from './stage';

/** A share of the requests waits or fails from a moment on; when that ends is known within a range. */
interface Disturbance {
  readonly fromMs: number;
  readonly toMs: TimeRange;
  readonly share: number;
  /** So long a request waits for its first answer, before its retries begin. */
  readonly timeoutMs?: number;
}

const second = 1000;
const never = Number.POSITIVE_INFINITY;

/** Until the load balancer or the driver leaves a dead server out; its health checks decide, which no file tells. */
const reconnect: TimeRange = { low: second, mid: 10 * second, high: 30 * second };

/** Processes start, and TiKV's stores refuse their vote for one election timeout: then all is as it was. */
export const restart: TimeRange = { low: 3 * second, mid: 20 * second, high: 120 * second };

/** Requests that were waiting try again. */
const retry: TimeRange = { low: 0, mid: 0, high: 20 * second };

/** With so many drawn retries, seeds differ by less than half a second of downtime. */
const retriesLeast = 600;

/** Fewer disturbed requests than this are as before. */
const asBefore = 0.01;

/**
 * Elections and retries that are under way at the end of the simulation are followed to their end. Disturbances
 * before `sinceMs` are left out.
 */
export function clientOf(stage: Stage, sinceMs = 0): ClientResult {
  const { periods, faults } = stage;
  const { isForwarded } = stage.pd.cluster.requests;
  const refused = whileLasting(periods, (period) => period.refused, retry);
  const isFull =
    stage.writing !== undefined ||
    fullStores(stage.pd.cluster).length > 0 ||
    faults.all.some(({ failure }) => failure.how.kind === 'fullDisk');
  const waiting = [
    withoutLeader(stage),
    withoutPdLeader(stage),
    unreportedRegions(stage),
    whileLasting(periods, ({ unsynced }) => unsynced, retry),
    isFull ? [] : refused,
  ];
  const failing = [
    lostServers(stage),
    whileLasting(periods, ({ service }) => Number(stopsService(service)), restart),
    whileLasting(periods, ({ cutOff }) => cutOff, retry, isForwarded ? reconnect.mid : never),
    isFull ? refused : [],
  ];
  const causes = [...waiting, ...failing];
  const curveOf = (end: keyof TimeRange) =>
    shareCurve(
      causes.map((all) =>
        all.map(({ fromMs, toMs, share }) => ({
          fromMs: Math.max(fromMs, sinceMs),
          toMs: Math.max(toMs[end], sinceMs),
          share,
        })),
      ),
    );
  const errors = curveOf('mid');
  const remaining = errors.at(-1)?.share ?? 0;
  if (remaining > asBefore) return { recoveredMs: null, longestMs: null, errors: thinned(errors) };
  const slow = curveOf('high');
  // In a large cluster one store has less than 1 % of the requests, and their owners still wait.
  const strict = Math.min(
    asBefore,
    remaining + slow.reduce((peak, { share }) => Math.max(peak, share), 0) / 10,
  );
  const recoveredMs = {
    low: belowFrom(curveOf('low'), asBefore),
    mid: belowFrom(errors, asBefore),
    high: belowFrom(slow, strict),
  };
  const isWaiting =
    recoveredMs.high > 0 &&
    waiting.every((all) => all.every(isEndured)) &&
    failing.every((all) => all.every(({ fromMs, toMs, share }) => share === 0 || toMs.mid === fromMs));
  const isPdLeaderAssumed =
    pdLosses(stage).some(({ hit }) => hit === 'assumed') &&
    !periods.some(({ service }) => service.pd === 'lost');
  return {
    recoveredMs,
    longestMs: longestAbove(slow, strict),
    errors: thinned(errors),
    ...(isWaiting ? { isWaiting } : {}),
    ...(isPdLeaderAssumed ? { isPdLeaderAssumed } : {}),
  };
}

function isEndured({ fromMs, toMs, timeoutMs = 0 }: Disturbance): boolean {
  return toMs.mid - fromMs <= timeoutMs + givesUpMs;
}

function belowFrom(points: readonly SharePoint[], limit: number): number {
  return points[points.findLastIndex(({ share }) => share > limit) + 1]?.tMs ?? 0;
}

function longestAbove(points: readonly SharePoint[], limit: number): number {
  let [longestMs, sinceMs] = [0, never];
  for (const { tMs, share } of points) {
    longestMs = Math.max(longestMs, tMs - sinceMs);
    sinceMs = share > limit ? Math.min(sinceMs, tMs) : never;
  }
  return longestMs;
}

function after(tMs: number, range: TimeRange): TimeRange {
  return { low: tMs + range.low, mid: tMs + range.mid, high: tMs + range.high };
}

function withoutLeader({ gaps, script }: Stage): Disturbance[] {
  const random = randomStream(script.seed, 'clients');
  const { cluster } = script;
  const draws = Math.ceil(retriesLeast / gaps.all.length);
  const retried = gaps.all.flatMap((gap) =>
    Array.from({ length: draws }, () => ({
      fromMs: gap.fromMs,
      toMs: servedMs(gap, cluster, random),
      share: gap.share / draws,
      timeoutMs: gap.loss === 'hang' ? cluster.requests.hang.requestMs : 0,
    })),
  );
  const corrections = gaps.corrections.map(({ toMs, ...span }) => ({
    ...span,
    toMs: { low: toMs, mid: toMs, high: toMs },
  }));
  return [...retried, ...corrections];
}

/** A share of each scene, and `tail` longer. The cluster finds a way around it `mostMs` after it began. */
function whileLasting(
  periods: readonly Period[],
  shareOf: (period: Period) => number,
  tail: TimeRange,
  mostMs = never,
): Disturbance[] {
  let sinceMs = never;
  return periods.flatMap((period, at) => {
    const share = shareOf(period);
    sinceMs = share === 0 ? never : Math.min(sinceMs, period.tMs);
    const toMs = Math.min(periods[at + 1]?.tMs ?? never, sinceMs + mostMs);
    return share === 0 || toMs <= period.tMs ? [] : [{ fromMs: period.tMs, toMs: after(toMs, tail), share }];
  });
}

/** TiDB servers that failed, and those that may have, since no file says where they are. */
function lostServers({ faults, periods, script }: Stage): Disturbance[] {
  return faults.all.flatMap(({ failure, fromMs }) => {
    if (!silences(failure)) return [];
    const before = periods.findLast(({ tMs }) => tMs < fromMs)?.serving ?? script.start.nodes;
    const servers = before.filter(({ role }) => role === 'tidb');
    const lost = (nodes: readonly Node[], lasts: TimeRange) => ({
      fromMs,
      toMs: after(fromMs, lasts),
      share: servers.filter((node) => nodes.includes(node)).length / Math.max(1, servers.length),
    });
    const perhaps = failure.domains.flatMap((domain) => domain.perhaps);
    return [lost(nodesIn(failure.domains), reconnect), lost(perhaps, { ...reconnect, low: 0, mid: 0 })];
  });
}

/** Every transaction needs a timestamp from PD's leader. */
function withoutPdLeader(stage: Stage): Disturbance[] {
  return pdLosses(stage).map(({ fault: { fromMs }, waits }) => ({
    fromMs,
    toMs: after(fromMs, waits),
    share: 1,
  }));
}
