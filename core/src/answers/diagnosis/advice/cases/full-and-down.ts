/** Builds the step for stores that went down with a full disk. They cannot start before they have space. */

import { message, tr } from '../../../../base/messages/message';
import { growClaims } from '../../../actions/volumes/claims';
import type { Adviser } from '../advice';

const messages = {
  machines: tr(
    'Grow the full disk of {stores}, or free space on it by moving old logs away. A full disk loses no data.',
  ),
  claims: tr(
    'Grow the full volume of {stores}. Patch the claims yourself, because TiDB Operator waits for stores that are down. Then write the same size into the TidbCluster.',
  ),
  group: tr(
    'Grow the full volume of {stores}: raise its storage in the TiKVGroup. TiDB Operator resizes it even while the store is down.',
  ),
  keepFiles: tr('Do not delete TiKV’s data files or Raft logs.'),
};

export const adviseGrowingFullDisks: Adviser = ({ trouble, listStores }) => {
  const { fullStores: ids = [], platform, operator } = trouble;
  if (ids.length === 0) return [];
  const title =
    platform === 'tiup' ? messages.machines : operator === 'v2' ? messages.group : messages.claims;
  return [
    {
      title: message(title, { stores: listStores(ids) }),
      commands: title === messages.claims ? [growClaims(ids, 'tikv')] : [],
      nodes: ids,
      unless: message(messages.keepFiles),
    },
  ];
};
