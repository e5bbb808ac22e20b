/** Models the lease of a leader in TiKV: the time in which no other leader can exist, so it may serve reads on its own. */

import type { RaftNode } from '../node';
import { RaftRole } from '../role';

/** An uncommitted entry. */
interface Proposal {
  readonly index: number;
  readonly term: number;
  readonly proposedAt: number;
}

/**
 * Renews a leader's lease whenever a quorum commits an entry or confirms a read. The new lease starts at the time of
 * the proposal or the read request. Not modelled: TiKV renews no lease during a split, a merge, forced leadership or a
 * flashback, and stops trusting the lease when it commits a merge. Source: tikv/tikv
 * components/raftstore/src/store/peer.rs, handle_raft_committed_entries, apply_reads, maybe_renew_leader_lease.
 */
export class LeaseKeeper {
  readonly lease: LeaderLease;
  private proposals: Proposal[] = [];
  private wasLeader = false;

  constructor(duration: number) {
    this.lease = new LeaderLease(duration);
  }

  /** Records that the newest entry of the log was proposed at time `at`. */
  recordProposal({ leadership, log, term }: RaftNode, at: number): void {
    if (leadership !== null) this.proposals.push({ index: log.lastIndex, term, proposedAt: at });
  }

  /** Updates the lease after the node has handled a message or a tick. Returns true if the node has just been elected. */
  update(node: RaftNode, now: number): boolean {
    const isLeader = node.role === RaftRole.Leader;
    const isNewlyElected = isLeader && !this.wasLeader;
    this.wasLeader = isLeader;
    if (!isLeader) this.lease.expire();
    else if (isNewlyElected) {
      this.proposals = [];
      this.recordProposal(node, now);
    }
    // Renew the lease from the time of this term's newest committed proposal.
    let renewFrom: number | undefined;
    while ((this.proposals[0]?.index ?? Number.POSITIVE_INFINITY) <= node.log.committed) {
      const proposal = this.proposals.shift();
      if (isLeader && proposal?.term === node.term) renewFrom = proposal.proposedAt;
    }
    if (renewFrom !== undefined) this.lease.renew(renewFrom);
    return isNewlyElected;
  }

  /**
   * Renews the lease after a quorum confirmed a read, unless the term has changed since the request or a leader
   * transfer has started.
   */
  recordConfirmedRead({ role, term }: RaftNode, requestTerm: number, requestedAt: number): void {
    if (role === RaftRole.Leader && term === requestTerm && this.lease.state(requestedAt) !== 'suspect')
      this.lease.renew(requestedAt);
  }

  /** Resets all state, as when the store restarts. */
  reset(): void {
    this.proposals = [];
    this.wasLeader = false;
    this.lease.expire();
  }
}

/**
 * The state of a lease:
 * - `valid`: the leader may serve reads locally.
 * - `suspect`: another node may already lead, because a leader transfer has started.
 * - `expired`: a quorum must confirm the leader before it serves a read.
 */
type LeaseState = 'valid' | 'suspect' | 'expired';

/**
 * A leader's lease. After a follower hears from the leader, it grants no vote until an election timeout has passed. So
 * once a quorum has answered a message, no other node can be elected for that long. The timeout is counted in ticks,
 * and the first tick may come at once, so `duration` must not exceed the timeout minus one tick. Times are on the leader's
 * clock, in any unit. Source: tikv/tikv components/raftstore/src/store/util.rs, Lease; `raft-store-max-leader-lease`, 9
 * s.
 */
class LeaderLease {
  /** The time at which the lease ends. */
  private bound = Number.NEGATIVE_INFINITY;
  private suspected = false;

  constructor(readonly duration: number) {}

  /** Extends the lease after a quorum has answered a message sent at `sentAt`. */
  renew(sentAt: number): void {
    const bound = sentAt + this.duration;
    if (bound < this.bound) return;
    this.bound = bound;
    this.suspected = false;
  }

  /**
   * Marks the lease as suspect because a peer was told to campaign at `sentAt`. Moving `bound` makes `renew` ignore
   * messages that were sent earlier. Source: tikv/tikv components/raftstore/src/store/peer.rs, send_raft_messages.
   */
  suspect(sentAt: number): void {
    this.bound = sentAt + this.duration;
    this.suspected = true;
  }

  /** Ends the lease when the node stops leading. */
  expire(): void {
    this.bound = Number.NEGATIVE_INFINITY;
    this.suspected = false;
  }

  state(now: number): LeaseState {
    if (this.suspected) return 'suspect';
    return now < this.bound ? 'valid' : 'expired';
  }
}
