/** Tracks the region score of every store while the copies of a sample are placed. */
import type { Config } from '../model/config';
import type { Store } from '../model/store';
import { regionScore } from '../score/region';

const mib = 1024 ** 2;

interface Scored {
  at(copies: number): number;
}

/** A score higher than that of any store that should have copies. */
const untouched = 1e9;

/** Scores a store with a known number of copies by the fraction that it has received. A store with 0 receives none. */
class Filling implements Scored {
  constructor(private readonly wanted: number) {}

  at(copies: number): number {
    return this.wanted > 0 ? copies / this.wanted : untouched + copies;
  }
}

/** Scores the stores of one kind by their number of copies. Scores are computed on demand and cached. */
class Scores implements Scored {
  private readonly known: number[] = [];

  constructor(
    private readonly store: Store,
    private readonly config: Config,
    private readonly copyMib: number,
  ) {}

  at(copies: number): number {
    const known = this.known[copies];
    if (known !== undefined) return known;
    const { store, copyMib } = this;
    const bytes = copies * copyMib * mib;
    const availableBytes = Math.max(0, store.availableBytes - bytes);
    const filled: Store = {
      ...store,
      regionCount: store.regionCount + copies,
      regionSizeMib: store.regionSizeMib + copies * copyMib,
      usedBytes: store.usedBytes + bytes,
      availableBytes,
      averageAvailableBytes: availableBytes,
    };
    const score = regionScore(filled, this.config, 0);
    // Fill the earlier entries, because V8 is slower on sparse arrays.
    while (this.known.length < copies) this.known.push(this.at(this.known.length));
    this.known[copies] = score;
    return score;
  }
}

export class Load {
  /** The number of sampled copies on each store, and the resulting scores. */
  readonly copies: Int32Array;
  readonly scores: Float64Array;
  private readonly kinds: readonly Scored[];

  /** `peers` is the known number of peers on each store. If it is undefined, PD's region scores are used. */
  constructor(stores: readonly Store[], config: Config, copyMib: number, peers?: readonly number[]) {
    this.copies = new Int32Array(stores.length);
    const kinds = new Map<string, Scored>();
    this.kinds = stores.map((store, at) => {
      if (peers !== undefined) return new Filling(peers[at] ?? 0);
      const key = kindOf(store);
      const kind = kinds.get(key) ?? new Scores(store, config, copyMib);
      kinds.set(key, kind);
      return kind;
    });
    this.scores = Float64Array.from(this.kinds, (kind) => kind.at(0));
  }

  add(storeIndex: number, copies: 1 | -1): void {
    const count = (this.copies[storeIndex] ?? 0) + copies;
    this.copies[storeIndex] = count;
    this.scores[storeIndex] = this.scoreAt(storeIndex, count);
  }

  /** Returns true if moving one copy from `from` to `to` improves the balance. */
  isWorthMoving(from: number, to: number): boolean {
    return this.scoreAt(to, (this.copies[to] ?? 0) + 1) < (this.scores[from] ?? 0);
  }

  private scoreAt(storeIndex: number, copies: number): number {
    return this.kinds[storeIndex]?.at(copies) ?? 0;
  }
}

/** Returns a key of all inputs of the region score. Stores with equal keys are interchangeable for balancing. */
export function kindOf(store: Store): string {
  return [
    store.regionWeight,
    store.capacityBytes,
    store.availableBytes,
    store.averageAvailableBytes,
    store.usedBytes,
    store.regionSizeMib,
  ].join(' ');
}
