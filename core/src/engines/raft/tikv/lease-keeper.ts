import type { RaftNode } from '../node';
import { Role } from '../role';

interface Proposal {
  readonly index: number;
  readonly term: number;
  readonly at: number;
}

/**
 * Renews a leader's lease whenever a quorum responds: from the proposal time of each entry that is committed in its
 * term, and from the request time of each confirmed read. Not modelled: no lease is renewed during a split, a merge,
 * forced leadership or a flashback, and committing a merge makes the lease suspect. Source: tikv/tikv
 * components/raftstore/src/store/peer.rs, handle_raft_committed_entries, apply_reads, maybe_renew_leader_lease.
 */
export class LeaseKeeper {
  readonly lease: LeaderLease;
  private proposals: Proposal[] = [];
  private led = false;

  constructor(max: number) {
    this.lease = new LeaderLease(max);
  }

  /** Records that the newest entry of the log was proposed at time `at`. */
  proposed({ leadership, log, term }: RaftNode, at: number): void {
    if (leadership !== null) this.proposals.push({ index: log.lastIndex, term, at });
  }

  /** Updates the lease after the node has taken a step. Returns true if the node has just been elected. */
  watch(node: RaftNode, now: number): boolean {
    const leads = node.role === Role.Leader;
    const elected = leads && !this.led;
    this.led = leads;
    if (!leads) this.lease.expire();
    else if (elected) {
      this.proposals = [];
      this.proposed(node, now);
    }
    let renewed: number | undefined;
    while ((this.proposals[0]?.index ?? Number.POSITIVE_INFINITY) <= node.log.committed) {
      const proposal = this.proposals.shift();
      if (leads && proposal?.term === node.term) renewed = proposal.at;
    }
    if (renewed !== undefined) this.lease.renew(renewed);
    return elected;
  }

  /** Renews the lease after a quorum confirmed a read, unless the term has changed or a transfer made the lease suspect. */
  confirmed({ role, term }: RaftNode, askedIn: number, askedAt: number): void {
    if (role === Role.Leader && term === askedIn && this.lease.state(askedAt) !== 'suspect')
      this.lease.renew(askedAt);
  }

  /** Resets all state, as when the store restarts. */
  forget(): void {
    this.proposals = [];
    this.led = false;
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
 * A leader's lease. No other node can be elected until `max` after the sending of a message that a quorum answered,
 * because that quorum refuses votes for an election timeout. The timeout is counted in ticks, and the first tick may
 * come at once, so `max` must not exceed the timeout minus one tick. Times are on the leader's clock, in any unit.
 * Source: tikv/tikv components/raftstore/src/store/util.rs, Lease; `raft-store-max-leader-lease`, 9 s.
 */
class LeaderLease {
  private bound = Number.NEGATIVE_INFINITY;
  private suspected = false;

  constructor(readonly max: number) {}

  /** Extends the lease after a quorum has answered an append or a read's heartbeat that was sent at `sentAt`. */
  renew(sentAt: number): void {
    const bound = sentAt + this.max;
    if (bound < this.bound) return;
    this.bound = bound;
    this.suspected = false;
  }

  /**
   * Marks the lease as suspect because a peer was told to campaign at `sentAt`. Earlier messages can no longer renew
   * it. Source: the same folder's peer.rs, send_raft_messages.
   */
  suspect(sentAt: number): void {
    this.bound = sentAt + this.max;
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
