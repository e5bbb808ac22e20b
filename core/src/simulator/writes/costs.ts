/** Computes what a written byte costs a store. It uses the formulas of `size`, so a plan's overrides affect both. */

import { cached } from '../../base/collections/maps';
import type { Sheet } from '../../engines/formula/sheet';
import { regionCeiling } from '../../model/capacity/limit/hot-region';
import type { Description } from '../../model/description/describe';
import { fillSheet } from '../../model/sizing/sheet';
import { storageInputs } from '../../model/sizing/storage-inputs';
import { usualStoreSettings } from '../../model/sizing/usual-settings';
import { StoreFiles } from './store-files';

const gib = 1024 ** 3;

/** The growth factor of a store after which RocksDB's levels are recomputed. */
const levelStep = 1.25;

export class Costs {
  readonly sheet: Sheet;
  /** The data at the start: one copy before compression, with its old versions. */
  readonly dataBytes: number;
  /** Bytes on a disk for each byte of a copy. */
  readonly diskPerByte: number;
  /** False if the fill of the disks was measured or stated, and so includes the Raft log, memtables and placeholder file. */
  readonly countsLog: boolean;
  /** The pending compaction bytes from which TiKV's flow control refuses some writes (soft), and all writes (hard). */
  readonly backlog: { readonly softBytes: number; readonly hardBytes: number };
  readonly files: StoreFiles;
  private readonly diskWorks = new Map<number, number>();

  constructor(private readonly cluster: Description) {
    const { data, demand } = cluster;
    const { subject } = demand;
    this.sheet =
      subject.plan?.profile?.value === 'textbook' ? fillSheet(subject, 'physical').sheet : demand.sheet;
    // Without an amount of data the formulas have no value. The fallback is their middle figures with TiKV's
    // defaults.
    this.diskPerByte = this.figure('disk_per_byte') || 0.4 * 1.11;
    const onDisk = data.regions * data.copyBytes;
    const planned = this.figure('storage_provisioned') / subject.replicas;
    this.countsLog = this.figure('raft_log') > 0 && Math.abs(onDisk - planned) < 0.01 * planned;
    this.dataBytes = this.countsLog
      ? this.figure('data') + this.figure('mvcc_garbage')
      : onDisk / this.diskPerByte;
    const settings = usualStoreSettings(subject.cluster);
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
  diskWork(usedBytes: number): number {
    const { subject } = this.cluster.demand;
    const data = this.figure('data');
    const atStart = (data * subject.copies * this.diskPerByte) / subject.stores;
    let growth = 1;
    while (atStart > 0 && usedBytes > atStart * growth * levelStep) growth *= levelStep;
    return cached(this.diskWorks, growth, () => {
      if (growth === 1) return this.figure('disk_work');
      const { given } = storageInputs({ ...subject, stores: subject.stores / growth });
      return this.sheet.with(given).value('disk_work')?.mid ?? this.figure('disk_work');
    });
  }

  /** Returns the bytes of Raft log that `peers` peers keep, as in the formula `raft_log`. */
  raftLogBytes(peers: number): number {
    const each = this.cluster.raftstore.logGcBytesLimit;
    return this.countsLog ? Math.min(peers * each, this.figure('raft_engine_purge_threshold')) : 0;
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
