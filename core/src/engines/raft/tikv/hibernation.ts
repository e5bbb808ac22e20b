import type { Configuration } from '../membership/configuration';
import { none } from '../message';
import type { RaftNode } from '../node';
import { jointVote } from '../quorum';

/**
 * The hibernation state of a peer:
 * - `ordered`: the group is active and its clocks tick.
 * - `idle`: the group hibernates.
 * - `pre-chaos`: the group hibernates, and one stale-peer check has found no sign of the leader.
 * - `chaos`: the leader may be gone, so followers tick and campaign.
 */
export type GroupState = 'ordered' | 'idle' | 'pre-chaos' | 'chaos';

/**
 * Tracks whether a peer hibernates. A leader asks the other members first, and hibernates only if all that are not
 * down have agreed and form a quorum. Not modelled: a cluster with stores older than 5.0 skips the question. Source:
 * tikv/tikv components/raftstore/src/store/hibernate_state.rs, maybe_hibernate.
 */
export class Hibernation {
  state: GroupState = 'ordered';
  /** The members that have agreed to hibernate. Null until the leader first asks. */
  private agreed: Set<number> | null = null;

  /** Changes the state. Any state but `idle` discards the agreements, so the leader must ask again. */
  reset(state: GroupState): void {
    if (state === this.state) return;
    this.state = state;
    if (state !== 'idle') this.agreed = null;
  }

  agrees(id: number): void {
    this.agreed?.add(id);
  }

  /** Returns true if the leader `self` may hibernate. The first call only starts the poll and returns false. */
  allAgree(
    self: number,
    { voters, votersOutgoing, members }: Configuration,
    down: readonly number[],
  ): boolean {
    if (this.agreed === null) {
      this.agreed = new Set();
      return false;
    }
    const { agreed } = this;
    if (!members.every((id) => id === self || agreed.has(id) || down.includes(id))) return false;
    const votes = new Map([self, ...agreed].map((id) => [id, true] as const));
    return jointVote(voters, votersOutgoing, votes) === 'won';
  }
}

/**
 * Returns true if a leader has no pending work. It is true only before the tick that checks the quorum. Every member
 * must have all entries, including followers that are down. Not modelled: a forced leader, a change of the
 * replication mode, full disks and former witnesses keep the leader awake. Source: tikv/tikv
 * components/raftstore/src/store/peer.rs, check_before_tick.
 */
export function leaderMaySleep({ leadership, log, id, settings, electionElapsed }: RaftNode): boolean {
  return (
    leadership !== null &&
    electionElapsed + 1 >= settings.electionTicks &&
    leadership.progress.every((member) => member.id === id || member.match === log.lastIndex) &&
    (leadership.reads?.newest ?? null) === null &&
    leadership.transferee === none &&
    log.applied >= log.lastIndex
  );
}

/**
 * Returns true if a follower may stop its clock. The leader makes sure that the follower has all entries. Not
 * modelled: a former witness that waits for data stays awake. Source: the same peer.rs, check_after_tick.
 */
export function followerMaySleep(node: RaftNode, state: GroupState): boolean {
  const { lead, configuration, log, term, leadership } = node;
  return (
    state !== 'chaos' &&
    leadership === null &&
    lead !== none &&
    configuration.electors.includes(lead) &&
    log.lastTerm === term
  );
}

/**
 * Returns true if a hibernating follower counts another tick, and false if its clock stops. `missed` is the ticks
 * counted during hibernation, and `elapsed` those before it. Both count when the follower wakes, and the limit leaves
 * at least one heartbeat interval before it campaigns. Source: components/raftstore/src/store/fsm/peer.rs,
 * on_raft_base_tick.
 */
export function countsAsleep(
  missed: number,
  elapsed: number,
  electionTicks: number,
  heartbeatTicks: number,
): boolean {
  return missed + 1 + elapsed + heartbeatTicks < electionTicks;
}
