/** Models the disk of one store under writes: its Raft log, its memtables, its reserve, and its bandwidth. */

import { ordinarySsd } from '../../base/facts/hardware';
import type { Description } from '../../model/description/describe';
import { knowsFill } from '../../model/description/fill';
import type { Node } from '../../model/description/nodes';
import type { World } from '../pd/world';
import { Compaction, type DiskTraffic } from './compaction';
import type { Costs } from './costs';

/** The share of its disk that a full store must have free beyond the reserve to write again. It prevents flapping. */
const roomToResume = 0.005;

/** The share of the reserve that is a placeholder file. Source: tikv/tikv components/server/src/common.rs. */
const placeholderShare = 0.2;

/** Half the cores that TiDB's documentation asks of a test machine. */
const fewCores = 4;

export class Disk {
  readonly compaction: Compaction;
  readonly isTikv: boolean;
  /** Whether the disk has reached `storage.reserve-space`, and when it first refused writes. */
  isFull = false;
  refusesAtMs: number | undefined;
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
  traffic: DiskTraffic = { capacity: Number.POSITIVE_INFINITY, work: 1, promptWork: 1 };
  /** The bandwidth in bytes per second. Infinite if no file states it. */
  private readonly bandwidth: number;
  /** The reserved space. Undefined if the fill of the disk is not known. */
  private readonly reserveBytes: number | undefined;
  /** The bytes of its Regions that the store had no room for, by which it lags behind the other stores. */
  private refusedBytes = 0;
  private readonly atStart: { readonly bytes: number; readonly logBytes: number };
  private wantedBytes = Number.POSITIVE_INFINITY;

  constructor(
    private readonly world: World,
    readonly place: number,
    cluster: Description,
    private readonly costs: Costs,
  ) {
    const node = cluster.stores[place]?.node;
    const { diskBytesPerSecond, iops = Number.POSITIVE_INFINITY } =
      cluster.hardware.get(node?.id ?? '') ?? {};
    const { disk } = cluster.stores[place] ?? {};
    const bytes = world.copiesBytesOn(place);
    this.atStart = {
      bytes,
      logBytes: Math.min(costs.raftLogBytes(world.momentOf(place).peers), bytes / costs.diskPerByte),
    };
    this.isTikv = node?.role === 'tikv';
    this.cores = (node?.role === 'tikv' ? coresOf(cluster, node) : undefined) ?? Number.POSITIVE_INFINITY;
    this.storesOnMachine = cluster.stores.filter((other) => other.node.machine === node?.machine).length || 1;
    this.compaction = new Compaction(costs.backlog);
    // Clouds count 256 KiB of a long write as one operation.
    const speed = Math.min(diskBytesPerSecond ?? Number.POSITIVE_INFINITY, iops * 256 * 1024);
    this.bandwidth = this.isTikv
      ? speed / cluster.stores.filter((other) => other.disk === disk).length
      : Number.POSITIVE_INFINITY;
    const full = cluster.diskReserve({ capacityBytes: world.capacityOf(place), availableBytes: 0 });
    this.reserveBytes = this.isTikv && knowsFill({ cluster }) ? (full?.reserveBytes ?? 0) : undefined;
  }

  /** The bytes that the store can still take. Infinite if that is not known. */
  get roomBytes(): number {
    return this.reserveBytes === undefined
      ? Number.POSITIVE_INFINITY
      : this.world.freeBytes(this.place) - this.reserveBytes;
  }

  /** The share of the disk that is in use, by this store and by everything else. */
  get fill(): number {
    const { world, place } = this;
    return this.reserveBytes === undefined
      ? world.usedShare(place)
      : 1 - world.freeBytes(place) / world.capacityOf(place);
  }

  /** Returns the size of the Raft log and memtables after `writtenBytes`. The kept log never exceeds the data. */
  private overheadBytes(writtenBytes: number): number {
    const { world, place, costs, atStart } = this;
    if (!this.isTikv || !costs.countsLog) return 0;
    const grown = Math.max(0, world.copiesBytesOn(place) - atStart.bytes) / costs.diskPerByte;
    const kept = Math.min(costs.raftLogBytes(world.momentOf(place).peers), atStart.logBytes + grown);
    return (
      costs.files.logBytes(kept, atStart.logBytes + writtenBytes) + costs.files.memtableBytes(writtenBytes)
    );
  }

  /**
   * Returns a lower bound of the seconds until `roomBytes`, but at least `leastBytes`, are used. The store writes
   * `rate` bytes per second, and its copies grow by `growth` bytes per second on disk.
   */
  secondsToFill(roomBytes: number, leastBytes: number, rate: number, growth: number): number {
    const toCome = this.overheadBytes(Number.POSITIVE_INFINITY) - this.overheadBytes(this.writtenBytes);
    if (toCome === 0) return Math.max(roomBytes, leastBytes) / growth;
    // In the worst case each byte goes to both the log and a memtable, and a new log file is opened.
    const soonest = Math.max(roomBytes - this.costs.files.fileBytes, leastBytes) / (growth + 2 * rate);
    return roomBytes > toCome ? Math.max(soonest, (roomBytes - toCome) / growth) : soonest;
  }

  /** Updates what is on the disk besides the copies. `missedBytes` is the data that the store missed while it was down. */
  measure(missedBytes: number): void {
    const { world, place, costs, reserveBytes = 0 } = this;
    const files =
      this.isTikv && costs.countsLog && world.peersOn(place) > 0
        ? this.overheadBytes(this.writtenBytes) + reserveBytes * placeholderShare
        : 0;
    world.extraBytes[place] = files - missedBytes;
    const wanted = world.momentOf(place).usedBytes;
    const room = this.roomBytes;
    // Only new bytes can be refused. Existing data stays, even if something else has filled the disk.
    this.refusedBytes = Math.max(0, Math.min(-room, this.refusedBytes + wanted - this.wantedBytes));
    this.wantedBytes = wanted;
    world.extraBytes[place] = files - missedBytes - this.refusedBytes;
    this.isFull =
      world.peersOn(place) > 0 && room <= (this.isFull ? roomToResume * world.capacityOf(place) : 0);
  }

  /** Updates `traffic`. `slowness` is the factor by which the disk is slowed, and `reads` is in bytes per second. */
  load(slowness: number, reads: number): void {
    const { costs, world, place } = this;
    const bandwidth = this.bandwidth / slowness;
    if (!Number.isFinite(bandwidth)) return;
    const work = costs.diskWork(world.momentOf(place).usedBytes);
    this.traffic = {
      capacity: Math.max(bandwidth / 10, bandwidth - reads - this.snapshotRate),
      work,
      promptWork: Math.min(work, costs.figure('log_work') + costs.figure('flush_work')),
    };
  }

  /** Updates `mayBeTooSlow` for a load of `rate` bytes per second that needs `cores`. */
  carry(rate: number, cores: number): void {
    const lacksCores = !Number.isFinite(this.cores) && cores > fewCores;
    const lacksBandwidth =
      !Number.isFinite(this.bandwidth) && rate * this.costs.figure('disk_work') > ordinarySsd.bandwidth;
    this.mayBeTooSlow ||= this.isTikv && (lacksCores || lacksBandwidth);
  }

  /** Returns the bytes per second that are left for snapshots beside these writes, but at least half of the bandwidth. */
  spareBeside(rate: number): number {
    return Math.max(this.bandwidth / 2, this.bandwidth - rate * this.traffic.work);
  }
}

/** Returns a store's cores. Stores on one machine, or on one NUMA node, share its cores equally. */
function coresOf({ hardware, stores }: Description, node: Node): number | undefined {
  const sameMachine = stores.filter((other) => other.node.machineName === node.machineName);
  const parts = (hardware.get(node.id)?.cores ?? []).map(({ key, cores }) => {
    const users = sameMachine.filter((other) =>
      hardware.get(other.node.id)?.cores.some((pool) => pool.key === key),
    );
    return key === undefined ? cores : cores / Math.max(1, users.length);
  });
  return parts.length === 0 ? undefined : Math.min(...parts);
}
