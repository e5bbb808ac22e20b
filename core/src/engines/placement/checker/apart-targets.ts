/**
 * Provides a fast path for choosing the store of a new copy. The best possible location is one whose coarsest label
 * differs from that of every existing copy. The emptiest such store is usually the answer, so the others are not
 * scored.
 */
import { mapped } from '../../../base/collections/mapped';
import type { LocationCode } from '../location-codes';
import type { Peer, Region } from '../model/region';
import type { Store } from '../model/store';

export interface Candidate {
  readonly store: Store;
  readonly code: LocationCode;
  /** The region score. */
  readonly load: number;
}

interface Answer {
  readonly stores: readonly Store[];
  readonly ids: readonly number[];
}

/** The cache limit. A cluster has few regions or zones; if the coarsest label is the host, caching does not help. */
const maxAnswers = 64;

export class ApartTargets {
  private readonly candidates: readonly Candidate[];
  /** Cached answers, keyed by the coarsest label values of the existing copies. */
  private readonly answers = new Map<string, Answer>();

  /** `candidates` are ordered by id, and could all take a copy when the view was made. `hasRoom` is never cached. */
  constructor(
    candidates: readonly Candidate[],
    private readonly hasRoom: (store: Store) => boolean,
  ) {
    // A store without the coarsest label cannot be known to be apart from any other.
    this.candidates = candidates.filter(({ code }) => isKnown(code)).sort((a, b) => a.load - b.load);
  }

  /** Returns the emptiest stores that are apart from all of `taken`, ordered by id. Empty if a full search is needed. */
  find({ peers }: Region, taken: readonly LocationCode[]): readonly Store[] {
    if (taken.length === 0 || !taken.every(isKnown)) return [];
    const key = mapped(taken, (code) => code[0]).join();
    let known = this.answers.get(key);
    if (known === undefined || !known.stores.every(this.hasRoom)) {
      known = this.emptiest(taken, []);
      if (this.answers.size < maxAnswers) this.answers.set(key, known);
    }
    const { ids } = known;
    const isFree = !peers.some(({ storeId }) => ids.includes(storeId));
    return isFree ? known.stores : this.emptiest(taken, peers).stores;
  }

  private emptiest(taken: readonly LocationCode[], peers: readonly Peer[]): Answer {
    const stores: Store[] = [];
    let least = 0;
    for (const { store, code, load } of this.candidates) {
      if (stores.length > 0 && load > least) break;
      if (!this.hasRoom(store) || isAmong(taken, code)) continue;
      if (peers.some(({ storeId }) => storeId === store.id)) continue;
      stores.push(store);
      least = load;
    }
    return { stores, ids: mapped(stores, ({ id }) => id) };
  }
}

function isKnown(code: LocationCode): boolean {
  return (code[0] ?? 0) !== 0;
}

function isAmong(taken: readonly LocationCode[], code: LocationCode): boolean {
  for (let at = 0; at < taken.length; at++) if (taken[at]?.[0] === code[0]) return true;
  return false;
}
