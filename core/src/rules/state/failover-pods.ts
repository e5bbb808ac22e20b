/** Reports the Pods that TiDB Operator's failover has added, according to the manifest's `status`. */

import { tr } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import type { Rule } from '../rule';

const messages = {
  stays: tr(
    'TiDB Operator added {added} after {failed} failed, and keeps such Pods beyond `replicas`. Once all stores are Up, set {set}.recoverFailover to true to scale them in.',
  ),
  passes: tr(
    'TiDB Operator added {added} after {failed} failed. It scales such Pods in once all the original Pods are healthy.',
  ),
};

export const failoverPods: Rule = {
  code: 'state/failover-pods',
  severity: 'warning',
  title: tr('A failover has added Pods'),
  onFragments: true,
  check: function* ({ kubernetes }) {
    for (const { name, failover } of kubernetes?.podSets ?? [])
      if (failover !== undefined)
        yield {
          at: failover.at,
          severity: failover.stays ? 'warning' : 'information',
          template: failover.stays ? messages.stays : messages.passes,
          args: {
            set: name,
            added: abbreviatedList(failover.added),
            failed: abbreviatedList(failover.failed),
          },
        };
  },
};
