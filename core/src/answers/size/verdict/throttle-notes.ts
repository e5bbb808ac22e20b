/** Names the settings that keep the nodes from using all of their hardware, because no purchase changes those. */

import { roleName } from '../../../base/facts/roles';
import { type Message, message, tr } from '../../../base/messages/message';
import { printBytes } from '../../../base/units/print';
import type { Description } from '../../../model/description/describe';
import { corePools } from '../../../model/sizing/core-pools';
import { diskThrottleOf } from '../../../model/sizing/throttled-disks';
import { reserveNotes } from '../../conditions/reserve-shortage';

const messages = {
  cores: tr('{key} limits the cores of each {name} to {cores}.'),
  disk: tr('{key} limits TiKV’s disk to {bytes} a second.'),
};

export function throttleNotes(described: Description): Message[] {
  const { subject, sheet } = described.demand;
  const { cluster, shapes } = subject;
  const onCores = cluster.instances.flatMap((instance) => {
    const { key, value } = instance.resources.throttles?.cores ?? {};
    const isBinding = key !== undefined && corePools(instance).at(-1)?.cores === value;
    const isBelowHardware = value !== instance.resources.cpuCores?.value;
    return isBinding && isBelowHardware && value
      ? message(messages.cores, { key, name: roleName(instance.role), cores: value })
      : [];
  });
  const disk = diskThrottleOf(cluster, sheet);
  return [
    ...new Map(onCores.map((note) => [JSON.stringify(note.args), note])).values(),
    ...(disk && disk.bandwidth < (shapes.tikv.diskBytesPerSecond ?? Infinity)
      ? [message(messages.disk, { key: disk.throttle.key, bytes: printBytes(disk.throttle.value) })]
      : []),
    ...reserveNotes(described),
  ];
}
