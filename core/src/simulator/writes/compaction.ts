/**
 * Models the compaction backlog of one store, and the flow control that reacts to it. Source: tikv/tikv
 * src/storage/txn/flow_controller/singleton_flow_controller.rs.
 */

import { naturalLog } from '../../engines/placement/natural-log';
import type { Costs } from './costs';

/** The bandwidth and the write amplification of a disk at one moment. */
export interface DiskTraffic {
  /** The bytes per second that reads and snapshots leave for writes. */
  readonly capacity: number;
  /** The disk traffic per written byte: in total (`work`), and for logs and flushes, which cannot wait (`promptWork`). */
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
   * Returns the share of `rate` bytes per second that the store accepts. A burst can exceed the disk until the
   * backlog has built up. The rate then settles at what compaction can sustain.
   */
  admitted(rate: number, { capacity, work, promptWork }: DiskTraffic): number {
    if (rate * work <= capacity) return 1;
    const { softBytes, hardBytes } = this.limits;
    const refused =
      naturalLog(Math.max(1, this.backlogBytes / softBytes)) / naturalLog(hardBytes / softBytes);
    return Math.min(capacity / (rate * promptWork), Math.max(1 - refused, capacity / (rate * work)));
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
    return Math.max(softBytes - this.backlogBytes, 0.03 * softBytes, 0.03 * this.backlogBytes) / growth;
  }
}

function growthOf(rate: number, { capacity, work }: DiskTraffic): number {
  return (rate * work - capacity) / trafficPerPendingByte;
}
