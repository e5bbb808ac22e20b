import { tr } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import { diskReserveOf } from '../../model/description/settings/disk-reserve';
import { related } from '../messages';
import type { Rule } from '../rule';

const messages = {
  full: tr('{id} is {used} full: beyond {ratio} PD puts no more copies there. Add stores, or make room.'),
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
  title: tr('A store is fuller than PD’s line'),
  check: function* (cluster) {
    const { instances, running, replication } = cluster;
    if (running === undefined) return;
    const diskReserve = diskReserveOf(cluster);
    for (const instance of instances) {
      const store = running.storeOf.get(instance);
      const [capacity, available] = [store?.capacityBytes?.value, store?.availableBytes];
      if (store === undefined || capacity === undefined || available?.at === undefined) continue;
      const used = 1 - available.value / capacity;
      if (store.state === 'Tombstone' || used <= replication.lowSpaceRatio.value) continue;
      const reserve = instance.role === 'tikv' ? diskReserve : () => undefined;
      const refusing = reserve({ capacityBytes: capacity, availableBytes: available.value });
      const { full, refusing: some, refusingAll: all } = messages;
      yield {
        at: instance.head,
        template: refusing === undefined ? full : refusing.isForAll ? all : some,
        args: { id: instance.id, used: printShare(used), ratio: printShare(replication.lowSpaceRatio.value) },
        related: [related(available.at, tr('What is free.'))],
      };
    }
  },
};
