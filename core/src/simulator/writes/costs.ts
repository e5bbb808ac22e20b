/** What a written byte costs a store. The figures are those of `size`, so a plan that replaces a formula changes both. */

import { cached } from '../../base/collections/maps';
import type { Sheet } from '../../engines/formula/sheet';
import { regionCeiling } from '../../model/capacity/limit/hot-region';
import type { Description } from '../../model/description/describe';
import { fillSheet } from '../../model/sizing/sheet';
import { storageInputs } from '../../model/sizing/storage-inputs';
import { usualStoreSettings } from '../../model/sizing/usual-settings';
import { StoreFiles } from './store-files';

const gib = 1024 ** 3;

/** RocksDB's levels are worked out again when a store has grown by so much. */
const levelStep = 1.25;

export class Costs {
  readonly sheet: Sheet;
  /** The data at the start: one copy before compression, with its old versions. */
  readonly dataBytes: number;
  /** Bytes on a disk for each byte of a copy. */
  readonly diskPerByte: number;
  /** False where the fill of the disks was measured or stated: it then includes the Raft log, the memtables and the placeholder file. */
  readonly countsLog: boolean;
  /** TiKV's flow control: the bytes of pending compaction from which it refuses some writes, and all. */
  readonly backlog: { readonly softBytes: number; readonly hardBytes: number };
  readonly files: StoreFiles;
  private readonly diskWorks = new Map<number, number>();

  constructor(private readonly cluster: Description) {
    const { data, demand } = cluster;
    const { subject } = demand;
    this.sheet =
      subject.plan?.profile?.value === 'textbook' ? fillSheet(subject, 'physical').sheet : demand.sheet;
    // Without an amount of data the formulas have no value; these are their middle figures with TiKV's defaults.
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

  /** The middle value of a formula, in its unit; 0 where it has none. */
  figure(name: string): number {
    return this.sheet.value(name)?.mid ?? 0;
  }

  /** Bytes of disk traffic for each byte that a store takes. A store with more data has more levels to compact. */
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

  /** The Raft log that so many peers keep, as the formula `raft_log` has it. Bytes. */
  raftLogBytes(peers: number): number {
    const each = this.cluster.raftstore.logGcBytesLimit;
    return this.countsLog ? Math.min(peers * each, this.figure('raft_engine_purge_threshold')) : 0;
  }

  /** Seconds of CPU that a row or an index entry takes on all its stores together. */
  get keySeconds(): number {
    return (this.figure('tikv_key_cost') * this.figure('tikv_cpu_error')) / 1e6;
  }

  /** Bytes a second that one Region takes in entries of this size. */
  regionCeiling(entryBytes: number): number {
    return regionCeiling(this.sheet, entryBytes);
  }
}
