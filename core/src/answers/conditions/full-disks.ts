/** Gives the mark for disks that stop the writes even without a loss. A disk that is only low on space is a load. */

import { type Message, message, tr } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import type { Description } from '../../model/description/describe';
import { diskFills, isOverfull, writeStopOf } from '../../model/disks/fills';
import { type Trouble, trouble } from '../../model/results/verdict';
import { reserveShortageOf } from './reserve-shortage';

const messages = {
  overfull: { ...tr('The data does not fit on the disks'), short: tr('The data does not fit') },
  some: {
    ...tr('{store} refuses writes, because its disk is {share} full'),
    short: tr('A disk is {share} full'),
  },
  several: {
    ...tr('{count} stores refuse writes, because their disks are {share} full or more'),
    short: tr('{count} disks are full'),
  },
  refusing: {
    ...tr('TiKV refuses writes, because its disks are {share} full'),
    short: tr('The disks are {share} full'),
  },
};

/** Returns the trouble if the data does not fit, if TiKV refuses all writes, or if its reserve alone fills its disks. */
export function fullDisksTrouble(described: Description): Trouble | undefined {
  // A dump shows the real free space.
  const reserve = described.dumps.includes('store') ? undefined : reserveShortageOf(described);
  const certain = writeRefusalOf(described) ?? (isOverfull(described) && message(messages.overfull));
  if (certain) return { ...trouble('failed', certain), weight: Number.POSITIVE_INFINITY };
  if (reserve === undefined || reserve.mayBeLarger) return undefined;
  return trouble(described.demand.subject.workload.knowsData ? 'failed' : 'unknown', reserve.headline);
}

/** Says that TiKV refuses all writes, if it does. The text serves as a headline and as a clause. */
export function writeRefusalOf(described: Description): Message | undefined {
  const stop = writeStopOf(described);
  return stop && message(messages.refusing, { share: printShare(Math.min(1, stop.fill)) });
}

/** Returns a failure if any store refuses writes. The others may still form the quorums. */
export function refusalTrouble(described: Description): Trouble | undefined {
  const refusing = diskFills(described).filter(({ state }) => state === 'refusing');
  const last = refusing.at(-1);
  if (last === undefined) return undefined;
  const args = { store: last.node.id, count: refusing.length, share: printShare(Math.min(1, last.fill)) };
  const some = message(refusing.length === 1 ? messages.some : messages.several, args);
  return trouble('failed', writeRefusalOf(described) ?? some);
}
