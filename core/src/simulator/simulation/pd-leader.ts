/** Finds the failures of a simulation that take down PD's leader, and how long requests then wait for a timestamp. */

import { pdLeaderless } from '../../engines/elections/pd-leader';
import type { Description } from '../../model/description/describe';
import type { Node } from '../../model/description/nodes';
import type { TimeRange } from '../../model/results/results';
import type { Fault } from './faults';
import { backOff } from './retries';
import { nodesIn, silences } from './script/script';
import type { Stage } from './stage';

/**
 * How a failure affects PD's leader:
 * - `leader`: the member that leads fails.
 * - `assumed`: members fail and the leader is unknown, so it is assumed to be among them.
 * - `perhaps`: no file says whether the leader is in the failed domain. Only the high end allows for it.
 * - `follower`: the leader is known, and only other members fail.
 */
export type PdHit = 'leader' | 'assumed' | 'perhaps' | 'follower';

export interface PdLoss {
  readonly fault: Fault;
  readonly hit: PdHit;
  /** The members that fail. */
  readonly members: readonly Node[];
  /** How long all requests wait, in ms from the failure. */
  readonly waits: TimeRange;
}

/**
 * The mean delay from PD's recovery to a client's next try, which is half of a mean pause. Pauses double up to 3 s,
 * and half of each is random. Source: tikv/client-go config/retry/config.go, BoPDRPC.
 */
const nextTryMs = (0.75 * 3000) / 2;

/** Returns the failures that affect PD, in order. Once the leader has failed, resigned or left, its successor is unknown. */
export function pdLosses({ faults, periods, script: { start } }: Stage): PdLoss[] {
  let leader = start.nodes.find(({ id, isDown }) => id === start.requests.pdLeader && !isDown);
  return faults.all.flatMap((fault): PdLoss[] => {
    const { failure, fromMs, isPlanned } = fault;
    if (!silences(failure)) return [];
    const before = periods.findLast(({ tMs }) => tMs < fromMs)?.serving ?? start.nodes;
    const running = before.filter(({ role, isDown }) => role === 'pd' && !isDown);
    const among = (nodes: readonly Node[]) => running.filter((member) => nodes.includes(member));
    const members = among(nodesIn(failure.domains));
    const perhaps = among(failure.domains.flatMap((domain) => domain.perhaps));
    const leading = leader !== undefined && running.includes(leader) ? [leader] : running;
    const hit = hitOf(leading, members, perhaps);
    const briefMs = briefSilenceMs(start, fault, members);
    if (hit !== 'follower' && briefMs === undefined) leader = undefined;
    const { low, mid, high } = withoutTimestamps(start, hit);
    const waits = { low: Math.min(low, briefMs ?? low), mid: Math.min(mid, briefMs ?? mid), high };
    // The leader resigns before a planned restart, so no request waits.
    return isPlanned || members.length + perhaps.length === 0 ? [] : [{ fault, hit, members, waits }];
  });
}

/** Returns the length of a silence that the leader survives: it keeps running and is back within etcd's election timeout. */
function briefSilenceMs(
  { requests }: Description,
  fault: Fault,
  members: readonly Node[],
): number | undefined {
  const { failure, fromMs, endedMs } = fault;
  if (failure.how.kind === 'crash' || failure.how.kind === 'power' || members.length === 0) return undefined;
  const ms = Math.max(...members.map((member) => endedMs.get(member) ?? Number.POSITIVE_INFINITY)) - fromMs;
  return ms < requests.pdTimers.electionMs ? ms : undefined;
}

/** Classifies a failure. `leading` lists the members that may be the leader. */
function hitOf(leading: readonly Node[], failed: readonly Node[], perhaps: readonly Node[]): PdHit {
  if (leading.some((member) => failed.includes(member)))
    return leading.every((member) => failed.includes(member)) ? 'leader' : 'assumed';
  return leading.some((member) => perhaps.includes(member)) ? 'perhaps' : 'follower';
}

/** Returns how long all requests wait while another member takes over, in ms from the failure. */
export function withoutTimestamps(start: Description, hit: PdHit): TimeRange {
  if (hit === 'follower') return { low: 0, mid: 0, high: 0 };
  const members = start.nodes.filter(({ role }) => role === 'pd').length;
  const { low, mid, high } = pdLeaderless(start.requests.pdTimers, members);
  return {
    low: hit === 'leader' ? low : 0,
    mid: hit === 'perhaps' ? 0 : mid + nextTryMs,
    high: high + backOff.budgetMs,
  };
}
