/** A store before and after a simulation. */

import type { CatchUp } from '../writes-result';

export type StoreState = 'Up' | 'Disconnected' | 'Down' | 'Offline' | 'Tombstone';

export interface StoreMoment {
  readonly state: StoreState;
  readonly leaders: number;
  readonly peers: number;
  readonly usedBytes: number;
}

export interface SimulatedStore {
  readonly address: string;
  readonly role: 'tikv' | 'tiflash' | 'tiflash-write' | 'tiflash-compute';
  readonly capacityBytes: number;
  /** No file gives the size of the disk, so its fill is not known. */
  readonly isCapacityAssumed?: true;
  /** What a dump shows on the disk besides the store's data. */
  readonly otherBytes?: number;
  /** Where several stores are on one disk: the address of the first. Each then has the whole disk as its capacity. */
  readonly sharedDisk?: string;
  /** With `sharedDisk`: the bytes of all its stores and other files together. */
  readonly diskBytes?: { readonly before: number; readonly after: number };
  readonly before: StoreMoment;
  readonly after: StoreMoment;
  /** The share of its Regions that are without a quorum at the end. Absent where none is. */
  readonly noQuorum?: number;
  /** When it crossed PD's low-space line, by default 80 %; null where it did not. */
  readonly fullAtMs: number | null;
  /** When it reached `storage.reserve-space`, where data is written and it does. */
  readonly refusesAtMs?: number;
  /** Where data is written and the store has returned; of all its returns together. */
  readonly catchUp?: CatchUp;
}
