/**
 * Models TiKV's hibernation: the peers of an idle Region stop ticking, so they send no heartbeats and start no
 * elections. A periodic stale-peer check lets a hibernating follower notice that its leader is gone.
 */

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
 * Tracks whether a peer hibernates. A leader asks the other members first. It hibernates only if all live members
 * agree, and they form a quorum. Not modelled: in a cluster with stores older than 5.0, a leader does not ask. Source:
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

  recordAgreement(id: number): void {
    this.agreed?.add(id);
  }

  /**
   * Returns true if the leader `leaderId` may hibernate. The first call only starts to collect agreements, and
   * returns false.
   */
  allAgree(
    leaderId: number,
    { voters, votersOutgoing, members }: Configuration,
    downIds: readonly number[],
  ): boolean {
    if (this.agreed === null) {
      this.agreed = new Set();
      return false;
    }
    const { agreed } = this;
    if (!members.every((id) => id === leaderId || agreed.has(id) || downIds.includes(id))) return false;
    const votes = new Map([leaderId, ...agreed].map((id) => [id, true] as const));
    return jointVote(voters, votersOutgoing, votes) === 'won';
  }
}

/**
 * Returns true if a leader has nothing pending and its next tick is the one that checks the quorum. Every member must
 * have all entries, including followers that are down. Not modelled: TiKV also keeps a leader awake during unsafe
 * recovery or a change of the replication mode, and for full disks and former witnesses (peers without data). Source:
 * tikv/tikv components/raftstore/src/store/peer.rs, check_before_tick.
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
 * Returns true if a follower may hibernate. The follower need not check that it has all entries, because its leader
 * stays awake until all followers have them. Not modelled: a former witness that waits for data stays awake. Source:
 * tikv/tikv components/raftstore/src/store/peer.rs, check_after_tick.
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
 * Returns true if a hibernating follower counts another tick, and false if its clock stops. The follower has counted
 * `missedTicks` during hibernation, and `elapsedTicks` before. When it wakes, both count towards its election
 * timeout. It therefore stops counting early enough that at least one heartbeat interval is left before it would
 * campaign. Source: components/raftstore/src/store/fsm/peer.rs, on_raft_base_tick.
 */
export function countsTickWhileAsleep(
  missedTicks: number,
  elapsedTicks: number,
  electionTicks: number,
  heartbeatTicks: number,
): boolean {
  return missedTicks + 1 + elapsedTicks + heartbeatTicks < electionTicks;
}
