import type { RandomStream } from '../../base/random';
import { propose } from '../raft/commands';
import { createNode } from '../raft/create';
import { MemoryStorage } from '../raft/log/memory-storage';
import { configurationOf } from '../raft/membership/configuration';
import type { Message } from '../raft/message';
import { advance, hasReady, takeReady } from '../raft/ready';
import type { Settings } from '../raft/settings';
import { campaign } from '../raft/tick';
import { type Extra, TikvPeer } from '../raft/tikv/peer';
import { coreSettings, type RaftstoreSettings } from '../raft/tikv/settings';
import { TimeQueue } from './time-queue';

/** The number of consecutive message hops that is enough for an uncontested election, or for a write. */
const roundHops = 10;

/** The event limit of a group. An election stays far below it, unless a tick is shorter than the latency of a message. */
const maxEvents = 20_000;

/** The peer on a store whose process is running. */
interface RunningPeer {
  readonly id: number;
  readonly storage: MemoryStorage;
  readonly peer: TikvPeer;
  readonly tickMs: number;
  /** True if the peer's next base tick is scheduled. */
  clocked: boolean;
}

/**
 * Simulates one Region, message by message, on stores that fail and restart. The Raft nodes are driven as in TiKV.
 * Disk writes take no time, and messages take `latencyMs`. An idle peer hibernates, and its first tick comes one base
 * tick interval after it wakes. An interval of 0 disables ticks. An interval starts after the previous tick is
 * handled, so ticks are assumed to be up to 1 % late. Without that drift a peer would tick in step with the peer that
 * woke it, and votes would split too often. Source: tikv/tikv components/raftstore/src/store/fsm/peer.rs,
 * schedule_tick, and peer.rs, Peer::new.
 */
export class RegionGroup {
  private nowMs = 0;
  /** The cost of the simulation so far: the number of ticks and delivered messages. */
  events = 0;
  private readonly queue = new TimeQueue();
  private readonly tasks = new Map<number, () => void>();
  private scheduled = 0;
  private readonly seats = new Map<number, RunningPeer>();
  private readonly storages = new Map<number, MemoryStorage>();
  private readonly deaf = new Set<number>();
  /** The stores that lose power before their next sync. */
  private readonly failing = new Set<number>();
  /** The last entry that a leader has committed, and so may have confirmed to a client. */
  private confirmed = { index: 0, term: 0 };
  /** The leader's id in each term. */
  private readonly leaders = new Map<number, number>();
  private readonly core: Settings;

  /**
   * Creates a group on stores 1 to `voters` that have run for a long time, each with its own clock. Store 1 is the
   * established leader and has just committed a write.
   */
  constructor(
    private readonly voters: number,
    private readonly settings: RaftstoreSettings,
    private readonly random: RandomStream,
    private readonly latencyMs = 1,
  ) {
    this.core = coreSettings(settings, random.below);
    const ids = Array.from({ length: voters }, (_, at) => at + 1);
    const configuration = configurationOf(ids);
    const { baseTickMs, staleCheckMs } = settings;
    for (const id of ids) {
      this.storages.set(id, new MemoryStorage(configuration));
      this.seat(id, Number.NEGATIVE_INFINITY, random.below(baseTickMs), random.below(staleCheckMs));
    }
    const first = this.seats.get(1);
    if (first !== undefined) this.act(first, () => campaign(first.peer.node));
    this.pass(roundHops * latencyMs);
    this.write();
    this.pass(roundHops * latencyMs);
  }

  /** Restarts a store from the state on its disk. The only voter of a group campaigns at once. */
  restart(id: number): void {
    const { baseTickMs, staleCheckMs } = this.settings;
    const seat = this.seat(id, this.nowMs, baseTickMs, staleCheckMs);
    if (seat !== undefined && this.voters === 1) this.act(seat, () => campaign(seat.peer.node));
  }

  /** Stops a store at once. Messages in flight to it are lost. */
  stop(id: number): void {
    this.seats.delete(id);
  }

  /**
   * Cuts the power of stores in the middle of a write, so they lose unsynced entries. A leader sends entries before
   * it syncs them, so its followers may have more entries than its own disk. Source: Ongaro's thesis, section 10.2.1.
   */
  cutPower(ids: readonly number[]): void {
    this.write();
    this.pass(this.random.below(3) * this.latencyMs);
    for (const id of ids) this.failing.add(id);
    this.write();
    this.pass(this.latencyMs);
    for (const id of ids) this.stop(id);
    this.failing.clear();
  }

  /** Returns the index of the last entry on a store's disk. */
  syncedIndex(id: number): number {
    return this.storages.get(id)?.lastIndex ?? 0;
  }

  /** Drops all further messages to a store. Messages from it still arrive. */
  deafen(id: number): void {
    this.deaf.add(id);
  }

  /** Makes store `id` notice its broken connection to store `lost` after `delayMs`, or never if that is infinite. */
  noticeLoss(id: number, lost: number, delayMs: number): void {
    const seat = this.seats.get(id);
    if (seat !== undefined) this.later(delayMs, seat, () => seat.peer.unreachable(lost));
  }

  /** Sends a client request to a store after `delayMs`, as a client does if the leader does not answer. */
  ask(id: number, delayMs: number): void {
    const seat = this.seats.get(id);
    if (seat !== undefined) this.later(delayMs, seat, () => seat.peer.request());
  }

  /** Wakes a store's peer after `delayMs`, as PD does if another store is slow. */
  awaken(id: number, delayMs: number): void {
    const seat = this.seats.get(id);
    if (seat !== undefined)
      this.later(delayMs, seat, () => seat.peer.receiveExtra({ kind: 'awaken', from: id, to: id }));
  }

  /** Proposes a client write on every peer that considers itself the leader. */
  write(): void {
    for (const seat of this.seats.values()) {
      const { peer } = seat;
      if (!peer.isLeader) continue;
      this.act(seat, () => {
        peer.request();
        propose(peer.node, null, 100);
      });
    }
  }

  /** Advances the simulation by `forMs`. */
  pass(forMs: number): void {
    this.run(this.nowMs + forMs, () => false);
  }

  /** Advances the simulation until all peers have stopped ticking, but by at most `withinMs`. */
  fallAsleep(withinMs: number): void {
    this.run(this.nowMs + withinMs, () => this.sleeps);
  }

  /** Advances the simulation until a leader serves. Returns the elapsed ms, or infinity if no leader ever serves. */
  untilServed(): number {
    const fromMs = this.nowMs;
    // Without ticks, no peer ever campaigns.
    const endMs = this.settings.baseTickMs > 0 ? Number.POSITIVE_INFINITY : this.nowMs;
    const served = this.serves || this.run(endMs, () => this.serves);
    return served ? Math.round(this.nowMs - fromMs) : Number.POSITIVE_INFINITY;
  }

  /** True if a reachable leader has committed an entry of its own term. */
  private get serves(): boolean {
    for (const { id, peer } of this.seats.values()) {
      const { log, term } = peer.node;
      if (peer.isLeader && !this.deaf.has(id) && log.termAt(log.committed) === term) return true;
    }
    return false;
  }

  private get sleeps(): boolean {
    for (const { peer } of this.seats.values()) if (peer.ticking) return false;
    return true;
  }

  /** Runs events until `done`. Returns false if it reaches `endMs` or the event limit first. */
  private run(endMs: number, done: () => boolean): boolean {
    while (this.queue.nextTime <= endMs) {
      if (++this.events > maxEvents) return false;
      this.nowMs = this.queue.nextTime;
      const at = this.queue.pop();
      const task = this.tasks.get(at);
      this.tasks.delete(at);
      task?.();
      if (done()) return true;
    }
    this.nowMs = endMs;
    return false;
  }

  private seat(id: number, startedMs: number, tickInMs: number, staleInMs: number): RunningPeer | undefined {
    const storage = this.storages.get(id);
    if (storage === undefined) return undefined;
    const node = createNode({ id, settings: this.core, storage });
    const tickMs = this.settings.baseTickMs * (1 + this.random.unit() / 100);
    const seat = { id, storage, peer: new TikvPeer(node, this.settings, startedMs), tickMs, clocked: false };
    this.seats.set(id, seat);
    this.scheduleTick(seat, tickInMs);
    this.checkStale(seat, staleInMs);
    return seat;
  }

  private later(delayMs: number, seat: RunningPeer, task: () => void): void {
    if (!Number.isFinite(delayMs)) return;
    const at = ++this.scheduled;
    this.tasks.set(at, () => {
      // Drop tasks that were scheduled before the store stopped or restarted.
      if (this.seats.get(seat.id) === seat) this.act(seat, task);
    });
    this.queue.push(this.nowMs + delayMs, at);
  }

  private scheduleTick(seat: RunningPeer, inMs: number): void {
    if (seat.clocked || this.settings.baseTickMs <= 0) return;
    seat.clocked = true;
    this.later(inMs, seat, () => {
      seat.clocked = false;
      seat.peer.baseTick(this.nowMs);
    });
  }

  private checkStale(seat: RunningPeer, inMs: number): void {
    const { staleCheckMs } = this.settings;
    if (staleCheckMs <= 0) return;
    this.later(inMs, seat, () => {
      seat.peer.staleTick(this.nowMs);
      this.checkStale(seat, staleCheckMs);
    });
  }

  /** Runs `task`, then persists, sends and applies the output of the peer. */
  private act(seat: RunningPeer, task: () => void): void {
    task();
    const { peer, storage } = seat;
    const { node } = peer;
    if (peer.isLeader) this.checkLeader(seat);
    while (hasReady(node)) {
      const { hardState, entries, messages } = takeReady(node);
      if (this.failing.has(seat.id)) {
        for (const message of peer.isLeader ? messages : []) this.send(message);
        this.stop(seat.id);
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
    if (peer.ticking) this.scheduleTick(seat, seat.tickMs);
  }

  /** Throws if a leader violates Raft's safety: one leader per term, and no loss of a confirmed write. */
  private checkLeader({ id, peer }: RunningPeer): void {
    const { log, term } = peer.node;
    const { confirmed } = this;
    if ((this.leaders.get(term) ?? id) !== id) throw new Error('a term of Raft has one leader');
    this.leaders.set(term, id);
    if (term >= confirmed.term && log.termAt(confirmed.index) !== confirmed.term)
      throw new Error('a leader of Raft has every confirmed write');
    if (log.committed > confirmed.index)
      this.confirmed = { index: log.committed, term: log.termAt(log.committed) };
  }

  private send(message: Message): void {
    const seat = this.seats.get(message.to);
    if (seat !== undefined && !this.deaf.has(seat.id))
      this.later(this.latencyMs, seat, () => seat.peer.receive(message, this.nowMs));
  }

  private sendExtra(extra: Extra): void {
    const seat = this.seats.get(extra.to);
    if (seat !== undefined && !this.deaf.has(seat.id))
      this.later(this.latencyMs, seat, () => seat.peer.receiveExtra(extra));
  }
}
