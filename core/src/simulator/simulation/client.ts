/** Computes what an application sees during a simulation, from leaders, timestamps, TiDB servers, partitions and disks. */

import { randomStream } from '../../base/random';
import type { Node } from '../../model/description/nodes';
import { fullStores } from '../../model/description/store-disks';
import type { ClientResult, TimeRange } from '../../model/results/results';
import { stopsService } from '../../model/results/service';
import { pdLosses } from './pd-leader';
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
  /** The time that a request waits for its first response before it starts to retry. */
  readonly timeoutMs?: number;
}

const second = 1000;
const never = Number.POSITIVE_INFINITY;

/** The time until a load balancer or driver stops using a dead server. It depends on health checks that no file states. */
const reconnect: TimeRange = { low: second, mid: 10 * second, high: 30 * second };

/** The time until restarted processes serve again, including the election timeout in which TiKV refuses to vote. */
export const restart: TimeRange = { low: 3 * second, mid: 20 * second, high: 120 * second };

/** The time until waiting requests retry. */
const retry: TimeRange = { low: 0, mid: 0, high: 20 * second };

/** The minimum number of sampled retries. With this many, seeds differ by less than half a second of downtime. */
const retriesLeast = 600;

/** The share of disturbed requests up to which service counts as recovered. */
const asBefore = 0.01;

/**
 * Returns the effect on clients, ignoring disturbances before `sinceMs`. Elections and retries that are still running
 * when the simulation ends are followed to their end.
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
  // Use a stricter threshold for the high end: in a large cluster, one store serves less than 1 % of the requests.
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
  return toMs.mid - fromMs <= timeoutMs + requestFailsAfterMs;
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

/** Returns a disturbance for each affected period, extended by `tail`. It ends after `mostMs` at most, by rerouting. */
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

/** Returns the disturbances from TiDB servers that failed, or that may have failed because their location is unknown. */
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

/** Returns the disturbances from losing PD's leader. They affect all requests, since every transaction needs a timestamp. */
function withoutPdLeader(stage: Stage): Disturbance[] {
  return pdLosses(stage).map(({ fault: { fromMs }, waits }) => ({
    fromMs,
    toMs: after(fromMs, waits),
    share: 1,
  }));
}
