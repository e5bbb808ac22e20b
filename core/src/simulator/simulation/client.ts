/** Computes what an application sees during a simulation: the share of requests that wait or fail, and for how long. */

import { randomStream } from '../../base/random';
import type { Description } from '../../model/description/describe';
import type { Node } from '../../model/description/nodes';
import { refusingStores } from '../../model/disks/fills';
import { usedServers } from '../../model/network/application';
import type { ClientResult, TimeRange } from '../../model/results/results';
import { stopsService } from '../../model/results/service';
import { pdLosses, timestampWaitMs } from './pd-leader';
import { unreportedRegions } from './recovery';
import { requestFailsAfterMs, servedMs } from './retries';
import { nodesIn, silences } from './script/script';
import { type SharePoint, shareCurve, thinned } from './shares';
import type { Period, Stage } from './stage';

/** A period in which a share of the requests waits or fails. Its end is known only within a range. */
interface Disturbance {
  readonly fromMs: number;
  readonly toMs: TimeRange;
  readonly share: number;
  /** The share in the worst case, if that is higher. */
  readonly worstShare?: number;
  /** The time that a request waits for its first response before it starts to retry. */
  readonly timeoutMs?: number;
}

const second = 1000;
const never = Number.POSITIVE_INFINITY;

/** The time until a load balancer or driver stops using a dead server. It depends on health checks that no file states. */
const reconnectTime: TimeRange = { low: second, mid: 10 * second, high: 30 * second };

/**
 * The time until restarted processes serve again. It includes one election timeout, during which a restarted TiKV does
 * not vote.
 */
export const restartTime: TimeRange = { low: 3 * second, mid: 20 * second, high: 120 * second };

/** The time until waiting requests retry. */
const retryTime: TimeRange = { low: 0, mid: 0, high: 20 * second };

/**
 * The minimum number of sampled retries. With this many, the downtime varies by less than half a second between seeds.
 */
const minRetries = 600;

/** The service counts as recovered once at most this share of the requests is disturbed. */
export const recoveredShare = 0.01;

/**
 * Returns the effect on clients, ignoring disturbances before `sinceMs`. Elections and retries that are still running
 * when the simulation ends are followed to their end.
 */
export function clientOf(stage: Stage, sinceMs = 0): ClientResult {
  const { periods } = stage;
  const refused = disturbancesDuring(periods, (period) => period.refused, retryTime);
  const isRefusalError = mayDiskBeFull(stage);
  // `unsynced` is the share of writes that wait for the other site of DR auto-sync.
  const waiting = [
    withoutLeader(stage),
    withoutPdLeader(stage),
    unreportedRegions(stage),
    disturbancesDuring(periods, ({ unsynced }) => unsynced, retryTime),
    isRefusalError ? [] : refused,
    ...pausesByCuts(stage),
  ];
  const failing = [
    lostServers(stage),
    disturbancesDuring(periods, ({ service }) => Number(stopsService(service)), restartTime),
    behindCuts(stage),
    isRefusalError ? refused : [],
  ];
  const causes: (readonly Disturbance[])[] = [...waiting, ...failing];
  // Returns the share of disturbed requests over time, with the low, middle or high end time of each disturbance.
  const curveOf = (end: keyof TimeRange) =>
    shareCurve(
      causes.map((disturbances) =>
        disturbances.map(({ fromMs, toMs, share, worstShare = share }) => ({
          fromMs: Math.max(fromMs, sinceMs),
          toMs: Math.max(toMs[end], sinceMs),
          share: end === 'high' ? worstShare : share,
        })),
      ),
    );
  const errors = curveOf('mid');
  const finalShare = errors.at(-1)?.share ?? 0;
  // A cut never counts as recovered while it fails requests in the worst case, however few.
  if (finalShare > recoveredShare || (periods.at(-1)?.behindCut?.high ?? 0) > 0)
    return { recoveredMs: null, longestMs: null, errors: thinned(errors) };
  const worstCaseErrors = curveOf('high');
  // In a large cluster, one store serves less than 1 % of the requests, so its failure never exceeds `recoveredShare`.
  // The worst case therefore uses a stricter threshold: the final share plus a tenth of the peak.
  const strictShare = Math.min(
    recoveredShare,
    finalShare + worstCaseErrors.reduce((peak, { share }) => Math.max(peak, share), 0) / 10,
  );
  const recoveredMs = {
    low: staysBelowFromMs(curveOf('low'), recoveredShare),
    mid: staysBelowFromMs(errors, recoveredShare),
    high: staysBelowFromMs(worstCaseErrors, strictShare),
  };
  // Clients see only delays and no errors if nothing fails and no wait exceeds their retry budget.
  const onlyWaits =
    recoveredMs.high > 0 &&
    waiting.every((disturbances) => disturbances.every(endsBeforeRequestFails)) &&
    failing.every((disturbances) =>
      disturbances.every(({ fromMs, toMs, share }) => share === 0 || toMs.mid === fromMs),
    );
  // `assumed` means that PD members fail and the leader is unknown, so it is assumed to be among them.
  const isPdLeaderAssumed =
    pdLosses(stage).some(({ hit }) => hit === 'assumed') &&
    !periods.some(({ service }) => service.pd === 'lost');
  return {
    recoveredMs,
    longestMs: longestAbove(worstCaseErrors, strictShare),
    errors: thinned(errors),
    ...(onlyWaits ? { isWaiting: onlyWaits } : {}),
    ...(isPdLeaderAssumed ? { isPdLeaderAssumed } : {}),
  };
}

/**
 * A store refuses requests when its disk is full or slow. They fail on a full disk, but only wait on a slow one. If any
 * disk may be full, all refused requests count as failing.
 */
export function mayDiskBeFull({ writing, pd, faults }: Stage): boolean {
  return (
    writing !== undefined ||
    refusingStores(pd.described).length > 0 ||
    faults.all.some(({ failure }) => failure.how.kind === 'fullDisk')
  );
}

/** Returns true if a disturbance ends before a request runs out of retries. */
function endsBeforeRequestFails({ fromMs, toMs, timeoutMs = 0 }: Disturbance): boolean {
  return toMs.mid - fromMs <= timeoutMs + requestFailsAfterMs;
}

/** Returns the time from which the curve stays at or below `limit`. */
function staysBelowFromMs(points: readonly SharePoint[], limit: number): number {
  return points[points.findLastIndex(({ share }) => share > limit) + 1]?.tMs ?? 0;
}

/** Returns the longest time for which the curve stays above `limit`. */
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

/** Returns the disturbances from the gaps, which are the periods in which a Region has no leader. */
function withoutLeader({ gaps, script }: Stage): Disturbance[] {
  const random = randomStream(script.seed, 'clients');
  const { described } = script;
  // Sample the retries of several requests in each gap. The gap's share of all requests is split evenly among them.
  const draws = Math.ceil(minRetries / gaps.all.length);
  const retried = gaps.all.flatMap((gap) =>
    Array.from({ length: draws }, () => ({
      fromMs: gap.fromMs,
      toMs: servedMs(gap, described, random),
      share: gap.share / draws,
      timeoutMs: gap.loss === 'hang' ? described.requests.hang.requestMs : 0,
    })),
  );
  // A Region's share may change during a gap, and `gap.share` is only the latest value. A correction adds the
  // difference for the time before the change.
  const corrections = gaps.corrections.map(({ toMs, ...span }) => ({
    ...span,
    toMs: { low: toMs, mid: toMs, high: toMs },
  }));
  return [...retried, ...corrections];
}

/**
 * Returns a disturbance for each period in which `shareOf` is not 0, and adds `extraTime` to its end. An unbroken run
 * of these periods is cut off after `maxMs`, when requests are rerouted.
 */
function disturbancesDuring(
  periods: readonly Period[],
  shareOf: (period: Period) => number,
  extraTime: TimeRange,
  maxMs = never,
): Disturbance[] {
  let sinceMs = never;
  return periods.flatMap((period, index) => {
    const share = shareOf(period);
    sinceMs = share === 0 ? never : Math.min(sinceMs, period.tMs);
    const toMs = Math.min(periods[index + 1]?.tMs ?? never, sinceMs + maxMs);
    return share === 0 || toMs <= period.tMs
      ? []
      : [{ fromMs: period.tMs, toMs: after(toMs, extraTime), share }];
  });
}

/** The time until TiDB forwards its requests through followers, if `enable-forwarding` is on. */
export const forwardingTime: TimeRange = after(reconnectTime.mid, retryTime);

/** Returns the disturbances of the requests whose hops cross a cut. Some last only until TiDB forwards them. */
function behindCuts({ periods, reaches }: Stage): Disturbance[] {
  const lasting = periods.flatMap(({ tMs, behindCut }, index) =>
    behindCut === undefined || behindCut.high === 0
      ? []
      : {
          fromMs: tMs,
          toMs: after(periods[index + 1]?.tMs ?? never, retryTime),
          share: behindCut.mid,
          worstShare: behindCut.high,
        },
  );
  const forwardedShare = ({ reach }: Period) => (reach ? reaches.forwardedShare(reach) : 0);
  return [...lasting, ...disturbancesDuring(periods, forwardedShare, retryTime, reconnectTime.mid)];
}

/** Returns how long writes wait for DR auto-sync. PD changes from `sync` through `async_wait` to `async`, one check after the other. */
export function asyncPauseOf({ requests, raftstore }: Description): TimeRange {
  return after((requests.drAutoSync?.waitStoreTimeoutMs ?? 0) + 2 * raftstore.storeHeartbeatMs, retryTime);
}

/** Returns the waits that a cut causes only once: for a new leader of PD, and for DR auto-sync to change to `async`. */
function pausesByCuts({ periods, script: { start } }: Stage): Disturbance[][] {
  if (periods.every(({ behindCut }) => behindCut === undefined)) return [];
  const { writeShare } = start.requests;
  const { mid, high } = timestampWaitMs(start, 'assumed');
  return [
    disturbancesDuring(
      periods,
      ({ reach }) => Number(reach !== undefined && reach.situation.cuts.length > 0 && reach.mayElectPd),
      { low: 0, mid: 0, high: high - mid },
      mid,
    ),
    disturbancesDuring(
      periods,
      ({ reach }) => writeShare * (reach?.pausedCommits() ?? 0),
      retryTime,
      asyncPauseOf(start).mid,
    ),
  ];
}

/** Returns the disturbances from TiDB servers that failed, or that may have failed because their location is unknown. */
function lostServers({ faults, periods, script }: Stage): Disturbance[] {
  return faults.all.flatMap(({ failure, fromMs }) => {
    // Skip failures in which the nodes still respond.
    if (!silences(failure)) return [];
    const servingBefore = periods.findLast(({ tMs }) => tMs < fromMs)?.serving ?? script.start.nodes;
    const servers = usedServers(script.start.network, servingBefore);
    const disturbanceOf = (nodes: readonly Node[], lasts: TimeRange) => ({
      fromMs,
      toMs: after(fromMs, lasts),
      share: servers.filter((node) => nodes.includes(node)).length / Math.max(1, servers.length),
    });
    const possiblyFailed = failure.domains.flatMap((domain) => domain.possibleNodes);
    return [
      disturbanceOf(nodesIn(failure.domains), reconnectTime),
      disturbanceOf(possiblyFailed, { ...reconnectTime, low: 0, mid: 0 }),
    ];
  });
}

/** Returns the disturbances from losing PD's leader. They affect all requests, since every transaction needs a timestamp. */
function withoutPdLeader(stage: Stage): Disturbance[] {
  return pdLosses(stage).map(({ fault: { fromMs }, waits }) => ({
    fromMs,
    toMs: after(fromMs, waits),
    share: 1,
  }));
}
