/**
 * Keeps stores sorted by a score that changes as operators are created, with a cursor into the list. Source: tikv/pd
 * pkg/schedule/schedulers/balance_leader.go, candidateStores.
 */
import type { Store } from '../model/store';

const sameScore = 1e-6;

interface Candidate {
  readonly store: Store;
  score: number;
}

export class CandidateStores {
  private readonly stores: Candidate[];
  private readonly sign: 1 | -1;
  private index = 0;

  constructor(
    stores: readonly Store[],
    order: 'ascending' | 'descending',
    private readonly score: (store: Store) => number,
  ) {
    this.sign = order === 'ascending' ? 1 : -1;
    this.stores = stores.map((store) => this.candidate(store)).sort((a, b) => (this.isBefore(a, b) ? -1 : 1));
  }

  get current(): Store | undefined {
    return this.stores[this.index]?.store;
  }

  next(): void {
    this.index++;
  }

  /** Returns the positions of stores; call it before their scores change. An absent store gets a neighbour's position. */
  positionsOf(stores: readonly Store[]): readonly number[] {
    return this.current === undefined ? [] : stores.map((store) => this.positionOf(this.candidate(store)));
  }

  /** Scores `stores` again, and moves the entries at `positions` to their new places. */
  resort(stores: readonly Store[], positions: readonly number[]): void {
    for (const store of stores) {
      const candidate = this.stores.find((one) => one.store === store);
      if (candidate !== undefined) candidate.score = this.score(store);
    }
    for (const position of positions) this.resortAt(position);
  }

  private candidate(store: Store): Candidate {
    return { store, score: this.score(store) };
  }

  /** Compares two candidates. On a tie the store with the larger id comes first, because it is newer. */
  private isBefore(a: Candidate, b: Candidate): boolean {
    const further = this.sign * (a.score - b.score);
    return Math.abs(further) <= sameScore ? a.store.id > b.store.id : further < 0;
  }

  private positionOf(store: Candidate): number {
    let low = 0;
    let high = this.stores.length - 1;
    while (low < high) {
      const middle = (low + high) >> 1;
      const other = this.stores[middle];
      if (other !== undefined && this.isBefore(other, store)) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  private resortAt(from: number): void {
    let at = from;
    const store = this.stores[at];
    if (store === undefined) return;
    for (;;) {
      const after = this.stores[at + 1];
      if (after === undefined || this.isBefore(store, after)) break;
      this.swap(at, ++at);
    }
    // PD never moves a store into the first position; the sort of the next round does that.
    for (;;) {
      const before = this.stores[at - 1];
      if (at <= 1 || before === undefined || !this.isBefore(store, before)) break;
      this.swap(at, --at);
    }
  }

  private swap(a: number, b: number): void {
    const left = this.stores[a];
    const right = this.stores[b];
    if (left === undefined || right === undefined) return;
    this.stores[a] = right;
    this.stores[b] = left;
  }
}
