/** Computes the effect of an S3 outage on the Write Nodes. `simulate` and `why` share these figures and sentences. */

import { type Message, message, tr } from '../../base/messages/message';
import { printDuration } from '../../base/units/print';
import type { Interval } from '../../base/units/quantity';
import type { GivenValue } from '../../engines/formula/sheet';
import type { Description } from '../../model/description/describe';
import { storeDisks } from '../../model/disks/account/store-disks';
import { sources } from '../../model/sizing/assumptions';
import { instancesOf } from '../../model/sizing/components';
import { coresOf } from '../../model/sizing/core-pools';
import { givenValue } from '../../model/sizing/given';
import { scaled } from '../../model/sizing/intervals';

const messages = {
  range: tr('{mid} ({low} to {high})'),
  stops: tr(
    'Without S3, a TiFlash query fails as soon as it needs a file that is not cached. Transactions go on, and TiKV has all data.',
  ),
  full: tr(
    'If S3 is down for {time}, new rows fill the disk of a Write Node. That node may stop even before its disk is full.',
  ),
  noWrites: tr(
    'New rows pile up on the Write Nodes, which may stop. To see how long their disks last, add the writes and the tables with TiFlash replicas to the plan file.',
  ),
  noDisks: tr(
    'New rows pile up on the Write Nodes, which may stop. To see how long their disks last, give their size under `hardware` in the plan file.',
  ),
};

/**
 * The backlog of a Write Node: the rows that pile up on its disk while it cannot upload to S3. The figures assume the
 * plan's current writes, and the least free space and fewest cores of any Write Node. Unknown ones are undefined.
 */
export interface Backlog {
  /** The rate at which the backlog grows on the node's disk. */
  readonly bytesPerSecond: Interval | undefined;
  /** The free space on the fullest disk. */
  readonly roomBytes: number | undefined;
  /** The duration of an S3 outage that fills the disk. */
  readonly fillsInMs: Interval | undefined;
  /** The time to catch up, as a multiple of the outage's duration. Null if the node cannot keep up with the writes. */
  readonly catchUp: Interval | null | undefined;
  readonly areCoresAssumed: boolean;
}

/** The cores assumed for a Write Node of unknown size. TiDB's documentation recommends the high end for TiFlash. */
export const assumedCores: Interval = { low: 8, mid: 16, high: 32 };

/** Returns the backlog of the cluster's Write Nodes during an S3 outage. */
export function backlogOf(described: Description): Backlog {
  const nodes = described.stores.flatMap(({ node }) => (node.tiflashMode === 'write' ? node : []));
  const disks = storeDisks(described);
  const minOf = (values: readonly number[]) => (values.length === 0 ? undefined : Math.min(...values));
  const roomBytes = minOf(
    nodes.flatMap(({ id }) => {
      const { sizeBytes = 0, ownBytes = 0, otherBytes = 0, isMeasured } = disks.get(id) ?? {};
      // `ownBytes` is the store's own data, and `otherBytes` is all else on its disk. Unless a dump has measured the
      // disk, the estimate for a Write Node replaces `ownBytes`.
      const usedBytes = otherBytes + (isMeasured ? ownBytes : described.data.writeNodeBytes);
      return sizeBytes > 0 ? Math.max(0, sizeBytes - usedBytes) : [];
    }),
  );
  const cores = minOf(
    coresOf(instancesOf(described.demand.subject.cluster, 'tiflash-write')).flatMap(
      (coreCount) => coreCount ?? [],
    ),
  );
  const inputs: [string, GivenValue][] = [
    ['write_node_cores', givenValue(cores ?? assumedCores, cores ? sources.plan : sources.assumption)],
  ];
  if (roomBytes !== undefined) inputs.push(['write_node_room', givenValue(roomBytes, sources.plan)]);
  const sheet = described.demand.sheet.with(inputs);
  const rate = sheet.value('backlog_rate');
  const hasBacklog = nodes.length > 0 && rate !== undefined && rate.mid > 0;
  const figure = (name: string, factor = 1) => {
    const interval = hasBacklog ? sheet.value(name) : undefined;
    return interval && scaled(interval, factor);
  };
  return {
    bytesPerSecond: figure('backlog_rate'),
    roomBytes,
    fillsInMs: figure('backlog_full_time', 1000),
    // `write_node_spare` is the rate at which the node can apply rows, less the rate of new writes.
    catchUp: (figure('write_node_spare')?.mid ?? 1) > 0 ? figure('catch_up_ratio') : null,
    areCoresAssumed: hasBacklog && cores === undefined,
  };
}

/** Returns sentences on what stops, what continues, and how long the disks of the Write Nodes last. */
export function s3OutageMessages({ bytesPerSecond, fillsInMs }: Backlog): Message[] {
  const diskMessage =
    fillsInMs === undefined
      ? message(bytesPerSecond === undefined ? messages.noWrites : messages.noDisks)
      : message(messages.full, { time: printTimes(fillsInMs) });
  return [message(messages.stops), diskMessage];
}

/** Prints a range of milliseconds: `2.4 h (2 h to 3.2 h)`, or a single time if both ends print the same. */
export function printTimes(range: Interval): Message {
  const [low, mid, high] = [printDuration(range.low), printDuration(range.mid), printDuration(range.high)];
  return low.text === high.text ? mid : message(messages.range, { low, mid, high });
}
