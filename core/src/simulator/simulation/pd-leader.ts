/** Finds the failures of a simulation that take down PD's leader, and how long requests then wait for a timestamp. */

import { pdLeaderlessMs } from '../../engines/elections/pd-leader';
import type { Description } from '../../model/description/describe';
import type { Node } from '../../model/description/nodes';
import { possiblePdLeaders } from '../../model/network/pd-leader';
import type { TimeRange } from '../../model/results/results';
import type { Fault } from './faults';
import { backOff } from './retries';
import { nodesIn, pdLeaderAtStart, silences } from './script/script';
import type { Stage } from './stage';

/**
 * How a failure affects PD's leader:
 * - `leader`: the member that leads fails.
 * - `assumed`: members fail and the leader is unknown, so it is assumed to be among them.
 * - `perhaps`: no file says whether the leader is in the failed domain. Only the high estimate assumes that it is.
 * - `follower`: only members fail that do not lead.
 */
export type PdHit = 'leader' | 'assumed' | 'perhaps' | 'follower';

export interface PdLoss {
  readonly fault: Fault;
  readonly hit: PdHit;
  /** The members that fail. */
  readonly members: readonly Node[];
  /** The members of which one leads before the failure. */
  readonly leaders: readonly Node[];
  /** How long all requests wait, in ms from the failure. */
  readonly waits: TimeRange;
}

/**
 * The mean delay from PD's recovery to a client's next try. The pauses between tries double up to 3 s. Half of each
 * pause is random, so the mean pause is 75 % of 3 s. On average, PD recovers in the middle of a pause. Source:
 * tikv/client-go config/retry/config.go, BoPDRPC.
 */
const nextTryMs = (0.75 * 3000) / 2;

/** Returns the failures that affect PD, in order. Once the leader has failed, resigned or left, its successor is unknown. */
export function pdLosses({ faults, periods, script }: Stage): PdLoss[] {
  const { start } = script;
  let pdLeader = pdLeaderAtStart(script);
  return faults.all.flatMap((fault): PdLoss[] => {
    const { failure, fromMs, isPlanned } = fault;
    // Skip a failure in which the rest of the cluster still hears from the failed nodes.
    if (!silences(failure)) return [];
    const servingBefore = periods.findLast(({ tMs }) => tMs < fromMs)?.serving ?? start.nodes;
    const running = servingBefore.filter(({ role, isDown }) => role === 'pd' && !isDown);
    const pdMembersAmong = (nodes: readonly Node[]) => running.filter((member) => nodes.includes(member));
    const members = pdMembersAmong(nodesIn(failure.domains));
    const possiblyFailed = pdMembersAmong(failure.domains.flatMap((domain) => domain.possibleNodes));
    const leaders = possiblePdLeaders({ ...start.network.facts, pdLeader }, running);
    const hit = hitOf(leaders, members, possiblyFailed);
    const briefMs = briefSilenceMs(start, fault, members);
    // The leader may have changed, so it is unknown for later failures.
    if (hit !== 'follower' && briefMs === undefined) pdLeader = undefined;
    const { low, mid, high } = timestampWaitMs(start, hit);
    // After a brief silence the same leader resumes, which caps the low and middle estimates.
    const waits = { low: Math.min(low, briefMs ?? low), mid: Math.min(mid, briefMs ?? mid), high };
    // The leader resigns before a planned restart, so no request waits.
    return isPlanned || members.length + possiblyFailed.length === 0
      ? []
      : [{ fault, hit, members, leaders, waits }];
  });
}

/**
 * Returns how long `members` are silent, if the silence is so brief that PD's leader keeps its role. For that, their
 * processes must keep running and be back within etcd's election timeout. Otherwise it returns undefined.
 */
function briefSilenceMs(
  { requests }: Description,
  fault: Fault,
  members: readonly Node[],
): number | undefined {
  const { failure, fromMs, endedMs } = fault;
  if (failure.how.kind === 'crash' || failure.how.kind === 'power' || members.length === 0) return undefined;
  const silenceMs =
    Math.max(...members.map((member) => endedMs.get(member) ?? Number.POSITIVE_INFINITY)) - fromMs;
  return silenceMs < requests.pdTimers.electionMs ? silenceMs : undefined;
}

/** Classifies a failure. `possibleLeaders` lists the members that may be the leader. */
function hitOf(
  possibleLeaders: readonly Node[],
  failed: readonly Node[],
  possiblyFailed: readonly Node[],
): PdHit {
  if (possibleLeaders.some((member) => failed.includes(member)))
    return possibleLeaders.every((member) => failed.includes(member)) ? 'leader' : 'assumed';
  return possibleLeaders.some((member) => possiblyFailed.includes(member)) ? 'perhaps' : 'follower';
}

/** Returns how long all requests wait while another member takes over, in ms from the failure. */
export function timestampWaitMs(start: Description, hit: PdHit): TimeRange {
  if (hit === 'follower') return { low: 0, mid: 0, high: 0 };
  const memberCount = start.nodes.filter(({ role }) => role === 'pd').length;
  const { low, mid, high } = pdLeaderlessMs(start.requests.pdTimers, memberCount);
  return {
    low: hit === 'leader' ? low : 0,
    mid: hit === 'perhaps' ? 0 : mid + nextTryMs,
    high: high + backOff.budgetMs,
  };
}
