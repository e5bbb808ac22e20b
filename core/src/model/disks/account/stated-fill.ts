/** Judges `observed.storeUsed` where it is a share of disks whose size no file gives. It then says how full they are. */

import { type Message, message, tr } from '../../../base/messages/message';
import { printShare } from '../../../base/units/print';
import { totalDiskBytes } from '../../sizing/measured/measured';
import { measurableNodes } from '../../sizing/measured/measured-on';
import type { Subject } from '../../sizing/subject';
import { diskReserveOf } from './limits';

const messages = {
  full: {
    ...tr('TiKV refuses writes on disks that are {share} full (observed.storeUsed)'),
    short: tr('The disks are {share} full'),
  },
  lowSpace: {
    ...tr('PD places no replicas on disks that are {share} full (observed.storeUsed)'),
    short: tr('The disks are {share} full'),
  },
};

/** On a disk of this size, the reserve is the least share that TiKV keeps on any disk. */
const hugeDiskBytes = 1e15;

export interface StatedShortage {
  readonly refusesWrites: boolean;
  /** What the fill stops, as a sentence without a full stop. */
  readonly text: Message;
}

/**
 * Returns the used fraction of the disks. It follows the stores and the replicas that have changed since the measurement,
 * as if all disks were equal. Undefined if no share is stated, or if the account of the disks has it in bytes.
 */
export function statedFillOf({ cluster, plan, measuredOn, copies }: Subject): number | undefined {
  const used = plan?.observed.storeUsed?.value;
  if (used?.dimension !== 'share' || totalDiskBytes(cluster) !== undefined) return undefined;
  const stores = measurableNodes(cluster, 'tikv').length;
  return Math.min(1, used.mid * (measuredOn.tikv.count / stores) * (copies / measuredOn.copies));
}

/** Returns what the stated fill stops. Undefined if it stops nothing. */
export function statedShortageOf(subject: Subject): StatedShortage | undefined {
  const { cluster } = subject;
  const fill = statedFillOf(subject);
  if (fill === undefined) return undefined;
  const disk = {
    capacityBytes: hugeDiskBytes,
    availableBytes: hugeDiskBytes - Math.round(fill * hugeDiskBytes),
  };
  const refusesWrites = diskReserveOf(cluster)(disk) !== undefined;
  if (!refusesWrites && fill <= cluster.replication.lowSpaceRatio.value) return undefined;
  const template = refusesWrites ? messages.full : messages.lowSpace;
  return { refusesWrites, text: message(template, { share: printShare(fill) }) };
}
