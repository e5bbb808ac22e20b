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
 * What peers say to one another beside Raft's messages. `awaken` is what PD has a store tell its peers while another
 * store is slow.
 */
export type ExtraKind = 'hibernate request' | 'hibernate response' | 'awaken' | 'check stale peer';

export interface Extra {
  readonly kind: ExtraKind;
  readonly from: number;
  readonly to: number;
}

/**
 * A peer as TiKV drives it: a node of the core with its clock, its sleep and its check for a missing leader.
 * The caller calls `baseTick` every `raft-base-tick-interval` while `ticking`, hands it
 * what arrives, handles the readies of `node`, and takes `extras` away. Times are the store's own milliseconds. Not
 * modelled: a peer that takes a snapshot does not tick; a member that was down or far behind and has caught up wakes
 * its leader, which tells PD; a change of the membership that leaves a follower without a leader wakes it. Source:
 * tikv/tikv components/raftstore/src/store/fsm/peer.rs, on_raft_base_tick, on_raft_message, on_extra_message,
 * on_significant_msg and on_check_peer_stale_state_tick.
 */
export class TikvPeer {
  readonly hibernation = new Hibernation();
  readonly keeper: LeaseKeeper;
  ticking = true;
  /** To be sent, and taken away by who sends them. */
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

  /** One tick of the clock. Asleep, a follower only counts it, and stops its clock in time not to campaign when it wakes. */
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

  /** Returns whether all members that are not down have agreed, and asks them if not. Source: peer.rs, collect_down_peers. */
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

  /** A message of Raft arrives. */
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

  /**
   * A client asks for a write, or a read that the leader's lease does not cover. At a follower that means that the
   * client has not found the leader.
   */
  request(): void {
    if (this.isLeader) this.wakeInOrder();
    else this.wake('chaos');
  }

  /** The connection to the store of this member broke: the store's own peers learn of it at once, asleep or not. */
  unreachable(id: number): void {
    if (this.isLeader) reportUnreachable(this.node, id);
    else if (id === this.node.lead) this.wake('chaos');
  }

  /** Every `peer-stale-state-check-interval`: sleepers without a word of their leader wake with the third check. */
  staleTick(nowMs: number): void {
    const { node, settings } = this;
    if (settings.hibernateRegions) this.rouse();
    if (!this.missesLeader(nowMs)) return;
    for (const to of node.configuration.members) if (to !== node.id) this.sendExtra('check stale peer', to);
  }

  /**
   * Returns whether the leader has been missing for so long that the others are asked about this peer. The time counts from
   * the first check that finds no leader. Source: components/raftstore/src/store/peer.rs, check_stale_state.
   */
  private missesLeader(nowMs: number): boolean {
    const { abnormalLeaderMissingMs, maxLeaderMissingMs } = this.settings;
    if (this.isLeader || this.missingSinceMs === null) {
      this.missingSinceMs = this.isLeader ? null : nowMs;
      return false;
    }
    const missingMs = nowMs - this.missingSinceMs;
    // TiKV asks PD too then, and starts to count again.
    if (missingMs >= maxLeaderMissingMs) this.missingSinceMs = nowMs;
    return missingMs >= abnormalLeaderMissingMs;
  }

  private rouse(): void {
    const { state } = this.hibernation;
    if (state === 'idle' && this.isLeader) beat(this.node);
    else if (state === 'idle') {
      // One that still counts in its sleep has just heard of its leader.
      if (!this.ticking) this.hibernation.reset('pre-chaos');
    } else if (state === 'pre-chaos') this.hibernation.reset('chaos');
    else if (state === 'chaos') this.ticking = true;
  }

  private wake(state: GroupState): void {
    this.hibernation.reset(state);
    this.ticking = true;
  }

  /** The leader is there, so that nothing has been missed. */
  private wakeInOrder(): void {
    this.missingTicks = 0;
    this.wake('ordered');
  }

  /** Starts to time the silence of all members when this peer has just been elected. */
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
 * A store that has started does not remember which leader it heard of last, and must not break that leader's lease:
 * for one election timeout it drops every request for a vote or a pre-vote, also one after a transfer. They wake its
 * Region all the same. Source: tikv/tikv components/raftstore/src/store/peer.rs, step, and fsm/store.rs,
 * maybe_in_unsafe_vote_period; `allow-unsafe-vote-after-start`, false. Not known: in which version it came.
 */
export function refusesVoteAfterStart(
  { type }: Message,
  sinceStart: number,
  electionTimeout: number,
): boolean {
  const isVote = type === MessageType.Vote || type === MessageType.PreVote;
  return isVote && sinceStart < electionTimeout;
}
