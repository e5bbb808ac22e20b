/**
 * A list of stores sorted by score, with a cursor. The scores change as PD creates operators. Source: tikv/pd
 * pkg/schedule/schedulers/balance_leader.go, candidateStores.
 */
import type { Store } from '../model/store';

/** Scores that differ by no more than this count as equal. */
const scoreEpsilon = 1e-6;

interface Candidate {
  readonly store: Store;
  score: number;
}

export class CandidateStores {
  private readonly candidates: Candidate[];
  private readonly sign: 1 | -1;
  private cursor = 0;

  constructor(
    stores: readonly Store[],
    order: 'ascending' | 'descending',
    private readonly score: (store: Store) => number,
  ) {
    this.sign = order === 'ascending' ? 1 : -1;
    this.candidates = stores
      .map((store) => this.candidate(store))
      .sort((a, b) => (this.isBefore(a, b) ? -1 : 1));
  }

  get current(): Store | undefined {
    return this.candidates[this.cursor]?.store;
  }

  next(): void {
    this.cursor++;
  }

  /**
   * Returns the positions of the stores, for a later call of `sortAgain`. Call it before their scores change, because it
   * searches by score. A store that is not in the list gets the position of a store with a similar score, as in PD.
   */
  positionsOf(stores: readonly Store[]): readonly number[] {
    return this.current === undefined ? [] : stores.map((store) => this.positionOf(this.candidate(store)));
  }

  /** Scores `stores` again, and moves the entries at `positions` until they are in order. */
  sortAgain(stores: readonly Store[], positions: readonly number[]): void {
    for (const store of stores) {
      const candidate = this.candidates.find((entry) => entry.store === store);
      if (candidate !== undefined) candidate.score = this.score(store);
    }
    for (const position of positions) this.moveIntoOrder(position);
  }

  private candidate(store: Store): Candidate {
    return { store, score: this.score(store) };
  }

  /** Compares two candidates. On a tie the store with the larger id comes first, because it is newer. */
  private isBefore(a: Candidate, b: Candidate): boolean {
    const signedDifference = this.sign * (a.score - b.score);
    return Math.abs(signedDifference) <= scoreEpsilon ? a.store.id > b.store.id : signedDifference < 0;
  }

  private positionOf(candidate: Candidate): number {
    let low = 0;
    let high = this.candidates.length - 1;
    while (low < high) {
      const middle = (low + high) >> 1;
      const other = this.candidates[middle];
      if (other !== undefined && this.isBefore(other, candidate)) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  private moveIntoOrder(from: number): void {
    let position = from;
    const candidate = this.candidates[position];
    if (candidate === undefined) return;
    for (;;) {
      const after = this.candidates[position + 1];
      if (after === undefined || this.isBefore(candidate, after)) break;
      this.swap(position, ++position);
    }
    // Stop at position 1, because PD never moves a store into position 0 here. A store gets there only when the next
    // round builds a new list.
    for (;;) {
      const before = this.candidates[position - 1];
      if (position <= 1 || before === undefined || !this.isBefore(candidate, before)) break;
      this.swap(position, --position);
    }
  }

  private swap(a: number, b: number): void {
    const left = this.candidates[a];
    const right = this.candidates[b];
    if (left === undefined || right === undefined) return;
    this.candidates[a] = right;
    this.candidates[b] = left;
  }
}
