import type { Configuration } from '../membership/configuration';
import { none } from '../message';
import type { RaftNode } from '../node';
import { jointVote } from '../quorum';

/**
 * - `ordered`: the group works, its clocks tick.
 * - `idle`: it hibernates.
 * - `pre-chaos`: it hibernates, and one check has found it so.
 * - `chaos`: something is wrong; followers tick and campaign.
 */
export type GroupState = 'ordered' | 'idle' | 'pre-chaos' | 'chaos';

/**
 * Where a peer is on its way to sleep and back. A leader asks the others first: only when all have agreed that are not
 * down, and these are a quorum, it sleeps. Not modelled: a cluster with stores older than 5.0 does not ask. Source:
 * tikv/tikv components/raftstore/src/store/hibernate_state.rs, maybe_hibernate.
 */
export class Hibernation {
  state: GroupState = 'ordered';
  /** Who has agreed, from the first question on; null before it. */
  private agreed: Set<number> | null = null;

  /** Whatever wakes the group makes the leader ask again. */
  reset(state: GroupState): void {
    if (state === this.state) return;
    this.state = state;
    if (state !== 'idle') this.agreed = null;
  }

  agrees(id: number): void {
    this.agreed?.add(id);
  }

  /** May the leader `self` sleep? The first time it only begins to ask. */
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
 * Returns whether a leader has nothing left to do. It asks this only before the tick that checks the quorum. Followers
 * that are down count too: only a member that has every entry may be left alone. Not modelled: a forced leader, a change
 * of the replication mode, full disks and former witnesses keep it awake. Source: tikv/tikv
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
 * May a follower stop its clock? Its leader sees to it that it has all. Not modelled: one that was a witness and waits
 * for the data does not sleep. Source: the same file, check_after_tick.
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
 * Does a sleeping follower count another tick, or does its clock stop? `missed` is what it has counted in its sleep,
 * `elapsed` what it had waited before. It makes up for both when it wakes, and then waits at least a heartbeat more
 * before it campaigns. Source: components/raftstore/src/store/fsm/peer.rs, on_raft_base_tick.
 */
export function countsAsleep(
  missed: number,
  elapsed: number,
  electionTicks: number,
  heartbeatTicks: number,
): boolean {
  return missed + 1 + elapsed + heartbeatTicks < electionTicks;
}
