/** Reports a store that a dump shows to be fuller than PD's `low-space-ratio`. */

import { tr } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import { diskReserveOf } from '../../model/description/settings/disk-reserve';
import { related } from '../messages';
import type { Rule } from '../rule';

const messages = {
  full: tr('{id} is {used} full: beyond {ratio} PD puts no more replicas there. Add stores, or make room.'),
  refusing: tr(
    '{id} is {used} full and refuses writes: TiKV keeps the rest in reserve (storage.reserve-space). Drop or truncate tables that nobody needs, and add stores or larger disks.',
  ),
  refusingAll: tr(
    '{id} is {used} full and refuses all writes, DROP and TRUNCATE included: less than half of what TiKV keeps in reserve is left (storage.reserve-space). Add stores or a larger disk.',
  ),
};

export const stateLowSpace: Rule = {
  code: 'state/low-space',
  severity: 'warning',
  title: tr('A store is fuller than PD’s low-space-ratio'),
  check: function* (cluster) {
    const { instances, running, replication } = cluster;
    if (running === undefined) return;
    const writeRefusalOf = diskReserveOf(cluster);
    for (const instance of instances) {
      const store = running.storeOf.get(instance);
      const [capacity, available] = [store?.capacityBytes?.value, store?.availableBytes];
      if (store === undefined || capacity === undefined || available?.at === undefined) continue;
      const usedShare = 1 - available.value / capacity;
      if (store.state === 'Tombstone' || usedShare <= replication.lowSpaceRatio.value) continue;
      // TiKV refuses writes once the free space is less than its reserve.
      const refusal =
        instance.role === 'tikv'
          ? writeRefusalOf({ capacityBytes: capacity, availableBytes: available.value })
          : undefined;
      const refusalTemplate = refusal?.refusesAllWrites ? messages.refusingAll : messages.refusing;
      yield {
        at: instance.head,
        template: refusal === undefined ? messages.full : refusalTemplate,
        args: {
          id: instance.id,
          used: printShare(usedShare),
          ratio: printShare(replication.lowSpaceRatio.value),
        },
        related: [related(available.at, tr('The free space.'))],
      };
    }
  },
};
