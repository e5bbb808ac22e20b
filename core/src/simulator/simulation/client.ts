/** What an application sees of a play: leaders, PD's timestamps, TiDB servers, lines and disks together. */

import { randomStream } from '../../base/random';
import { pdLeaderless } from '../../engines/elections/pd-leader';
import type { Node } from '../../model/description/nodes';
import type { ClientResult, TimeRange } from '../../model/results/results';
import { stopsService } from '../../model/results/state';
import { servedMs } from './retries';
import { nodesIn, silences } from './script/script';
import { type SharePoint, shareCurve, thinned } from './shares';
import type { Period, Stage } from './stage';

/** A share of the requests fails from a moment on; when that ends is known within a range. */
interface Disturbance {
  readonly fromMs: number;
  readonly toMs: TimeRange;
  readonly share: number;
}

const second = 1000;
const never = Number.POSITIVE_INFINITY;

/** Until the load balancer or the driver leaves a dead server out; its health checks decide, which no file tells. */
const reconnect: TimeRange = { low: second, mid: 10 * second, high: 30 * second };

/** Processes start, and TiKV's stores refuse their vote for one election timeout: then all is as it was. */
const restart: TimeRange = { low: 3 * second, mid: 20 * second, high: 120 * second };

/** Requests that were waiting try again. */
const retry: TimeRange = { low: 0, mid: 0, high: 20 * second };

/** With so many drawn retries, seeds differ by less than half a second of downtime. */
const retriesLeast = 600;

/** Fewer failing requests than this are as before. */
const asBefore = 0.01;

/**
 * Elections and retries that are under way at the end of the simulation are followed to their end. Requests that fail
 * before `sinceMs` are left out.
 */
export function clientOf(stage: Stage, sinceMs = 0): ClientResult {
  const { periods } = stage;
  const { isForwarded } = stage.pd.cluster.requests;
  const causes = [
    withoutLeader(stage),
    lostServers(stage, 'tidb', tidbLost),
    lostServers(stage, 'pd', pdLost(stage)),
    whileLasting(periods, ({ service }) => Number(stopsService(service)), restart),
    whileLasting(periods, ({ cutOff }) => cutOff, retry, isForwarded ? reconnect.mid : never),
    whileLasting(periods, ({ refused }) => refused, retry),
    whileLasting(periods, ({ unsynced }) => unsynced, retry),
  ];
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
  return { recoveredMs, longestMs: longestAbove(slow, strict), errors: thinned(errors) };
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
  const { staleCheckMs } = script.cluster.raftstore;
  const draws = Math.ceil(retriesLeast / gaps.all.length);
  const retried = gaps.all.flatMap((gap) =>
    Array.from({ length: draws }, () => ({
      fromMs: gap.fromMs,
      toMs: servedMs(gap, staleCheckMs, random),
      share: gap.share / draws,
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

/** Shares of the servers of one role: those that failed, and those that may have, since no file says where they are. */
type Lost = (
  failed: number,
  perhaps: number,
  isPlanned: boolean,
) => { readonly share: number; readonly lasts: TimeRange }[];

function lostServers({ faults, periods, script }: Stage, role: Node['role'], effect: Lost): Disturbance[] {
  return faults.all.flatMap(({ failure, fromMs, isPlanned }) => {
    if (!silences(failure)) return [];
    const before = periods.findLast(({ tMs }) => tMs < fromMs)?.serving ?? script.start.nodes;
    const servers = before.filter((node) => node.role === role);
    const shareIn = (nodes: readonly Node[]) =>
      servers.filter((node) => nodes.includes(node)).length / Math.max(1, servers.length);
    return effect(
      shareIn(nodesIn(failure.domains)),
      shareIn(failure.domains.flatMap(({ perhaps }) => perhaps)),
      isPlanned,
    ).map(({ share, lasts }) => ({ fromMs, toMs: after(fromMs, lasts), share }));
  });
}

const tidbLost: Lost = (failed, perhaps) => [
  { share: failed, lasts: reconnect },
  { share: perhaps, lasts: { low: 0, mid: 0, high: reconnect.high } },
];

/** Which member leads is not in the file. Before a restart the leader resigns. */
function pdLost({ script: { start } }: Stage): Lost {
  return (chance, perhaps, isPlanned) => {
    if (isPlanned || (chance <= 0.1 && perhaps === 0)) return [];
    const members = start.nodes.filter(({ role }) => role === 'pd').length;
    const { low, mid, high } = pdLeaderless(start.requests.pdTimers, members);
    return [
      {
        share: 1,
        lasts: { low: chance > 0.9 ? low : 0, mid: chance > 0.5 ? mid : 0, high: high + retry.high },
      },
    ];
  };
}
