import { reportUnreachable, sendHeartbeats } from '../commands';
import { MessageType, none, type RaftMessage } from '../message';
import type { RaftNode } from '../node';
import { RaftRole } from '../role';
import { step } from '../step';
import { StepResult } from '../step-result';
import { tick } from '../tick';
import {
  countsTickWhileAsleep,
  followerMaySleep,
  type GroupState,
  Hibernation,
  leaderMaySleep,
} from './hibernation';
import { LeaseKeeper } from './lease-keeper';
import { peerDownMs, type RaftstoreSettings } from './settings';

/**
 * The kinds of TiKV's extra messages, which peers exchange outside Raft. When one store is slow, PD tells the other
 * stores to `awaken` their peers.
 */
export type ExtraKind = 'hibernate request' | 'hibernate response' | 'awaken' | 'check stale peer';

export interface ExtraMessage {
  readonly kind: ExtraKind;
  readonly from: number;
  readonly to: number;
}

/**
 * A Raft node as TiKV drives it, with its clock, hibernation and the check for a missing leader. Times are in ms on the
 * store's clock.
 *
 * The hibernation states are TiKV's:
 * - `ordered`: awake, with a leader.
 * - `idle`: hibernating.
 * - `pre-chaos`: hibernating, but one check found no leader.
 * - `chaos`: awake, because the leader may be gone.
 *
 * The caller must call `baseTick` every `raft-base-tick-interval` while `ticking` is true, deliver incoming messages,
 * process the output of `node`, and send the messages in `extras`.
 *
 * These behaviours of TiKV are not modelled:
 * - A peer does not tick while it applies a snapshot.
 * - A member that has caught up wakes its leader, which reports to PD.
 * - A follower wakes if a membership change removes its leader.
 *
 * Source: tikv/tikv components/raftstore/src/store/fsm/peer.rs, on_raft_base_tick, on_raft_message, on_extra_message,
 * on_significant_msg and on_check_peer_stale_state_tick.
 */
export class TikvPeer {
  readonly hibernation = new Hibernation();
  readonly leaseKeeper: LeaseKeeper;
  ticking = true;
  /** The outgoing extra messages. The caller sends and removes them. */
  extras: ExtraMessage[] = [];
  /** The ticks that were counted during hibernation. They are passed to the Raft node when the peer wakes. */
  private deferredTicks = 0;
  /** The time at which a periodic check first missed the leader. A message from the leader resets it to null. */
  private leaderMissingSinceMs: number | null = null;
  /** On a leader, the time of the last message from each member. */
  private readonly lastHeardMs = new Map<number, number>();

  constructor(
    readonly node: RaftNode,
    readonly settings: RaftstoreSettings,
    private readonly startedMs: number,
  ) {
    this.leaseKeeper = new LeaseKeeper(settings.maxLeaderLeaseMs);
  }

  get isLeader(): boolean {
    return this.node.role === RaftRole.Leader;
  }

  /**
   * Handles a tick. A hibernating follower only counts the tick, and passes it to the Raft node when it wakes. It stops
   * counting before the saved ticks would be enough to start an election.
   */
  baseTick(nowMs: number): void {
    const { node, hibernation, settings } = this;
    if (!settings.hibernateRegions) {
      tick(node);
      this.updateLease(nowMs);
      return;
    }
    if (hibernation.state === 'idle') {
      const { electionTicks, heartbeatTicks } = settings;
      const countsTick = countsTickWhileAsleep(
        this.deferredTicks,
        node.electionElapsed,
        electionTicks,
        heartbeatTicks,
      );
      if (countsTick) this.deferredTicks++;
      this.ticking = countsTick;
      return;
    }
    const wasLeader = this.isLeader;
    const wasLeaderIdle = leaderMaySleep(node);
    for (; this.deferredTicks > 0; this.deferredTicks--) tick(node);
    tick(node);
    this.updateLease(nowMs);
    const maySleep = wasLeader
      ? wasLeaderIdle && this.isLeader && this.askToSleep(nowMs)
      : followerMaySleep(node, hibernation.state);
    if (!maySleep) return;
    hibernation.reset('idle');
    if (wasLeader) this.ticking = false;
  }

  /**
   * Returns true if all live members have agreed to hibernate. Otherwise asks the other members to agree, and returns
   * false. Source: peer.rs, collect_down_peers.
   */
  private askToSleep(nowMs: number): boolean {
    const { configuration, id } = this.node;
    for (const member of configuration.members)
      if (!this.lastHeardMs.has(member)) this.lastHeardMs.set(member, nowMs);
    const silentMs = (member: number) => nowMs - (this.lastHeardMs.get(member) ?? nowMs);
    const downIds = configuration.members.filter((member) => silentMs(member) >= peerDownMs(this.settings));
    if (this.hibernation.allAgree(id, configuration, downIds)) return true;
    for (const to of configuration.members) if (to !== id) this.sendExtra('hibernate request', to);
    return false;
  }

  /** Handles an incoming Raft message. */
  receive(message: RaftMessage, nowMs: number): StepResult {
    const { node, settings } = this;
    const { type, from } = message;
    const isAboutElection =
      type === MessageType.Vote || type === MessageType.PreVote || type === MessageType.TimeoutNow;
    if (isAboutElection) {
      if (this.hibernation.state !== 'chaos') this.wake('chaos');
    } else if (from === node.lead && from !== none) this.wakeWithLiveLeader();
    if (this.isLeader && from !== none) {
      this.lastHeardMs.set(from, nowMs);
      this.leaderMissingSinceMs = null;
    } else if (from === node.lead) this.leaderMissingSinceMs = null;
    const electionMs = settings.electionTicks * settings.baseTickMs;
    if (refusesVoteAfterStart(message, nowMs - this.startedMs, electionMs)) return StepResult.Ok;
    const result = step(node, message);
    this.updateLease(nowMs);
    return result;
  }

  receiveExtra({ kind, from }: ExtraMessage): void {
    const { node, hibernation, settings } = this;
    switch (kind) {
      case 'hibernate request':
        if (!settings.hibernateRegions || node.log.committed < node.log.lastIndex || from !== node.lead)
          return;
        this.sendExtra('hibernate response', from);
        return;
      case 'hibernate response':
        if (this.isLeader && node.configuration.members.includes(from)) hibernation.recordAgreement(from);
        return;
      case 'awaken':
        this.deferredTicks = 0;
        this.wake(this.isLeader ? 'ordered' : 'chaos');
        sendHeartbeats(node);
        return;
      case 'check stale peer':
        if (hibernation.state === 'idle') this.wakeWithLiveLeader();
    }
  }

  /**
   * Wakes the peer for a client's write, or for a read outside the leader's lease. A client asks a follower only if
   * it cannot reach the leader, so a follower enters `chaos`.
   */
  handleClientRequest(): void {
    if (this.isLeader) this.wakeWithLiveLeader();
    else this.wake('chaos');
  }

  /** Handles a broken connection to a member's store. A store notifies its peers at once, even those that hibernate. */
  handleBrokenConnection(id: number): void {
    if (this.isLeader) reportUnreachable(this.node, id);
    else if (id === this.node.lead) this.wake('chaos');
  }

  /**
   * Checks for a missing leader, and must be called every `peer-stale-state-check-interval`. If the leader stays
   * silent, a hibernating follower wakes on the third check.
   */
  staleTick(nowMs: number): void {
    const { node, settings } = this;
    if (settings.hibernateRegions) this.stepTowardsWaking();
    if (!this.isLeaderLongMissing(nowMs)) return;
    for (const to of node.configuration.members) if (to !== node.id) this.sendExtra('check stale peer', to);
  }

  /**
   * Returns true if the leader has been missing for so long that this peer may be stale (removed from the Region). The
   * time counts from the first check after the leader's last message. Source: components/raftstore/src/store/peer.rs,
   * check_stale_state.
   */
  private isLeaderLongMissing(nowMs: number): boolean {
    const { abnormalLeaderMissingMs, maxLeaderMissingMs } = this.settings;
    if (this.isLeader || this.leaderMissingSinceMs === null) {
      this.leaderMissingSinceMs = this.isLeader ? null : nowMs;
      return false;
    }
    const missingMs = nowMs - this.leaderMissingSinceMs;
    // After `maxLeaderMissingMs`, TiKV also asks PD, and restarts the timer. Only the restart is modelled.
    if (missingMs >= maxLeaderMissingMs) this.leaderMissingSinceMs = nowMs;
    return missingMs >= abnormalLeaderMissingMs;
  }

  /**
   * Moves a follower one step along `idle` → `pre-chaos` → `chaos` → ticking. A hibernating leader sends heartbeats
   * instead, which return its followers to `ordered`.
   */
  private stepTowardsWaking(): void {
    const { state } = this.hibernation;
    if (state === 'idle' && this.isLeader) sendHeartbeats(this.node);
    else if (state === 'idle') {
      // A follower that is still counting ticks has heard from its leader recently.
      if (!this.ticking) this.hibernation.reset('pre-chaos');
    } else if (state === 'pre-chaos') this.hibernation.reset('chaos');
    else if (state === 'chaos') this.ticking = true;
  }

  private wake(state: GroupState): void {
    this.hibernation.reset(state);
    this.ticking = true;
  }

  /** Wakes the peer and discards its deferred ticks, because the leader is known to be alive. */
  private wakeWithLiveLeader(): void {
    this.deferredTicks = 0;
    this.wake('ordered');
  }

  /** Updates the lease. If this peer has just been elected, starts timing the silence of all members. */
  private updateLease(nowMs: number): void {
    if (!this.leaseKeeper.update(this.node, nowMs)) return;
    this.deferredTicks = 0;
    this.lastHeardMs.clear();
    for (const id of this.node.configuration.members) this.lastHeardMs.set(id, nowMs);
  }

  private sendExtra(kind: ExtraKind, to: number): void {
    this.extras.push({ kind, from: this.node.id, to });
  }
}

/**
 * Returns true if the message is a vote or pre-vote request that arrives within one election timeout after a restart.
 * TiKV drops such requests, even during a leader transfer, because a vote could break the lease of a leader that the
 * store has forgotten. A dropped request still wakes the Region.
 * Source: tikv/tikv components/raftstore/src/store/peer.rs, step, and fsm/store.rs, maybe_in_unsafe_vote_period, with
 * `allow-unsafe-vote-after-start` off. The TiKV version that added this behaviour is not known.
 */
export function refusesVoteAfterStart(
  { type }: RaftMessage,
  sinceStart: number,
  electionTimeout: number,
): boolean {
  const isVote = type === MessageType.Vote || type === MessageType.PreVote;
  return isVote && sinceStart < electionTimeout;
}
