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

/** Messages in a row: enough for an election where nobody is in the way, and for a write. */
const roundHops = 10;

/** Groups that elect a leader stay far below, but where ticks are shorter than messages are under way. */
const maxEvents = 20_000;

/** A store's peer while its process runs. */
interface Seat {
  readonly id: number;
  readonly storage: MemoryStorage;
  readonly peer: TikvPeer;
  readonly tickMs: number;
  /** Its next base tick is on its way. */
  clocked: boolean;
}

/**
 * One Region, played message by message on stores that fail and come back: real Raft nodes as TiKV drives them. Disks
 * cost nothing and messages take `latencyMs`. A peer that is woken ticks one interval later, and an interval of 0 is
 * no tick. The next interval begins when a tick was handled, so that ticks come up to a hundredth later than set: that
 * is assumed. Without it a peer would tick with the one that woke it ever after, and they would split the vote too
 * often. Source: tikv/tikv components/raftstore/src/store/fsm/peer.rs, schedule_tick, and peer.rs, Peer::new.
 */
export class RegionGroup {
  private nowMs = 0;
  /** What playing it has cost so far: clocks that ticked, messages that arrived. */
  events = 0;
  private readonly queue = new TimeQueue();
  private readonly tasks = new Map<number, () => void>();
  private scheduled = 0;
  private readonly seats = new Map<number, Seat>();
  private readonly storages = new Map<number, MemoryStorage>();
  private readonly deaf = new Set<number>();
  /** Stores whose power goes before their next sync. */
  private readonly failing = new Set<number>();
  /** The last entry that a leader has committed, and so may have confirmed. */
  private confirmed = { index: 0, term: 0 };
  /** Who led in each term. */
  private readonly leaders = new Map<number, number>();
  private readonly core: Settings;

  /**
   * Stores 1 to `voters` have run for long, each with a clock of its own. The first leads, has written just now, and
   * all take it for granted.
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

  /** The store's process starts again with what is on its disk. Who is alone in its group does not wait to lead it. */
  restart(id: number): void {
    const { baseTickMs, staleCheckMs } = this.settings;
    const seat = this.seat(id, this.nowMs, baseTickMs, staleCheckMs);
    if (seat !== undefined && this.voters === 1) this.act(seat, () => campaign(seat.peer.node));
  }

  /** The store is gone at once; what is under way to it is lost. */
  stop(id: number): void {
    this.seats.delete(id);
  }

  /**
   * The stores lose power in the middle of a write, and with it what they have not synced. A leader sends entries before
   * it syncs them, so its followers may have more than its own disk. Source: Ongaro's thesis, section 10.2.1.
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

  /** The index of the last entry on a store's disk. */
  syncedIndex(id: number): number {
    return this.storages.get(id)?.lastIndex ?? 0;
  }

  /** From now on nothing reaches the store; what it sends still arrives. */
  deafen(id: number): void {
    this.deaf.add(id);
  }

  /** After `delayMs` a store sees that its connection to another is broken; never where that is infinite. */
  noticeLoss(id: number, lost: number, delayMs: number): void {
    const seat = this.seats.get(id);
    if (seat !== undefined) this.later(delayMs, seat, () => seat.peer.unreachable(lost));
  }

  /** After `delayMs` a client asks this store, because the leader does not answer. */
  ask(id: number, delayMs: number): void {
    const seat = this.seats.get(id);
    if (seat !== undefined) this.later(delayMs, seat, () => seat.peer.request());
  }

  /** After `delayMs` PD has this store wake its peer, because another store is slow. */
  awaken(id: number, delayMs: number): void {
    const seat = this.seats.get(id);
    if (seat !== undefined)
      this.later(delayMs, seat, () => seat.peer.receiveExtra({ kind: 'awaken', from: id, to: id }));
  }

  /** A client writes to whoever leads. */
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

  /** Plays for that long. */
  pass(forMs: number): void {
    this.run(this.nowMs + forMs, () => false);
  }

  /** Plays until the clocks of all peers stand still, or for that long. */
  fallAsleep(withinMs: number): void {
    this.run(this.nowMs + withinMs, () => this.sleeps);
  }

  /** Plays until a leader serves; how many milliseconds that takes, infinite where it never does. */
  untilServed(): number {
    const fromMs = this.nowMs;
    // Without a clock nobody ever campaigns.
    const endMs = this.settings.baseTickMs > 0 ? Number.POSITIVE_INFINITY : this.nowMs;
    const served = this.serves || this.run(endMs, () => this.serves);
    return served ? Math.round(this.nowMs - fromMs) : Number.POSITIVE_INFINITY;
  }

  /** A leader has committed an entry of its term. */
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

  /** Says whether it was done, by then and before it cost too much. */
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

  private seat(id: number, startedMs: number, tickInMs: number, staleInMs: number): Seat | undefined {
    const storage = this.storages.get(id);
    if (storage === undefined) return undefined;
    const node = createNode({ id, settings: this.core, storage });
    const tickMs = this.settings.baseTickMs * (1 + this.random.unit() / 100);
    const seat = { id, storage, peer: new TikvPeer(node, this.settings, startedMs), tickMs, clocked: false };
    this.seats.set(id, seat);
    this.wind(seat, tickInMs);
    this.checkStale(seat, staleInMs);
    return seat;
  }

  private later(delayMs: number, seat: Seat, task: () => void): void {
    if (!Number.isFinite(delayMs)) return;
    const at = ++this.scheduled;
    this.tasks.set(at, () => {
      // Not what its store's process of before was to do.
      if (this.seats.get(seat.id) === seat) this.act(seat, task);
    });
    this.queue.push(this.nowMs + delayMs, at);
  }

  private wind(seat: Seat, inMs: number): void {
    if (seat.clocked || this.settings.baseTickMs <= 0) return;
    seat.clocked = true;
    this.later(inMs, seat, () => {
      seat.clocked = false;
      seat.peer.baseTick(this.nowMs);
    });
  }

  private checkStale(seat: Seat, inMs: number): void {
    const { staleCheckMs } = this.settings;
    if (staleCheckMs <= 0) return;
    this.later(inMs, seat, () => {
      seat.peer.staleTick(this.nowMs);
      this.checkStale(seat, staleCheckMs);
    });
  }

  /** Does it, then writes, sends and applies what the peer wants done. */
  private act(seat: Seat, task: () => void): void {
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
    if (peer.ticking) this.wind(seat, seat.tickMs);
  }

  /** Raft's safety, checked on every leader. */
  private checkLeader({ id, peer }: Seat): void {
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
