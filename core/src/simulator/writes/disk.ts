/**
 * Models the disk of one store under writes: its Raft log, its memtables, its bandwidth, and its reserve (the space
 * that `storage.reserve-space` keeps free).
 */

import { ordinarySsd } from '../../base/facts/hardware';
import type { Description } from '../../model/description/describe';
import type { Node } from '../../model/description/nodes';
import { knowsFill } from '../../model/disks/account/known-fill';
import { diskLimitsOf } from '../../model/disks/account/limits';
import { storeDisks, storedSizeOf } from '../../model/disks/account/store-disks';
import { isMostlyLog } from '../../model/disks/kept-log';
import { diskSpeed } from '../../model/sizing/store-speeds';
import type { World } from '../pd/world';
import { Compaction, type DiskTraffic } from './compaction';
import type { Costs } from './costs';

/** A full store writes again once this share of its disk is free beyond the reserve. The margin prevents flapping. */
const freeShareToResume = 0.005;

/** The cores of a small machine: half of what TiDB's documentation asks of a test machine. */
const smallMachineCores = 4;

export class SimulatedDisk {
  readonly compaction: Compaction;
  readonly isTikv: boolean;
  /** True if only the reserve is left, so that the store refuses writes. */
  isFull = false;
  /** The time at which the store first refused writes. */
  refusesAtMs: number | undefined;
  /** The most bytes of Raft log that the store has kept for absent stores. */
  peakKeptLogBytes = 0;
  /** Whether that log was the main cause when the disk first became low on space, and when it first became full. */
  readonly blamesLog: { lowSpace?: boolean; full?: boolean } = {};
  /** Bytes that snapshots have read and written since the last step. */
  snapshotBytes = 0;
  /** The snapshot bytes per second during the previous step. */
  snapshotRate = 0;
  /** Bytes of inserts and updates that the store has taken, before compression. */
  writtenBytes = 0;
  /**
   * True if no file gives the cores or the bandwidth, and the writes would overload a small machine with an ordinary
   * SSD.
   */
  mayBeTooSlow = false;
  /** The store's share of the machine's cores. Infinite if no file states them. */
  readonly cores: number;
  /** The number of stores on the machine, including this one. */
  readonly storesOnMachine: number;
  /** The bandwidth that is left for writes, and the disk traffic that each written byte causes. */
  traffic: DiskTraffic = { capacity: Number.POSITIVE_INFINITY, trafficPerByte: 1, promptTrafficPerByte: 1 };
  /** The bandwidth in bytes per second. Infinite if no file states it. */
  private readonly bandwidth: number;
  /** The reserved space. Undefined if the fill of the disk is not known. */
  private readonly reserveBytes: number | undefined;
  /** The bytes that the store uses besides its copies and its overhead, and that no write changes. */
  private readonly fixedBytes: number;
  /** The bytes that the store refused for lack of room. It lags behind the other stores by this amount. */
  private refusedBytes = 0;
  /** The initial bytes of the store's copies and of its Raft log. */
  private readonly atStart: { readonly bytes: number; readonly logBytes: number };
  /** The bytes that the store would have used at the last measurement, if it had refused nothing. */
  private bytesIfNoneRefused = Number.POSITIVE_INFINITY;
  private keptLogBytes = 0;
  /** The used bytes at the first measurement. */
  private firstUsedBytes: number | undefined;

  constructor(
    private readonly world: World,
    readonly storeIndex: number,
    described: Description,
    private readonly costs: Costs,
  ) {
    const node = described.stores[storeIndex]?.node;
    const { diskBytesPerSecond, iops } = described.hardware.get(node?.id ?? '') ?? {};
    const bytes = world.copiesBytesOn(storeIndex);
    this.atStart = {
      bytes,
      logBytes: Math.min(costs.raftLogBytes(world.figuresOf(storeIndex).peers), bytes / costs.diskPerByte),
    };
    this.isTikv = node?.role === 'tikv';
    this.cores = (node?.role === 'tikv' ? coresOf(described, node) : undefined) ?? Number.POSITIVE_INFINITY;
    this.storesOnMachine =
      described.stores.filter((other) => other.node.machine === node?.machine).length || 1;
    this.compaction = new Compaction(costs.backlog);
    this.bandwidth = this.isTikv ? diskSpeed(diskBytesPerSecond, iops) : Number.POSITIVE_INFINITY;
    const { reserveBytes } = diskLimitsOf(described, world.space.capacityOf(storeIndex));
    this.reserveBytes = this.isTikv && knowsFill({ described }) ? reserveBytes : undefined;
    this.fixedBytes = this.fixedBytesOf(described, node?.id ?? '');
  }

  /** Returns the bytes that make the store start with the fill of its account. */
  private fixedBytesOf(described: Description, id: string): number {
    const { costs, atStart, isTikv, reserveBytes } = this;
    const { placeholderBytes = 0 } = (reserveBytes !== undefined && storeDisks(described).get(id)) || {};
    const restBytes = (costs.describedScale - 1) * atStart.bytes;
    // With a dump, the simulation adds only the changes to the store's own figure.
    const startsFromDump = described.dumps.includes('store');
    if (!isTikv) return startsFromDump ? -restBytes : 0;
    if (!storedSizeOf(described).includesPlaceholder) return placeholderBytes;
    return startsFromDump ? 0 : restBytes;
  }

  /** The bytes that the store can still take. Infinite if that is not known. */
  get roomBytes(): number {
    return this.reserveBytes === undefined
      ? Number.POSITIVE_INFINITY
      : this.world.space.freeBytes(this.storeIndex) - this.reserveBytes;
  }

  /** The share of the disk that is in use, by this store and by everything else. */
  get fill(): number {
    const { world, storeIndex } = this;
    return this.reserveBytes === undefined
      ? world.space.usedShare(storeIndex)
      : 1 -
          (world.space.freeBytes(storeIndex) + world.space.reservedOn(storeIndex)) /
            world.space.capacityOf(storeIndex);
  }

  /** Returns the size of the Raft log and memtables once the store has written `writtenBytes`. */
  private overheadBytes(writtenBytes: number): number {
    const { world, storeIndex, costs, atStart } = this;
    if (!this.isTikv || !costs.addsOverhead) return 0;
    const grownBytes = Math.max(0, world.copiesBytesOn(storeIndex) - atStart.bytes) / costs.diskPerByte;
    // The Raft log that the store keeps is never larger than its data.
    const keptLogBytes = Math.min(
      costs.raftLogBytes(world.figuresOf(storeIndex).peers),
      atStart.logBytes + grownBytes,
    );
    return (
      costs.files.logBytes(keptLogBytes, atStart.logBytes + writtenBytes) +
      costs.files.memtableBytes(writtenBytes)
    );
  }

  /**
   * Returns a lower bound on the seconds until `roomBytes` are used up. If the room is less than `minBytes`, it
   * counts as `minBytes`. The store writes `rate` bytes per second, and its copies and the log that it keeps
   * for absent stores grow by `growth` bytes per second on disk.
   */
  secondsToFill(roomBytes: number, minBytes: number, rate: number, growth: number): number {
    const futureOverhead =
      this.overheadBytes(Number.POSITIVE_INFINITY) - this.overheadBytes(this.writtenBytes);
    if (futureOverhead === 0) return Math.max(roomBytes, minBytes) / growth;
    // In the worst case each byte goes to both the log and a memtable, and a new log file is opened.
    const soonest = Math.max(roomBytes - this.costs.files.fileBytes, minBytes) / (growth + 2 * rate);
    return roomBytes > futureOverhead ? Math.max(soonest, (roomBytes - futureOverhead) / growth) : soonest;
  }

  /**
   * Updates what is on the disk besides the copies. `missedBytes` is the data that the store missed while it was down,
   * and `keptLogBytes` is the Raft log that it keeps for absent stores.
   */
  measure(missedBytes: number, keptLogBytes: number): void {
    const { world, storeIndex, costs } = this;
    this.keptLogBytes = this.isTikv ? keptLogBytes : 0;
    this.peakKeptLogBytes = Math.max(this.peakKeptLogBytes, this.keptLogBytes);
    // TiFlash's copies have the size of the description, because none of it is kept apart.
    const variableBytes = this.isTikv
      ? this.overheadBytes(this.writtenBytes) + keptLogBytes
      : (costs.describedScale - 1) * world.copiesBytesOn(storeIndex);
    const overhead = world.peersOn(storeIndex) > 0 ? variableBytes + this.fixedBytes : 0;
    world.extraBytes[storeIndex] = overhead - missedBytes;
    const bytesIfNoneRefused = world.figuresOf(storeIndex).usedBytes;
    const room = this.roomBytes;
    // The store refuses the bytes that do not fit. The refused amount can grow only by what is new since the last
    // measurement, because existing data stays even if something else fills the disk.
    this.refusedBytes = Math.max(
      0,
      Math.min(-room, this.refusedBytes + bytesIfNoneRefused - this.bytesIfNoneRefused),
    );
    this.bytesIfNoneRefused = bytesIfNoneRefused;
    world.extraBytes[storeIndex] = overhead - missedBytes - this.refusedBytes;
    this.isFull =
      world.peersOn(storeIndex) > 0 &&
      room <= (this.isFull ? freeShareToResume * world.space.capacityOf(storeIndex) : 0);
  }

  /** Updates `blamesLog`. Call it once PD has the figures of the last measurement. */
  noteCause(): void {
    const { world, storeIndex, blamesLog } = this;
    this.firstUsedBytes ??= this.bytesIfNoneRefused;
    const isLog = isMostlyLog(this.keptLogBytes, this.bytesIfNoneRefused - this.firstUsedBytes);
    if (world.isFull(storeIndex)) blamesLog.lowSpace ??= isLog;
    if (this.isFull) blamesLog.full ??= isLog;
  }

  /** Updates `traffic`. `slowness` is the factor by which the disk is slowed, and `reads` is in bytes per second. */
  updateTraffic(slowness: number, reads: number): void {
    const { costs, world, storeIndex } = this;
    const bandwidth = this.bandwidth / slowness;
    if (!Number.isFinite(bandwidth)) return;
    const trafficPerByte = costs.diskTrafficPerByte(world.figuresOf(storeIndex).usedBytes - this.fixedBytes);
    this.traffic = {
      capacity: Math.max(bandwidth / 10, bandwidth - reads - this.snapshotRate),
      trafficPerByte,
      // "Prompt" traffic comes from logs and flushes. Unlike compaction, it cannot be deferred.
      promptTrafficPerByte: Math.min(trafficPerByte, costs.figure('log_work') + costs.figure('flush_work')),
    };
  }

  /** Updates `mayBeTooSlow` for a load of `rate` bytes per second that needs `cores`. */
  checkSpeed(rate: number, cores: number): void {
    const lacksCores = !Number.isFinite(this.cores) && cores > smallMachineCores;
    const lacksBandwidth =
      !Number.isFinite(this.bandwidth) && rate * this.costs.figure('disk_work') > ordinarySsd.bandwidth;
    this.mayBeTooSlow ||= this.isTikv && (lacksCores || lacksBandwidth);
  }

  /**
   * Returns the bandwidth that is left for snapshots while the store writes `rate` bytes per second. Snapshots always
   * get at least half of the disk's bandwidth.
   */
  snapshotBandwidthBeside(rate: number): number {
    return Math.max(this.bandwidth / 2, this.bandwidth - rate * this.traffic.trafficPerByte);
  }
}

/** Returns a store's cores. Stores on one machine, or on one NUMA node, share its cores equally. */
function coresOf({ hardware, stores }: Description, node: Node): number | undefined {
  const sameMachine = stores.filter((other) => other.node.machineName === node.machineName);
  const coresByPool = (hardware.get(node.id)?.cores ?? []).map(({ key, cores }) => {
    const sharers = sameMachine.filter((other) =>
      hardware.get(other.node.id)?.cores.some((pool) => pool.key === key),
    );
    return key === undefined ? cores : cores / Math.max(1, sharers.length);
  });
  const limits = coresByPool.concat(hardware.get(node.id)?.requestCores ?? []);
  return limits.length === 0 ? undefined : Math.min(...limits);
}
