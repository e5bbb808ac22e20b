import { groupBy } from '#core/base/collections/maps';
import { type RandomStream, randomStream } from '#core/base/random';
import { MessageType, type RaftMessage } from '#core/engines/raft/message';
import type { Weather } from './scenario';

/** One copy of a message, and when it arrives. */
export interface Delivery {
  readonly delay: number;
  readonly arrives: boolean;
}

const lost: readonly Delivery[] = [{ delay: 1, arrives: false }];

/** Appends to one member that leave together and may still overtake one another. */
export const shuffledMost = 8;

/** Loses, doubles, delays and thereby reorders messages; nothing sets out across a cut. Each sender has its own chance. */
export class Network {
  private readonly chances: readonly RandomStream[];
  /** From whom to whom nothing passes: bit `to` of the number at `from`. */
  private cuts: number[];
  /** Who cuts heals first, so that this number tells whether a cut is still the last one. */
  heals = 0;
  private calmed = false;
  /** The delays of the appends that are about to leave in a burst. */
  private readonly bursts = new Map<RaftMessage, number>();

  constructor(
    seed: number,
    nodes: number,
    public weather: Weather,
  ) {
    this.chances = Array.from({ length: nodes + 1 }, (_, id) => randomStream(seed, `network ${id}`));
    this.cuts = this.chances.map(() => 0);
  }

  /** All faults end: no cut from now on. */
  calm(): void {
    this.heal();
    this.calmed = true;
    this.weather = { lost: 0, doubled: 0, delay: 50 };
  }

  heal(): void {
    this.heals++;
    this.cuts = this.cuts.map(() => 0);
  }

  /** Nothing passes from one set of nodes to the other; sets are bits by id. */
  cut(from: number, to: number): void {
    if (this.calmed) return;
    this.cuts = this.cuts.map((cut, id) => (((from >> id) & 1) === 1 ? cut | to : cut));
  }

  open(from: number, to: number): void {
    this.cuts = this.cuts.map((cut, id) => (((from >> id) & 1) === 1 ? cut & ~to : cut));
  }

  isCut(from: number, to: number): boolean {
    return (((this.cuts[from] ?? 0) >> to) & 1) === 1;
  }

  /**
   * These messages of one sender leave now. A long burst of appends stays in order, as on the stream that etcd keeps to
   * each peer; any of them may still be lost or doubled. Raft counts on that for its speed: in a shuffled window nearly
   * every append is rejected, and each late acknowledgement between two rejections has the whole window sent again.
   * Sources: etcd-io/etcd rafthttp/peer.go, pick; etcd-io/raft tracker/progress.go, MaybeDecrTo.
   */
  announce(messages: readonly RaftMessage[]): void {
    if (messages.length <= shuffledMost) return;
    const appends = messages.filter(({ type }) => type === MessageType.App);
    for (const burst of groupBy(appends, ({ to }) => to).values()) {
      if (burst.length <= shuffledMost) continue;
      const delay = 1 + (this.chances[burst[0]?.from ?? 0]?.below(this.weather.delay) ?? 0);
      for (const message of burst) this.bursts.set(message, delay);
    }
  }

  send(message: RaftMessage): readonly Delivery[] {
    const { from, to, type } = message;
    const shared = this.bursts.get(message);
    this.bursts.delete(message);
    const chance = this.chances[from];
    if (chance === undefined) return [];
    const { weather } = this;
    if (this.isCut(from, to) || chance.below(1000) < weather.lost) return lost;
    const first = { delay: shared ?? 1 + chance.below(weather.delay), arrives: true };
    // A proposal that came twice would be two proposals: applications send them over ordered connections.
    if (type === MessageType.Prop || chance.below(1000) >= weather.doubled) return [first];
    return [first, { delay: (shared ?? 0) + 1 + chance.below(weather.delay * 2), arrives: true }];
  }
}
