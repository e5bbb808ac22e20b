/** Says where TiKV's own reserve limits a disk, or fills it so that no number of such stores holds any data. */

import { remembered } from '../../base/collections/remembered';
import { type Message, message, tr } from '../../base/messages/message';
import { printHardwareBytes, printShare } from '../../base/units/print';
import { volumeKindsByPod } from '../../input/formats/operator/volume-kind';
import type { Description } from '../../model/description/describe';
import { diskLimitsOf, refusesWritesWith, stopsWritesFirst } from '../../model/disks/account/limits';
import { placeholderBytesOn, raisedReserveShare, reserveSettingOf } from '../../model/sizing/reserve';

const messages = {
  headline: {
    ...tr('TiKV’s reserve fills its disks of {size}: lower storage.reserve-space'),
    short: tr('Lower storage.reserve-space'),
  },
  local: {
    ...tr('If its local volumes have only {size}, TiKV’s reserve fills them'),
    short: tr('Storage: how large is the disk?'),
  },
  localCure: tr(
    'A local volume can be larger than its request, so set limits.storage to its real size. On {size}, TiKV writes nothing unless storage.reserve-space is far below {reserve}.',
  ),
  reserve: tr(
    'storage.reserve-space keeps {bytes} of each disk free, so TiKV refuses writes from {share} on.',
  ),
  cure: tr(
    'TiKV refuses writes once only {reserve} are free, so it writes nothing to a disk of {size}. Use larger disks, or set storage.reserve-space to "0MB" in a test cluster.',
  ),
};

interface ReserveShortage {
  readonly headline: Message;
  readonly cure: Message;
  /** True for local volumes, which can be larger than their request. */
  readonly mayBeLarger?: true;
}

/** Returns a headline and the cure if TiKV refuses writes on its empty disks, and otherwise undefined. */
export const reserveShortageOf = remembered((described: Description): ReserveShortage | undefined => {
  const { cluster, shapes } = described.demand.subject;
  const capacityBytes = shapes.tikv.diskBytes ?? 0;
  const availableBytes = capacityBytes - placeholderBytesOn(cluster, capacityBytes);
  if (!refusesWritesWith(described, { capacityBytes, availableBytes })) return undefined;
  const { reserveBytes } = diskLimitsOf(described, capacityBytes);
  const args = { size: printHardwareBytes(capacityBytes), reserve: printHardwareBytes(reserveBytes) };
  const kinds = volumeKindsByPod(cluster);
  if (cluster.instances.some(({ id, role }) => role === 'tikv' && kinds.get(id) === 'local'))
    return {
      headline: message(messages.local, args),
      cure: message(messages.localCure, args),
      mayBeLarger: true,
    };
  return { headline: message(messages.headline, args), cure: message(messages.cure, args) };
});

/** Returns a note if TiKV's reserve stops the writes before PD's limit is reached. */
export function reserveNotes(described: Description): Message[] {
  const { cluster, shapes } = described.demand.subject;
  const reserve = raisedReserveShare(cluster, shapes.tikv.diskBytes);
  if (reserve === undefined || !stopsWritesFirst(described.demand.subject)) return [];
  const args = { bytes: printHardwareBytes(reserveSettingOf(cluster)), share: printShare(1 - reserve) };
  return [reserveShortageOf(described)?.cure ?? message(messages.reserve, args)];
}
