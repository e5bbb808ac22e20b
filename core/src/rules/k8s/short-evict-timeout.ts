import { tr } from '../../base/messages/message';
import { scalarAt } from '../../base/text/tree/walk';
import { parseGoDuration } from '../../base/units/duration';
import { removalFix } from '../messages';
import type { Rule } from '../rule';
import { podSetsOf } from './pod-sets';

/** The shortest timeout that this rule accepts, which is TiUP's default. TiDB Operator's default is about a day. */
const timeoutMinMs = 10 * 60_000;

export const shortEvictTimeout: Rule = {
  code: 'k8s/short-evict-timeout',
  severity: 'information',
  title: tr('Little time to move leaders before a restart'),
  onFragments: true,
  check: function* (cluster, context) {
    // A single TiKV has no other store to move its leaders to, so a longer timeout would not help.
    if (!cluster.fragment && context.tikv.length === 1) return;
    for (const set of podSetsOf(cluster, 'tikv')) {
      const timeoutNode = scalarAt(set.pods, 'evictLeaderTimeout');
      const timeoutMs =
        timeoutNode === undefined || timeoutNode.template ? undefined : parseGoDuration(timeoutNode.text);
      if (timeoutNode === undefined || timeoutMs === undefined || timeoutMs <= 0 || timeoutMs >= timeoutMinMs)
        continue;
      yield {
        at: timeoutNode,
        template: tr(
          'After {timeout} TiDB Operator restarts a TiKV with the leaders that it still has, and their Regions wait for an election. Give it 10 minutes or more, or leave the default of 1500 minutes.',
        ),
        args: { timeout: timeoutNode.text },
        fixes: removalFix(set.pods, 'evictLeaderTimeout'),
      };
    }
  },
};
