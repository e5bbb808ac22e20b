/**
 * Models the compaction backlog of one store, and the flow control that reacts to it. Source: tikv/tikv
 * src/storage/txn/flow_controller/singleton_flow_controller.rs.
 */

import { naturalLog } from '../../engines/placement/natural-log';
import type { Costs } from './costs';

/** The bandwidth and the write amplification of a disk at one moment. */
export interface DiskTraffic {
  /** The bandwidth available for writes, in bytes per second, after subtracting reads and snapshots. */
  readonly capacity: number;
  /** The bytes of disk traffic for each written byte. */
  readonly trafficPerByte: number;
  /** The part of `trafficPerByte` for logs and flushes. Unlike compaction, this part cannot be deferred. */
  readonly promptTrafficPerByte: number;
}

/** Compaction reads each pending byte and writes it again. */
const trafficPerPendingByte = 2;

export class Compaction {
  /** Bytes that wait for compaction. */
  backlogBytes = 0;

  constructor(private readonly limits: Costs['backlog']) {}

  /**
   * Returns the share of `rate` bytes per second that the store accepts. A burst may exceed what the disk can sustain
   * until the backlog has built up. Between the soft and the hard limit, the refused share grows with the logarithm
   * of the backlog.
   */
  admitted(rate: number, { capacity, trafficPerByte, promptTrafficPerByte }: DiskTraffic): number {
    if (rate * trafficPerByte <= capacity) return 1;
    const { softBytes, hardBytes } = this.limits;
    const refused =
      naturalLog(Math.max(1, this.backlogBytes / softBytes)) / naturalLog(hardBytes / softBytes);
    // Admit at least the rate that the disk can sustain with compaction. Admit at most the rate at which logs and
    // flushes alone saturate the disk.
    return Math.min(
      capacity / (rate * promptTrafficPerByte),
      Math.max(1 - refused, capacity / (rate * trafficPerByte)),
    );
  }

  /** Updates the backlog after the store has written `rate` bytes per second for `seconds`. */
  advance(rate: number, disk: DiskTraffic, seconds: number): void {
    this.backlogBytes = Math.min(
      this.limits.hardBytes,
      Math.max(0, this.backlogBytes + growthOf(rate, disk) * seconds),
    );
  }

  /** Returns the seconds until flow control admits noticeably less at this rate. */
  secondsToChange(rate: number, disk: DiskTraffic): number {
    const { softBytes, hardBytes } = this.limits;
    const growth = growthOf(rate, disk);
    if (!(growth > 1e-3 * disk.capacity) || this.backlogBytes >= hardBytes) return Number.POSITIVE_INFINITY;
    // Nothing changes below the soft limit. Above it, a growth of 3 % is noticeable.
    return Math.max(softBytes - this.backlogBytes, 0.03 * softBytes, 0.03 * this.backlogBytes) / growth;
  }
}

/** Returns the bytes per second by which the backlog grows. The result is negative while it shrinks. */
function growthOf(rate: number, { capacity, trafficPerByte }: DiskTraffic): number {
  return (rate * trafficPerByte - capacity) / trafficPerPendingByte;
}
