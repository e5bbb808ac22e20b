import { tr } from '../../base/messages/message';
import { asScalar, find } from '../../base/text/tree/walk';
import { parseGoDuration } from '../../base/units/duration';
import { removalFix } from '../messages';
import type { Rule } from '../rule';
import { tidbCluster } from './example';
import { podSetsOf } from './pod-sets';

/** What TiUP waits by default; TiDB Operator waits a day. */
const timeoutMinMs = 10 * 60_000;

export const shortEvictTimeout: Rule = {
  code: 'k8s/short-evict-timeout',
  severity: 'information',
  title: tr('Little time to move leaders before a restart'),
  why: tr(
    'Before TiDB Operator restarts a TiKV, it lets PD move the leaders away, and waits for `evictLeaderTimeout`, 1500 minutes by default. Then it restarts the Pod in any case. Each Region that the store still leads has no leader until another member is elected, ten seconds or more. PD moves a few leaders at a time, so this takes long for tens of thousands of Regions or for large ones.\n\nThis does not apply to a cluster with one TiKV: its leaders have nowhere to go.',
  ),
  sources: [
    'https://docs.pingcap.com/tidb-in-kubernetes/v1.2/release-1.2.0',
    'https://docs.pingcap.com/tidb-in-kubernetes/stable/configure-a-tidb-cluster',
    'https://github.com/tikv/pd/issues/4880',
  ],
  liveCheck: 'pd-ctl scheduler show',
  example: {
    bad: tidbCluster({ tikv: 'evictLeaderTimeout: 2m' }),
    good: tidbCluster({ tikv: 'evictLeaderTimeout: 3h' }),
  },
  onFragments: true,
  check: function* (cluster, context) {
    // A single TiKV has nobody to give its leaders to, and would only wait longer.
    if (!cluster.fragment && context.tikv.length === 1) return;
    for (const set of podSetsOf(cluster, 'tikv')) {
      const at = asScalar(find(set.pods, 'evictLeaderTimeout')?.value);
      const timeoutMs = at === undefined || at.template ? undefined : parseGoDuration(at.text);
      if (at === undefined || timeoutMs === undefined || timeoutMs <= 0 || timeoutMs >= timeoutMinMs)
        continue;
      yield {
        at,
        template: tr(
          'After {timeout} TiDB Operator restarts a TiKV with the leaders that it still has, and their Regions wait for an election. Give it 10 minutes or more, or leave the default of 1500.',
        ),
        args: { timeout: at.text },
        fixes: removalFix(set.pods, 'evictLeaderTimeout'),
      };
    }
  },
};
