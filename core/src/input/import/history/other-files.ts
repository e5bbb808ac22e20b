/** Works out the space of other files from a history that also has the available space. */

import { meanOf } from '../../../base/collections/statistics';
import { type Message, message, tr } from '../../../base/messages/message';
import { printBytes } from '../../../base/units/print';
import { lastDateOf, type MeasuredHistory } from './history';
import { addressIn, type KnownStore, namesStore } from './known';

const messages = {
  noDisks: tr('The available space was not used, because it needs the size of each TiKV’s own disk.'),
  otherDisks: tr(
    'The available space was not used. With the used space it makes {bytes}, which does not fit disks of {disks} in all.',
  ),
};

/**
 * Returns the mean bytes of a disk that are neither used nor available, or the reason why they are unknown. Returns
 * undefined if the history lacks the available space.
 */
export function otherFilesOf(
  history: MeasuredHistory,
  stores: readonly KnownStore[],
): number | Message | undefined {
  const { lastBytes, parts = [], file } = history;
  if (file?.availableBytes === undefined) return undefined;
  const running = parts.filter(({ name, lastDate }) => namesStore(name) && lastDate >= lastDateOf(history));
  const count = (!file.hasTotal && running.length) || stores.length;
  const sizes = stores.map(({ diskBytes }) => diskBytes ?? Number.NaN);
  const disks = count * meanOf(sizes) || file.capacityBytes;
  // If two stores share a disk, each reports all of its available space.
  const hosts = new Set(stores.map(({ address }) => addressIn(address)?.host ?? address));
  if (!disks || count === 0 || hosts.size < stores.length) return message(messages.noDisks);
  const bytes = lastBytes + file.availableBytes;
  // A disk of 2 TiB that is written as 2 TB is a tenth larger.
  if (bytes > 1.11 * disks || (file.capacityBytes ?? bytes) < disks / 2)
    return message(messages.otherDisks, { bytes: printBytes(bytes), disks: printBytes(disks) });
  return Math.max(0, disks - bytes) / count;
}
