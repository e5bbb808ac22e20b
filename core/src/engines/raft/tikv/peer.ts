import { beat, reportUnreachable } from '../commands';
import { type Message, MessageType, none } from '../message';
import type { RaftNode } from '../node';
import { Role } from '../role';
import { step } from '../step';
import { StepResult } from '../step-result';
import { tick } from '../tick';
import { countsAsleep, followerMaySleep, type GroupState, Hibernation, leaderMaySleep } from './hibernation';
import { LeaseKeeper } from './lease-keeper';
import { peerDownMs, type RaftstoreSettings } from './settings';

/**
 * The kinds of TiKV's extra messages, which peers exchange outside Raft. PD makes a store send `awaken` to its peers
 * while another store is slow.
 */
export type ExtraKind = 'hibernate request' | 'hibernate response' | 'awaken' | 'check stale peer';

export interface Extra {
  readonly kind: ExtraKind;
  readonly from: number;
  readonly to: number;
}

/**
 * A Raft node as TiKV drives it, with its clock, hibernation and the check for a missing leader. The caller must call
 * `baseTick` every `raft-base-tick-interval` while `ticking` is true, deliver incoming messages, handle each `Ready`
 * of `node`, and drain `extras`. Times are in ms on the store's clock. Not modelled: a peer does not tick while it
 * applies a snapshot; a member that has caught up wakes its leader, which reports to PD; a membership change wakes a
 * follower that it leaves without a leader. Source: tikv/tikv components/raftstore/src/store/fsm/peer.rs,
 * on_raft_base_tick, on_raft_message, on_extra_message, on_significant_msg and on_check_peer_stale_state_tick.
 */
export class TikvPeer {
  readonly hibernation = new Hibernation();
  readonly keeper: LeaseKeeper;
  ticking = true;
  /** The outgoing extra messages. The caller sends and removes them. */
  extras: Extra[] = [];
  private missingTicks = 0;
  private missingSinceMs: number | null = null;
  private readonly heardMs = new Map<number, number>();

  constructor(
    readonly node: RaftNode,
    readonly settings: RaftstoreSettings,
    private readonly startedMs: number,
  ) {
    this.keeper = new LeaseKeeper(settings.maxLeaderLeaseMs);
  }

  get isLeader(): boolean {
    return this.node.role === Role.Leader;
  }

  /** Handles a tick. A hibernating follower only counts it, and stops counting early enough not to campaign on waking. */
  baseTick(nowMs: number): void {
    const { node, hibernation, settings } = this;
    if (!settings.hibernateRegions) {
      tick(node);
      this.watch(nowMs);
      return;
    }
    if (hibernation.state === 'idle') {
      const { electionTicks, heartbeatTicks } = settings;
      const counts = countsAsleep(this.missingTicks, node.electionElapsed, electionTicks, heartbeatTicks);
      if (counts) this.missingTicks++;
      this.ticking = counts;
      return;
    }
    const asLeader = this.isLeader;
    const isIdle = leaderMaySleep(node);
    for (; this.missingTicks > 0; this.missingTicks--) tick(node);
    tick(node);
    this.watch(nowMs);
    const maySleep = asLeader
      ? isIdle && this.isLeader && this.askToSleep(nowMs)
      : followerMaySleep(node, hibernation.state);
    if (!maySleep) return;
    hibernation.reset('idle');
    if (asLeader) this.ticking = false;
  }

  /**
   * Returns true if all members that are not down agree to hibernate, or else asks them. Source: peer.rs,
   * collect_down_peers.
   */
  private askToSleep(nowMs: number): boolean {
    const { configuration, id } = this.node;
    for (const member of configuration.members)
      if (!this.heardMs.has(member)) this.heardMs.set(member, nowMs);
    const silentMs = (member: number) => nowMs - (this.heardMs.get(member) ?? nowMs);
    const down = configuration.members.filter((member) => silentMs(member) >= peerDownMs(this.settings));
    if (this.hibernation.allAgree(id, configuration, down)) return true;
    for (const to of configuration.members) if (to !== id) this.sendExtra('hibernate request', to);
    return false;
  }

  /** Handles an incoming Raft message. */
  receive(message: Message, nowMs: number): StepResult {
    const { node, settings } = this;
    const { type, from } = message;
    const urges =
      type === MessageType.Vote || type === MessageType.PreVote || type === MessageType.TimeoutNow;
    if (urges) {
      if (this.hibernation.state !== 'chaos') this.wake('chaos');
    } else if (from === node.lead && from !== none) this.wakeInOrder();
    if (this.isLeader && from !== none) {
      this.heardMs.set(from, nowMs);
      this.missingSinceMs = null;
    } else if (from === node.lead) this.missingSinceMs = null;
    const electionMs = settings.electionTicks * settings.baseTickMs;
    if (refusesVoteAfterStart(message, nowMs - this.startedMs, electionMs)) return StepResult.Ok;
    const result = step(node, message);
    this.watch(nowMs);
    return result;
  }

  receiveExtra({ kind, from }: Extra): void {
    const { node, hibernation, settings } = this;
    switch (kind) {
      case 'hibernate request':
        if (!settings.hibernateRegions || node.log.committed < node.log.lastIndex || from !== node.lead)
          return;
        this.sendExtra('hibernate response', from);
        return;
      case 'hibernate response':
        if (this.isLeader && node.configuration.members.includes(from)) hibernation.agrees(from);
        return;
      case 'awaken':
        this.missingTicks = 0;
        this.wake(this.isLeader ? 'ordered' : 'chaos');
        beat(node);
        return;
      case 'check stale peer':
        if (hibernation.state === 'idle') this.wakeInOrder();
    }
  }

  /** Wakes the peer for a write, or a read outside the lease. At a follower, a request means the client found no leader. */
  request(): void {
    if (this.isLeader) this.wakeInOrder();
    else this.wake('chaos');
  }

  /** Handles a broken connection to a member's store. A store notifies its peers at once, even those that hibernate. */
  unreachable(id: number): void {
    if (this.isLeader) reportUnreachable(this.node, id);
    else if (id === this.node.lead) this.wake('chaos');
  }

  /** Runs every `peer-stale-state-check-interval`. A hibernating follower that hears no leader wakes on the third check. */
  staleTick(nowMs: number): void {
    const { node, settings } = this;
    if (settings.hibernateRegions) this.rouse();
    if (!this.missesLeader(nowMs)) return;
    for (const to of node.configuration.members) if (to !== node.id) this.sendExtra('check stale peer', to);
  }

  /**
   * Returns true if the leader has been missing so long that this peer asks the others whether it is stale. The time
   * counts from the first check that finds no leader. Source: components/raftstore/src/store/peer.rs,
   * check_stale_state.
   */
  private missesLeader(nowMs: number): boolean {
    const { abnormalLeaderMissingMs, maxLeaderMissingMs } = this.settings;
    if (this.isLeader || this.missingSinceMs === null) {
      this.missingSinceMs = this.isLeader ? null : nowMs;
      return false;
    }
    const missingMs = nowMs - this.missingSinceMs;
    // At this point TiKV also asks PD, and restarts the timer.
    if (missingMs >= maxLeaderMissingMs) this.missingSinceMs = nowMs;
    return missingMs >= abnormalLeaderMissingMs;
  }

  private rouse(): void {
    const { state } = this.hibernation;
    if (state === 'idle' && this.isLeader) beat(this.node);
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

  /** Wakes the peer and discards its missed ticks, because the leader is known to be alive. */
  private wakeInOrder(): void {
    this.missingTicks = 0;
    this.wake('ordered');
  }

  /** Updates the lease. If this peer has just been elected, starts timing the silence of all members. */
  private watch(nowMs: number): void {
    if (!this.keeper.watch(this.node, nowMs)) return;
    this.missingTicks = 0;
    this.heardMs.clear();
    for (const id of this.node.configuration.members) this.heardMs.set(id, nowMs);
  }

  private sendExtra(kind: ExtraKind, to: number): void {
    this.extras.push({ kind, from: this.node.id, to });
  }
}

/**
 * Returns true if a restarted store drops a vote request. The store does not remember its last leader and must not
 * break that leader's lease, so for one election timeout it drops all vote and pre-vote requests, even those of a
 * transfer. They still wake the Region. Source: tikv/tikv components/raftstore/src/store/peer.rs, step, and
 * fsm/store.rs, maybe_in_unsafe_vote_period; `allow-unsafe-vote-after-start`, false. The version that added it is not
 * known.
 */
export function refusesVoteAfterStart(
  { type }: Message,
  sinceStart: number,
  electionTimeout: number,
): boolean {
  const isVote = type === MessageType.Vote || type === MessageType.PreVote;
  return isVote && sinceStart < electionTimeout;
}
