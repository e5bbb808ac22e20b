/** Reports stores that PD would count as Disconnected between two heartbeats. Source: tikv/pd, pkg/core/store.go. */

import { tr } from '../../base/messages/message';
import { sourceOf } from '../../base/text/tree/place';
import { asScalar } from '../../base/text/tree/walk';
import { disconnectedAfterMs } from '../../engines/placement/store/state';
import { amountOf } from '../../input/config/value';
import { valueFix } from '../messages';
import type { Rule } from '../rule';
import { eachSetting } from './setting-checks';

export const slowHeartbeat: Rule = {
  code: 'config/slow-heartbeat',
  severity: 'warning',
  title: tr('A store heartbeat that is too slow for PD'),
  onFragments: true,
  check: eachSetting(({ entry, key }, config) => {
    if (entry.key !== 'raftstore.pd-store-heartbeat-tick-interval') return undefined;
    const at = asScalar(entry.value);
    // At exactly the limit, any delay makes a heartbeat late.
    if (at === undefined || (amountOf(entry, key, config) ?? 0) < disconnectedAfterMs) return undefined;
    return {
      at,
      template: tr(
        'A heartbeat every {value} is too slow: after {limit} s without one, PD counts a store as Disconnected and moves nothing to it. No setting changes that limit. Use the default of 10s.',
      ),
      args: { value: at.text, limit: disconnectedAfterMs / 1000 },
      fixes: valueFix(at, sourceOf(at).replace(at.text, '10s')),
    };
  }),
};
