/**
 * The compaction backlog of one store, and the flow control that answers it. Source: tikv/tikv
 * src/storage/txn/flow_controller/singleton_flow_controller.rs.
 */

import { naturalLog } from '../../engines/placement/natural-log';
import type { Costs } from './costs';

/** A disk at one moment. Bytes a second. */
export interface DiskTraffic {
  /** What reads and snapshots leave of its bandwidth. */
  readonly capacity: number;
  /** Traffic for each written byte: all of it, and the logs and flushes, which cannot wait. */
  readonly work: number;
  readonly promptWork: number;
}

/** Compaction reads each pending byte and writes it again. */
const trafficPerPendingByte = 2;

export class Compaction {
  /** Bytes that wait for compaction. */
  backlogBytes = 0;

  constructor(private readonly limits: Costs['backlog']) {}

  /**
   * The share of `rate` bytes a second that the store accepts. A burst outruns the disk until the backlog has built up.
   * Then the rate settles where compaction keeps up.
   */
  admitted(rate: number, { capacity, work, promptWork }: DiskTraffic): number {
    if (rate * work <= capacity) return 1;
    const { softBytes, hardBytes } = this.limits;
    const refused =
      naturalLog(Math.max(1, this.backlogBytes / softBytes)) / naturalLog(hardBytes / softBytes);
    return Math.min(capacity / (rate * promptWork), Math.max(1 - refused, capacity / (rate * work)));
  }

  /** The store has written `rate` bytes a second for so long. */
  advance(rate: number, disk: DiskTraffic, seconds: number): void {
    this.backlogBytes = Math.min(
      this.limits.hardBytes,
      Math.max(0, this.backlogBytes + growthOf(rate, disk) * seconds),
    );
  }

  /** Seconds until flow control lets noticeably less through at this rate. */
  secondsToChange(rate: number, disk: DiskTraffic): number {
    const { softBytes, hardBytes } = this.limits;
    const growth = growthOf(rate, disk);
    if (!(growth > 1e-3 * disk.capacity) || this.backlogBytes >= hardBytes) return Number.POSITIVE_INFINITY;
    return Math.max(softBytes - this.backlogBytes, 0.03 * softBytes, 0.03 * this.backlogBytes) / growth;
  }
}

function growthOf(rate: number, { capacity, work }: DiskTraffic): number {
  return (rate * work - capacity) / trafficPerPendingByte;
}
