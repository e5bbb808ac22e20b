/**
 * Stores that could take a copy, the emptiest first. No store is further away than one whose coarsest location label has
 * another value than those of all copies, so that the first such store is mostly the answer, without a look at the rest.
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

/** A cluster has few regions or zones; where the coarsest label is the host there is no use in keeping answers. */
const maxAnswers = 64;

export class ApartTargets {
  private readonly candidates: readonly Candidate[];
  /** By the places that are taken. */
  private readonly answers = new Map<string, Answer>();

  /** In the order of their ids; all could take a copy when the view was made. `hasRoom` is asked anew each time. */
  constructor(
    candidates: readonly Candidate[],
    private readonly hasRoom: (store: Store) => boolean,
  ) {
    // Without the label a store is nowhere for sure.
    this.candidates = candidates.filter(({ code }) => isKnown(code)).sort((a, b) => a.load - b.load);
  }

  /** The emptiest that are apart from all of `taken`, in the order of their ids; none where that takes a closer look. */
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
