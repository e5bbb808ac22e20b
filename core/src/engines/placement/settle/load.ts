/**
 * Tracks how full every store is while the copies of a sample are placed. The measure is a score, which is higher for
 * a fuller store.
 */
import { mib } from '../../../base/units/factors';
import type { Config } from '../model/config';
import type { Store } from '../model/store';
import { regionScore } from '../score/region';

interface Scorer {
  /** Returns the score of a store after it has received `copies` copies of the sample. */
  scoreWith(copies: number): number;
}

/** The score of a store that should get no copies. It is higher than any normal score. */
const unwantedScore = 1e9;

/**
 * Scores a store whose final number of copies is known from a dump. The score is the fraction of those copies that the
 * store has received so far.
 */
class KnownCountScorer implements Scorer {
  constructor(private readonly wantedCopies: number) {}

  scoreWith(copies: number): number {
    return this.wantedCopies > 0 ? copies / this.wantedCopies : unwantedScore + copies;
  }
}

/**
 * Gives PD's region score for a store that has received some copies of the sample. Scores are computed on demand and
 * cached, and equal stores share one instance.
 */
class RegionScorer implements Scorer {
  private readonly scoreCache: number[] = [];

  constructor(
    private readonly store: Store,
    private readonly config: Config,
    private readonly copyMib: number,
  ) {}

  scoreWith(copies: number): number {
    const cached = this.scoreCache[copies];
    if (cached !== undefined) return cached;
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
    while (this.scoreCache.length < copies) this.scoreCache.push(this.scoreWith(this.scoreCache.length));
    this.scoreCache[copies] = score;
    return score;
  }
}

/** The number of sampled copies and the score of each store. */
export class SampleLoad {
  /** The number of sampled copies on each store, by store index. A smaller copy counts as a fraction. */
  readonly copies: Float64Array;
  /** The current score of each store. */
  readonly scores: Float64Array;
  private readonly scorers: readonly Scorer[];

  /**
   * `copyMib` is the size of the largest sampled copy. `peerCounts` is the known number of peers on each store. If it is
   * undefined, PD's region scores are used.
   */
  constructor(stores: readonly Store[], config: Config, copyMib: number, peerCounts?: readonly number[]) {
    this.copies = new Float64Array(stores.length);
    const scorersByKey = new Map<string, Scorer>();
    this.scorers = stores.map((store, storeIndex) => {
      if (peerCounts !== undefined) return new KnownCountScorer(peerCounts[storeIndex] ?? 0);
      const key = regionScoreKeyOf(store);
      const scorer = scorersByKey.get(key) ?? new RegionScorer(store, config, copyMib);
      scorersByKey.set(key, scorer);
      return scorer;
    });
    this.scores = Float64Array.from(this.scorers, (scorer) => scorer.scoreWith(0));
  }

  add(storeIndex: number, copies: number): void {
    const count = Math.max(0, (this.copies[storeIndex] ?? 0) + copies);
    this.copies[storeIndex] = count;
    this.scores[storeIndex] = this.scoreAt(storeIndex, count);
  }

  /** Returns true if moving one copy from `from` to `to` improves the balance. */
  isWorthMoving(from: number, to: number): boolean {
    return this.scoreAt(to, (this.copies[to] ?? 0) + 1) < (this.scores[from] ?? 0);
  }

  private scoreAt(storeIndex: number, copies: number): number {
    const scorer = this.scorers[storeIndex];
    if (scorer === undefined) return 0;
    const whole = Math.floor(copies);
    const score = scorer.scoreWith(whole);
    return whole === copies ? score : score + (copies - whole) * (scorer.scoreWith(whole + 1) - score);
  }
}

/** Returns a key of all inputs of the region score. Stores with equal keys are interchangeable for balancing. */
export function regionScoreKeyOf(store: Store): string {
  return [
    store.regionWeight,
    store.capacityBytes,
    store.availableBytes,
    store.averageAvailableBytes,
    store.usedBytes,
    store.regionSizeMib,
  ].join(' ');
}
