/** Keeps the account of each store's disk during a simulation: what is taken, reserved and free. */

import { groupBy } from '../../base/collections/maps';
import { typicalFill } from '../../base/facts/assumed-fill';
import { assumedDiskBytes } from '../../model/description/data';
import type { Description } from '../../model/description/describe';
import { storeDisks } from '../../model/disks/account/store-disks';
import { fileSystemShareOf } from '../../model/sizing/reserve';
import { assumedCapacityOf } from './assumed-fill';
import type { StoreFigures } from './store-figures';

/** What the account reads from the simulated cluster. */
interface SimulatedStores {
  /** 1 for each store that is up. */
  readonly alive: Uint8Array;
  figuresOf(storeIndex: number): StoreFigures;
}

/** Stores are indexed as in the description. */
export class DiskSpace {
  /** For each store, the indexes of all stores on the same disk. */
  readonly storesOnDisk: readonly (readonly number[])[];
  /** For each store, the bytes that a dump shows on its disk besides the stores' data. */
  readonly otherBytes: readonly number[];
  /** For each store, the bytes with which a simulated failure has filled its disk. */
  private readonly foreignBytes = new Map<number, number>();

  constructor(
    private described: Description,
    private readonly world: SimulatedStores,
  ) {
    const { stores } = described;
    this.otherBytes = stores.map(({ node }) => storeDisks(described).get(node.id)?.otherBytes ?? 0);
    const byDisk = groupBy(stores.keys(), (storeIndex) => stores[storeIndex]?.disk);
    this.storesOnDisk = stores.map(({ disk }) => byDisk.get(disk) ?? []);
  }

  /** Applies new sizes to the same disks. */
  configure(described: Description): void {
    this.described = described;
  }

  /** Puts foreign data on a store's disk. */
  addForeign(storeIndex: number, bytes: number): void {
    this.foreignBytes.set(storeIndex, (this.foreignBytes.get(storeIndex) ?? 0) + bytes);
  }

  /** Deletes all foreign data from a store's disk. */
  removeForeign(storeIndex: number): void {
    this.foreignBytes.delete(storeIndex);
  }

  /** Returns the capacity of a store's disk, or an assumed capacity if it is unknown. */
  capacityOf(storeIndex: number): number {
    const store = this.described.stores[storeIndex];
    const knownBytes = store && (assumedCapacityOf(this.described, store) ?? store.store.capacityBytes);
    return knownBytes || Math.max(assumedDiskBytes, (store?.store.usedBytes ?? 0) / typicalFill.mid);
  }

  /** Returns the bytes of a store's data and of everything else on its disk. */
  takenBytes(storeIndex: number): number {
    return (
      this.world.figuresOf(storeIndex).usedBytes +
      (this.otherBytes[storeIndex] ?? 0) +
      (this.foreignBytes.get(storeIndex) ?? 0)
    );
  }

  /** Returns `takenBytes` as a share of the disk. */
  usedShare(storeIndex: number): number {
    return this.takenBytes(storeIndex) / this.capacityOf(storeIndex);
  }

  /** Returns the bytes that the file system is assumed to reserve on a store's disk. They are neither taken nor free. */
  reservedOn(storeIndex: number, diskBytes = this.capacityOf(storeIndex)): number {
    const { stores, demand } = this.described;
    return stores[storeIndex]?.node.role === 'tikv' ? fileSystemShareOf(demand.subject) * diskBytes : 0;
  }

  /** Returns the free bytes on a store's disk. The result is negative if the data does not fit. */
  freeBytes(storeIndex: number): number {
    const store = this.described.stores[storeIndex]?.store;
    const hasDump = this.described.dumps.includes('store');
    // With a dump, subtract only the growth from its free space. Otherwise subtract all files from the capacity.
    let free = (hasDump ? store?.availableBytes : store?.capacityBytes) ?? 0;
    for (const sharer of this.storesOnDisk[storeIndex] ?? []) {
      const usedBefore = hasDump ? (this.described.stores[sharer]?.store.usedBytes ?? 0) : 0;
      const other = hasDump ? 0 : (this.otherBytes[sharer] ?? 0);
      free -= this.fileBytesOf(sharer, storeIndex) - usedBefore + other;
    }
    return (
      free - (this.foreignBytes.get(storeIndex) ?? 0) - this.reservedOn(storeIndex, store?.capacityBytes)
    );
  }

  /**
   * Returns the bytes of a store's files, from the viewpoint of the store `seenBy` on the same disk. A down store
   * cannot delete files, so for a live `seenBy` its files never shrink below their initial size.
   */
  fileBytesOf(storeIndex: number, seenBy: number): number {
    const isKept = this.world.alive[storeIndex] === 0 && this.world.alive[seenBy] === 1;
    const keptBytes = isKept ? (this.described.stores[storeIndex]?.store.usedBytes ?? 0) : 0;
    return Math.max(keptBytes, this.world.figuresOf(storeIndex).usedBytes);
  }

  /** Returns the space that a store reports to PD. Both figures are 0 if its disk is unknown. */
  reportedBy(storeIndex: number): { readonly capacityBytes: number; readonly availableBytes: number } {
    const store = this.described.stores[storeIndex];
    const assumedBytes = store && assumedCapacityOf(this.described, store);
    const capacityBytes = assumedBytes ?? store?.store.capacityBytes ?? 0;
    const freeBytes = assumedBytes
      ? assumedBytes - this.takenBytes(storeIndex) - this.reservedOn(storeIndex)
      : this.freeBytes(storeIndex);
    return { capacityBytes, availableBytes: capacityBytes && Math.max(0, freeBytes) };
  }
}
