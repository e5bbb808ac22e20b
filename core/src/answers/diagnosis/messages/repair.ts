/**
 * Provides the messages about the outcome of a repair, in which PD rebuilds lost copies. The commands `survive`,
 * `simulate` and `why` share these messages.
 */

import { tr } from '../../../base/messages/message';

export const repairWords = {
  stays: tr('{share} of the Regions stay one replica short. {why}'),
  room: tr('The disk usage is unknown. There is room for all replicas if the disks are at most {fill} full.'),
};

/** What TiDB Operator's failover does for a repair that lacks stores. */
export const failoverWords = {
  pending: tr('TiDB Operator’s failover Pods stay Pending, because no remaining Node may take them.'),
  'may-start': tr(
    'TiDB Operator starts another Pod for a store that stays Down for 5 minutes. If a Node has room for the Pod, PD fills it.',
  ),
};
