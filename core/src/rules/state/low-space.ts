/** Reports a store that a dump shows to be fuller than PD's `low-space-ratio`. */

import { message, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import { printShare } from '../../base/units/print';
import { compressionOffOf } from '../../model/budgets/disk/enlarging-settings';
import { overflowedZoneOf } from '../../model/capacity/losses/overflowed-zone';
import { describeCluster } from '../../model/description/describe';
import { zonesOf } from '../../model/description/failures/zones';
import { diskFills } from '../../model/disks/fills';
import { related } from '../messages';
import type { Rule } from '../rule';

const messages = {
  full: tr('{id} is {used} full: beyond {ratio} PD puts no more replicas there. Add stores, or make room.'),
  fullInZone: tr(
    '{id} is {used} full: beyond {ratio} PD puts no more replicas there. Add stores in {zone}, or make room.',
  ),
  refusing: tr(
    '{id} is {used} full and refuses writes: TiKV keeps the rest in reserve (storage.reserve-space). Check with `df` that the disk is really full. If it is, drop or truncate tables that nobody needs, and add stores or larger disks.',
  ),
  refusingAll: tr(
    '{id} is {used} full and refuses all writes, DROP and TRUNCATE included: less than half of what TiKV keeps in reserve is left (storage.reserve-space). Add stores or a larger disk.',
  ),
};

export const stateLowSpace: Rule = {
  code: 'state/low-space',
  severity: 'warning',
  title: tr('A store is fuller than PD’s low-space-ratio'),
  check: function* (cluster, { plan }) {
    const { instances, running } = cluster;
    if (running === undefined) return;
    const described = describeCluster(cluster, plan);
    const tooFull = diskFills(described).filter(({ state }) => state !== 'fine');
    const diskById = new Map(tooFull.map((disk) => [disk.node.id, disk]));
    for (const instance of instances) {
      const [disk, store] = [diskById.get(instance.id), running.storeOf.get(instance)];
      const availableAt = store?.availableBytes?.at;
      if (disk?.standing !== 'measured' || availableAt === undefined || store?.state === 'Tombstone')
        continue;
      const { node, fill, state, limits } = disk;
      const isRefusing = state === 'refusing';
      const refusal = fill >= limits.refusingAll ? messages.refusingAll : messages.refusing;
      const [zone] = isRefusing ? [] : zonesOf(described, [node]);
      const overflowed = isRefusing ? undefined : overflowedZoneOf(described);
      const text = message(isRefusing ? refusal : zone === undefined ? messages.full : messages.fullInZone, {
        id: instance.id,
        ...(zone !== undefined && { zone }),
        used: printShare(fill),
        ratio: printShare(limits.lowSpace),
      });
      const off = isRefusing && compressionOffOf(described);
      yield {
        at: instance.head,
        ...(off ? paragraph([text, off.sentence]) : text),
        ...(overflowed?.nodes.includes(node) && overflowed.advice),
        related: [related(availableAt, tr('The free space.'))],
      };
    }
  },
};
