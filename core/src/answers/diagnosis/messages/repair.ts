/**
 * Provides the messages about the outcome of a repair, in which PD rebuilds lost copies. The commands `survive`,
 * `simulate` and `why` share these messages.
 */

import { tr } from '../../../base/messages/message';

export const repairWords = {
  stays: tr('{share} of the Regions stay one replica short. {why}'),
  room: tr('The disk usage is unknown. There is room for all replicas if the disks are at most {fill} full.'),
  failover: tr(
    'TiDB Operator starts another Pod for a store that stays Down for 5 minutes. If a Node has room for the Pod, PD fills it.',
  ),
};
