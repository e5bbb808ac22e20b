/** Reports a store that a dump shows to be fuller than PD's `low-space-ratio`. */

import { tr } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import { overflowedZoneOf } from '../../model/capacity/losses/overflowed-zone';
import { describeCluster } from '../../model/description/describe';
import { zonesOf } from '../../model/description/failures/zones';
import type { Node } from '../../model/description/nodes';
import { diskReserveOf } from '../../model/disks/account/limits';
import { related } from '../messages';
import type { Rule } from '../rule';

const messages = {
  full: tr('{id} is {used} full: beyond {ratio} PD puts no more replicas there. Add stores, or make room.'),
  fullInZone: tr(
    '{id} is {used} full: beyond {ratio} PD puts no more replicas there. Add stores in {zone}, or make room.',
  ),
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
  check: function* (cluster, { plan }) {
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
      const described = describeCluster(cluster, plan);
      const isThis = ({ id }: Node) => id === instance.id;
      const [zone] = zonesOf(described, described.nodes.filter(isThis));
      const overflowed = overflowedZoneOf(described);
      yield {
        at: instance.head,
        template:
          refusal === undefined
            ? zone === undefined
              ? messages.full
              : messages.fullInZone
            : refusalTemplate,
        args: {
          id: instance.id,
          ...(zone !== undefined && refusal === undefined && { zone }),
          used: printShare(usedShare),
          ratio: printShare(replication.lowSpaceRatio.value),
        },
        ...(refusal === undefined && overflowed?.nodes.some(isThis) && overflowed.advice),
        related: [related(available.at, tr('The free space.'))],
      };
    }
  },
};
