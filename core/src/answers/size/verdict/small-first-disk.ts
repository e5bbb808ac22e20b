/** A TiFlash node counts with less than its disks if the first of them is small. Another order helps, not more nodes. */

import { type Message, message, tr } from '../../../base/messages/message';
import { printBytes } from '../../../base/units/print';
import type { Cluster } from '../../../input/cluster/cluster';

const note = tr(
  'TiFlash {id} can use only {usable} of its {all}: its first disk, {path}, has {size}. Put a disk with 10 % of the total first before you add nodes.',
);

/** Names the first such node, if there is one. */
export function smallFirstDiskNotes({ instances }: Cluster): Message[] {
  const node = instances.find(({ resources }) => resources.smallFirstDisk !== undefined);
  const { smallFirstDisk: disk, diskBytes } = node?.resources ?? {};
  if (node === undefined || disk === undefined || diskBytes === undefined) return [];
  return [
    message(note, {
      id: node.id,
      path: disk.path,
      size: printBytes(disk.sizeBytes),
      usable: printBytes(diskBytes.value),
      all: printBytes(disk.allBytes),
    }),
  ];
}
