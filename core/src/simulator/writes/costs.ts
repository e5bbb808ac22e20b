/**
 * Computes what a written byte costs a store. It uses the sizing formulas, so a plan's overrides affect the
 * simulation just as they affect the `size` command.
 */

import { cached } from '../../base/collections/maps';
import { gib } from '../../base/units/factors';
import type { Sheet } from '../../engines/formula/sheet';
import { regionCeiling } from '../../model/capacity/limit/hot-region';
import { physicalSheetOf } from '../../model/description/data';
import type { Description } from '../../model/description/describe';
import { storedSizeOf } from '../../model/disks/account/store-disks';
import { storageInputs } from '../../model/sizing/storage-inputs';
import { typicalStoreSettings } from '../../model/sizing/typical-settings';
import { StoreFiles } from './store-files';

/** RocksDB's levels are recomputed each time that a store has grown by this factor. */
const levelStep = 1.25;

export class Costs {
  readonly sheet: Sheet;
  /** The data at the start: one copy before compression, with its old versions. */
  readonly dataBytes: number;
  /** Bytes on a disk for each byte of a copy. */
  readonly diskPerByte: number;
  /** True if the simulation counts the Raft log and the memtables. A measured or stated size includes them already. */
  readonly addsOverhead: boolean;
  /**
   * The description's size of a copy, divided by the size here. The description counts the Raft log and a measured
   * placeholder file as a part of the copies. Neither grows with the data, so the simulation keeps them apart.
   */
  readonly describedScale: number;
  /**
   * The limits on pending compaction bytes. TiKV refuses some writes above the soft limit, and all above the hard
   * limit.
   */
  readonly backlog: { readonly softBytes: number; readonly hardBytes: number };
  /** The sizes of a store's Raft log and memtables. */
  readonly files: StoreFiles;
  private readonly diskTrafficCache = new Map<number, number>();

  constructor(private readonly described: Description) {
    const { data, demand } = described;
    const { subject } = demand;
    const { raftLogBytes, growingShare } = storedSizeOf(described);
    this.sheet = physicalSheetOf(demand);
    // Without an amount of data the formula has no value. The fallback is the typical compression ratio times the
    // space amplification, with TiKV's defaults.
    this.diskPerByte = this.figure('disk_per_byte') * growingShare || 0.4 * 1.11;
    this.addsOverhead = raftLogBytes > 0;
    const describedBytes = data.regions * data.copyBytes;
    // The fill of a scenario replaces the measured size, so all of it counts as data.
    const copyBytes = describedBytes * (data.isReplaced ? 1 : growingShare);
    this.dataBytes = this.addsOverhead
      ? this.figure('data') + this.figure('mvcc_garbage')
      : copyBytes / this.diskPerByte;
    this.describedScale = describedBytes / (this.dataBytes * this.diskPerByte) || 1;
    const settings = typicalStoreSettings(subject.cluster);
    this.files = new StoreFiles(
      settings,
      this.figure('log_file_size'),
      this.figure('raft_engine_purge_threshold'),
      this.diskPerByte,
    );
    const { amount } = settings;
    const softBytes = amount('storage.flow-control.soft-pending-compaction-bytes-limit') || 192 * gib;
    const hardBytes = amount('storage.flow-control.hard-pending-compaction-bytes-limit') || 1024 * gib;
    this.backlog = { softBytes, hardBytes: Math.max(hardBytes, 1.01 * softBytes) };
  }

  /** Returns the middle value of a formula in its unit, or 0 if it has no value. */
  figure(name: string): number {
    return this.sheet.value(name)?.mid ?? 0;
  }

  /** Returns the disk traffic for each byte written to a store. A store with more data has more levels to compact. */
  diskTrafficPerByte(usedBytes: number): number {
    const { subject } = this.described.demand;
    const data = this.figure('data');
    const initialBytes = (data * subject.copies * this.diskPerByte) / subject.stores;
    // Round the store's growth down to a power of `levelStep`, so that results can be cached.
    let growth = 1;
    while (initialBytes > 0 && usedBytes > initialBytes * growth * levelStep) growth *= levelStep;
    return cached(this.diskTrafficCache, growth, () => {
      if (growth === 1) return this.figure('disk_work');
      // Model the larger store by spreading the same data over fewer stores.
      const { given: inputs } = storageInputs({ ...subject, stores: subject.stores / growth });
      return this.sheet.with(inputs).value('disk_work')?.mid ?? this.figure('disk_work');
    });
  }

  /** Returns the bytes of Raft log that `peers` peers keep, as in the formula `raft_log`. */
  raftLogBytes(peers: number): number {
    const bytesPerPeer = this.described.raftstore.logGcBytesLimit;
    return this.addsOverhead ? Math.min(peers * bytesPerPeer, this.figure('raft_engine_purge_threshold')) : 0;
  }

  /** The CPU seconds that a row or an index entry takes on all its stores together. */
  get keySeconds(): number {
    return (this.figure('tikv_key_cost') * this.figure('tikv_cpu_error')) / 1e6;
  }

  /** Returns the most bytes per second that one Region can accept in entries of this size. */
  regionCeiling(entryBytes: number): number {
    return regionCeiling(this.sheet, entryBytes);
  }
}
