/** Which failures of a simulation take PD's leader, and for how long requests then get no timestamp. */

import { pdLeaderless } from '../../engines/elections/pd-leader';
import type { Description } from '../../model/description/describe';
import type { Node } from '../../model/description/nodes';
import type { TimeRange } from '../../model/results/results';
import type { Fault } from './faults';
import { backOff } from './retries';
import { nodesIn, silences } from './script/script';
import type { Stage } from './stage';

/**
 * - `leader`: the member that leads fails.
 * - `assumed`: members fail, and nothing says which one leads. The simulation takes the leader to be among them.
 * - `perhaps`: no file says whether the leader is in the failed domain. Only the high end allows for it.
 * - `follower`: the leader is known, and only others fail.
 */
export type PdHit = 'leader' | 'assumed' | 'perhaps' | 'follower';

export interface PdLoss {
  readonly fault: Fault;
  readonly hit: PdHit;
  /** The members that fail. */
  readonly members: readonly Node[];
  /** For how long all requests wait, in ms from the failure. */
  readonly waits: TimeRange;
}

/**
 * A request for a timestamp is tried again after pauses that double up to 3 s, of which half is random. Source:
 * tikv/client-go config/retry/config.go, BoPDRPC. On average, half of a mean pause is left when PD is ready.
 */
const nextTryMs = (0.75 * 3000) / 2;

/** The failures that touch PD, in order. Once the leader has failed, resigned or left, its successor is unknown. */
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
    // Before a restart the leader resigns.
    return isPlanned || members.length + perhaps.length === 0 ? [] : [{ fault, hit, members, waits }];
  });
}

/** A leader that keeps running, and is back within etcd's election timeout, goes on leading. Undefined otherwise. */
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

/** `leading`: the members of which one leads. */
function hitOf(leading: readonly Node[], failed: readonly Node[], perhaps: readonly Node[]): PdHit {
  if (leading.some((member) => failed.includes(member)))
    return leading.every((member) => failed.includes(member)) ? 'leader' : 'assumed';
  return leading.some((member) => perhaps.includes(member)) ? 'perhaps' : 'follower';
}

/** For how long all requests wait while another member takes over, in ms from the failure. */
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
