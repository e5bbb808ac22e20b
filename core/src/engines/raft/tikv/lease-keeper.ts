import type { RaftNode } from '../node';
import { Role } from '../role';

interface Proposal {
  readonly index: number;
  readonly term: number;
  readonly at: number;
}

/**
 * Renews a leader's lease by what a quorum has answered: what was committed in its term, from the time of the proposal
 * on, and reads that were confirmed, from the time they were asked. Not modelled: no lease is renewed while the Region
 * splits, merges, is led by force or flashed back, and the commit of a merge makes it suspect. Source: tikv/tikv
 * components/raftstore/src/store/peer.rs, handle_raft_committed_entries, apply_reads, maybe_renew_leader_lease.
 */
export class LeaseKeeper {
  readonly lease: LeaderLease;
  private proposals: Proposal[] = [];
  private led = false;

  constructor(max: number) {
    this.lease = new LeaderLease(max);
  }

  /** The newest entry of the log was proposed at that time. */
  proposed({ leadership, log, term }: RaftNode, at: number): void {
    if (leadership !== null) this.proposals.push({ index: log.lastIndex, term, at });
  }

  /** The node has done something. True where it has just been elected. */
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

  /** A quorum has confirmed the leader since the read was asked; but another may have been told to campaign since. */
  confirmed({ role, term }: RaftNode, askedIn: number, askedAt: number): void {
    if (role === Role.Leader && term === askedIn && this.lease.state(askedAt) !== 'suspect')
      this.lease.renew(askedAt);
  }

  /** The store starts anew. */
  forget(): void {
    this.proposals = [];
    this.led = false;
    this.lease.expire();
  }
}

/**
 * - `valid`: the leader may read its own state machine without asking anybody.
 * - `suspect`: another may lead already, because leadership was being handed over.
 * - `expired`: a quorum must confirm the leader first.
 */
type LeaseState = 'valid' | 'suspect' | 'expired';

/**
 * A leader's lease: until `max` after a message was sent that a quorum has answered, no other can be elected, since a
 * quorum refuses its votes for an election timeout from then on. That timeout is counted in ticks, of which the first
 * may come at once, so `max` must not be more than the election timeout less one tick, by the slowest clock. Times are
 * the leader's own, in any unit. Source: tikv/tikv components/raftstore/src/store/util.rs, Lease;
 * `raft-store-max-leader-lease`, 9 s.
 */
class LeaderLease {
  private bound = Number.NEGATIVE_INFINITY;
  private suspected = false;

  constructor(readonly max: number) {}

  /** A quorum has answered what was sent at `sentAt`: a commit of this term, or the heartbeats of a read. */
  renew(sentAt: number): void {
    const bound = sentAt + this.max;
    if (bound < this.bound) return;
    this.bound = bound;
    this.suspected = false;
  }

  /**
   * Somebody was told at `sentAt` to campaign inside the lease: what was sent before counts no more. Source: the same
   * folder's peer.rs, send_raft_messages.
   */
  suspect(sentAt: number): void {
    this.bound = sentAt + this.max;
    this.suspected = true;
  }

  /** The leadership is over. */
  expire(): void {
    this.bound = Number.NEGATIVE_INFINITY;
    this.suspected = false;
  }

  state(now: number): LeaseState {
    if (this.suspected) return 'suspect';
    return now < this.bound ? 'valid' : 'expired';
  }
}
