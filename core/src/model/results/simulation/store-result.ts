/** Describes a store before and after a simulation. */

import type { CatchUp } from './writes-result';

export type StoreState = 'Up' | 'Disconnected' | 'Down' | 'Offline' | 'Tombstone';

/** The state of a store at the start or at the end of a simulation. */
export interface StoreMoment {
  readonly state: StoreState;
  readonly leaders: number;
  readonly peers: number;
  readonly usedBytes: number;
}

export interface SimulatedStore {
  readonly address: string;
  /** For TiKV: the shortest name that no other TiKV has, such as its host label. */
  readonly name?: string;
  /** For TiKV: its coarsest failure domain that groups stores, such as `zone=z1`. */
  readonly location?: string;
  readonly role: 'tikv' | 'tiflash' | 'tiflash-write' | 'tiflash-compute';
  readonly capacityBytes: number;
  /** True if no file gives the size of the disk, so its fill is unknown. */
  readonly isCapacityAssumed?: true;
  /** The bytes that a dump shows on the disk besides the store's data. */
  readonly otherBytes?: number;
  /**
   * Set if several stores share a disk: the address of the first of them. Each store then has the whole disk as its
   * capacity.
   */
  readonly sharedDisk?: string;
  /** With `sharedDisk`: the total bytes of all stores and other files on the disk. */
  readonly diskBytes?: { readonly before: number; readonly after: number };
  readonly before: StoreMoment;
  readonly after: StoreMoment;
  /** The fraction of the store's Regions that have no quorum at the end. Absent if all have one. */
  readonly noQuorum?: number;
  /** The time at which the store crossed PD's low-space threshold, by default 80 %. Null if it did not. */
  readonly fullAtMs: number | null;
  /**
   * The time at which the free space fell to `storage.reserve-space`, so that the store refused writes. Present only
   * in a simulation with writes.
   */
  readonly refusesAtMs?: number;
  /**
   * How the store caught up on the writes that it missed while it was down, summed over all such periods. Present
   * only in a simulation with writes, if the store came back.
   */
  readonly catchUp?: CatchUp;
}
