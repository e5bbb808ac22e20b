import TinyQueue from 'tinyqueue';
import type { RandomStream } from '../../base/random';
import { propose } from '../raft/commands';
import { createNode } from '../raft/create';
import { MemoryStorage } from '../raft/log/memory-storage';
import { configurationOf } from '../raft/membership/configuration';
import type { RaftMessage } from '../raft/message';
import { advance, hasReady, takeReady } from '../raft/ready';
import type { RaftSettings } from '../raft/settings';
import { campaign } from '../raft/tick';
import { type ExtraMessage, TikvPeer } from '../raft/tikv/peer';
import { type RaftstoreSettings, raftEngineSettings } from '../raft/tikv/settings';

/** An uncontested election or a write completes within this many message hops. */
const hopsToSettle = 10;

/** The limit on simulated events. An election stays far below it, unless a tick is shorter than a message's latency. */
const maxEvents = 20_000;

export type MessageListener = (message: RaftMessage, ms: number) => void;

/** The peer on a store whose process is running. */
interface RunningPeer {
  readonly id: number;
  readonly storage: MemoryStorage;
  readonly peer: TikvPeer;
  /** The interval between this peer's ticks. It differs slightly from peer to peer. */
  readonly tickMs: number;
  /** True if the peer's next tick is scheduled. */
  isTickScheduled: boolean;
}

/** Something that a peer does at a later time. */
interface Task {
  readonly atMs: number;
  readonly id: number;
  readonly running: RunningPeer;
  readonly run: () => void;
}

/**
 * Simulates one Region, message by message, on stores that fail and restart. A peer has the id of its store, and its
 * Raft node is driven as in TiKV. Disk writes take no time, and messages take `latencyMs`.
 *
 * A peer ticks every `baseTickMs`, or never if that is 0. An idle peer hibernates, and its first tick comes one
 * interval after it wakes.
 *
 * Each peer's ticks drift: they are assumed to be up to 1 % late, because TiKV starts an interval only after it has
 * handled the previous tick. Without that drift a peer would tick in step with the peer that woke it, and votes would
 * split too often. Source: tikv/tikv components/raftstore/src/store/fsm/peer.rs, schedule_tick, and peer.rs,
 * Peer::new.
 */
export class RegionGroup {
  private nowMs = 0;
  /** The cost of the simulation so far: the number of ticks and delivered messages. */
  events = 0;
  /** The scheduled tasks. Of two with the same time, the one that was scheduled first runs first. */
  private readonly queue = new TinyQueue<Task>([], (a, b) => a.atMs - b.atMs || a.id - b.id);
  private lastTaskId = 0;
  private readonly runningPeers = new Map<number, RunningPeer>();
  private readonly storages = new Map<number, MemoryStorage>();
  /** The stores to which no message is delivered. */
  private readonly deafStores = new Set<number>();
  /** The stores that lose power before they next write to disk. */
  private readonly storesLosingPower = new Set<number>();
  /** The last entry that a leader has committed, and so may have confirmed to a client. */
  private confirmed = { index: 0, term: 0 };
  /** The leader's id in each term. */
  private readonly leaders = new Map<number, number>();
  private readonly raftSettings: RaftSettings;
  private onSend: ((message: RaftMessage) => void) | undefined;

  /**
   * Creates a group on the stores with the ids 1 to `voters`. The stores have run for a long time, so their ticks are
   * out of phase. Store 1 is the established leader and has just committed a write.
   */
  constructor(
    private readonly voters: number,
    private readonly settings: RaftstoreSettings,
    private readonly random: RandomStream,
    private readonly latencyMs = 1,
  ) {
    this.raftSettings = raftEngineSettings(settings, random.below);
    const ids = Array.from({ length: voters }, (_, index) => index + 1);
    const configuration = configurationOf(ids);
    const { baseTickMs, staleCheckMs } = settings;
    for (const id of ids) {
      this.storages.set(id, new MemoryStorage(configuration));
      this.startPeer(id, Number.NEGATIVE_INFINITY, random.below(baseTickMs), random.below(staleCheckMs));
    }
    const firstLeader = this.runningPeers.get(1);
    if (firstLeader !== undefined) this.runAndFlush(firstLeader, () => campaign(firstLeader.peer.node));
    this.advanceBy(hopsToSettle * latencyMs);
    this.write();
    this.advanceBy(hopsToSettle * latencyMs);
  }

  /** Restarts a store from the state on its disk. If its peer is the only voter, it starts an election at once. */
  restart(id: number): void {
    const { baseTickMs, staleCheckMs } = this.settings;
    const running = this.startPeer(id, this.nowMs, baseTickMs, staleCheckMs);
    if (running !== undefined && this.voters === 1)
      this.runAndFlush(running, () => campaign(running.peer.node));
  }

  /** Stops a store at once. Messages in flight to it are lost. */
  stop(id: number): void {
    this.runningPeers.delete(id);
  }

  /**
   * Cuts the power of stores in the middle of a write, so they lose unsynced entries. A leader sends entries before
   * it syncs them, so its followers may have more entries than its own disk. Source: Ongaro's thesis, section 10.2.1.
   */
  cutPower(ids: readonly number[]): void {
    // Start one write, let its messages travel 0 to 2 hops, and then cut the power during a second write.
    this.write();
    this.advanceBy(this.random.below(3) * this.latencyMs);
    for (const id of ids) this.storesLosingPower.add(id);
    this.write();
    this.advanceBy(this.latencyMs);
    for (const id of ids) this.stop(id);
    this.storesLosingPower.clear();
  }

  /** Calls `listener` with each Raft message that is sent from now on, and with the ms since now. */
  listen(listener: MessageListener): void {
    const fromMs = this.nowMs;
    this.onSend = (message) => listener(message, this.nowMs - fromMs);
  }

  /** Returns the index of the last entry on a store's disk. */
  syncedIndex(id: number): number {
    return this.storages.get(id)?.lastIndex ?? 0;
  }

  /** Drops all further messages to a store. Messages from it still arrive. */
  deafen(id: number): void {
    this.deafStores.add(id);
  }

  /** Makes store `id` notice its broken connection to store `lostId` after `delayMs`, or never if that is infinite. */
  noticeLoss(id: number, lostId: number, delayMs: number): void {
    const running = this.runningPeers.get(id);
    if (running !== undefined)
      this.schedule(delayMs, running, () => running.peer.handleBrokenConnection(lostId));
  }

  /** Sends a client request to a store after `delayMs`, as a client does if the leader does not answer. */
  sendRequest(id: number, delayMs: number): void {
    const running = this.runningPeers.get(id);
    if (running !== undefined) this.schedule(delayMs, running, () => running.peer.handleClientRequest());
  }

  /** Wakes a store's peer after `delayMs`, as PD does if another store is slow. */
  awaken(id: number, delayMs: number): void {
    const running = this.runningPeers.get(id);
    if (running !== undefined)
      this.schedule(delayMs, running, () => running.peer.receiveExtra({ kind: 'awaken', from: id, to: id }));
  }

  /** Proposes a client write of 100 bytes on every peer that considers itself the leader. */
  write(): void {
    for (const running of this.runningPeers.values()) {
      const { peer } = running;
      if (!peer.isLeader) continue;
      this.runAndFlush(running, () => {
        peer.handleClientRequest();
        propose(peer.node, null, 100);
      });
    }
  }

  /** Advances the simulation by `forMs`. */
  advanceBy(forMs: number): void {
    this.run(this.nowMs + forMs, () => false);
  }

  /** Advances the simulation until all peers have stopped ticking, but by at most `withinMs`. */
  advanceUntilAsleep(withinMs: number): void {
    this.run(this.nowMs + withinMs, () => this.isAsleep);
  }

  /** Advances the simulation until a leader serves. Returns the elapsed ms, or infinity if no leader ever serves. */
  advanceUntilServing(): number {
    const fromMs = this.nowMs;
    // Without ticks, no peer ever campaigns.
    const endMs = this.settings.baseTickMs > 0 ? Number.POSITIVE_INFINITY : this.nowMs;
    const served = this.isServing || this.run(endMs, () => this.isServing);
    return served ? Math.round(this.nowMs - fromMs) : Number.POSITIVE_INFINITY;
  }

  /** True if a reachable leader has committed an entry of its own term. */
  private get isServing(): boolean {
    for (const { id, peer } of this.runningPeers.values()) {
      const { log, term } = peer.node;
      if (peer.isLeader && !this.deafStores.has(id) && log.termAt(log.committed) === term) return true;
    }
    return false;
  }

  private get isAsleep(): boolean {
    for (const { peer } of this.runningPeers.values()) if (peer.ticking) return false;
    return true;
  }

  /** Runs events until `isDone` returns true. Returns false if it reaches `endMs` or the event limit first. */
  private run(endMs: number, isDone: () => boolean): boolean {
    for (let task = this.queue.peek(); task && task.atMs <= endMs; task = this.queue.peek()) {
      if (++this.events > maxEvents) return false;
      this.queue.pop();
      this.nowMs = task.atMs;
      // Drop tasks that were scheduled before the store stopped or restarted.
      if (this.runningPeers.get(task.running.id) === task.running) this.runAndFlush(task.running, task.run);
      if (isDone()) return true;
    }
    this.nowMs = endMs;
    return false;
  }

  /** Starts the peer of a store from its disk. `startedMs` is when the store's process started. */
  private startPeer(
    id: number,
    startedMs: number,
    firstTickInMs: number,
    firstStaleCheckInMs: number,
  ): RunningPeer | undefined {
    const storage = this.storages.get(id);
    if (storage === undefined) return undefined;
    const node = createNode({ id, settings: this.raftSettings, storage });
    const tickMs = this.settings.baseTickMs * (1 + this.random.unit() / 100);
    const running = {
      id,
      storage,
      peer: new TikvPeer(node, this.settings, startedMs),
      tickMs,
      isTickScheduled: false,
    };
    this.runningPeers.set(id, running);
    this.scheduleTick(running, firstTickInMs);
    this.scheduleStaleCheck(running, firstStaleCheckInMs);
    return running;
  }

  /** Runs `task` for a peer after `delayMs`, or never if that is infinite. */
  private schedule(delayMs: number, running: RunningPeer, task: () => void): void {
    if (!Number.isFinite(delayMs)) return;
    this.queue.push({ atMs: this.nowMs + delayMs, id: ++this.lastTaskId, running, run: task });
  }

  private scheduleTick(running: RunningPeer, inMs: number): void {
    if (running.isTickScheduled || this.settings.baseTickMs <= 0) return;
    running.isTickScheduled = true;
    this.schedule(inMs, running, () => {
      running.isTickScheduled = false;
      running.peer.baseTick(this.nowMs);
    });
  }

  /** Schedules TiKV's periodic check for a missing leader, with the first one in `inMs`. */
  private scheduleStaleCheck(running: RunningPeer, inMs: number): void {
    const { staleCheckMs } = this.settings;
    if (staleCheckMs <= 0) return;
    this.schedule(inMs, running, () => {
      running.peer.staleTick(this.nowMs);
      this.scheduleStaleCheck(running, staleCheckMs);
    });
  }

  /** Runs `task`, then persists, sends and applies the output of the peer. */
  private runAndFlush(running: RunningPeer, task: () => void): void {
    task();
    const { peer, storage } = running;
    const { node } = peer;
    if (peer.isLeader) this.assertLeaderSafety(running);
    while (hasReady(node)) {
      const { hardState, entries, messages } = takeReady(node);
      if (this.storesLosingPower.has(running.id)) {
        // Nothing reaches the disk. Only a leader sends its messages before it writes.
        for (const message of peer.isLeader ? messages : []) this.send(message);
        this.stop(running.id);
        return;
      }
      if (hardState !== null) storage.saveHardState(hardState);
      storage.append(entries);
      for (const message of messages) this.send(message);
      advance(node);
    }
    if (peer.extras.length > 0) {
      const { extras } = peer;
      peer.extras = [];
      for (const extra of extras) this.sendExtra(extra);
    }
    if (peer.ticking) this.scheduleTick(running, running.tickMs);
  }

  /** Throws if a leader violates Raft's safety: one leader per term, and no loss of a confirmed write. */
  private assertLeaderSafety({ id, peer }: RunningPeer): void {
    const { log, term } = peer.node;
    const { confirmed } = this;
    if ((this.leaders.get(term) ?? id) !== id) throw new Error('two Raft leaders were elected in one term');
    this.leaders.set(term, id);
    if (term >= confirmed.term && log.termAt(confirmed.index) !== confirmed.term)
      throw new Error('the new Raft leader lacks a confirmed write');
    if (log.committed > confirmed.index)
      this.confirmed = { index: log.committed, term: log.termAt(log.committed) };
  }

  private send(message: RaftMessage): void {
    this.onSend?.(message);
    const running = this.runningPeers.get(message.to);
    if (running !== undefined && !this.deafStores.has(running.id))
      this.schedule(this.latencyMs, running, () => running.peer.receive(message, this.nowMs));
  }

  /** Sends one of TiKV's extra messages, which peers exchange outside Raft, for example to agree on hibernating. */
  private sendExtra(extra: ExtraMessage): void {
    const running = this.runningPeers.get(extra.to);
    if (running !== undefined && !this.deafStores.has(running.id))
      this.schedule(this.latencyMs, running, () => running.peer.receiveExtra(extra));
  }
}
