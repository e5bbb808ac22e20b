import { tr } from '../../base/messages/message';
import { readInteger } from '../../base/text/tree/scalar';
import { scalarAt } from '../../base/text/tree/walk';
import type { PodSet } from '../../input/cluster/pod-set';
import { isZoneSpread } from '../../input/formats/operator/scheduling';
import { related, settingFix } from '../messages';
import type { Rule } from '../rule';
import { podSetsOf } from './pod-sets';

/** The default of `maxFailoverCount`. Source: pkg/apis/pingcap/v1alpha1/defaulting/tidbcluster.go. */
const defaultMaxFailoverCount = 3;

/**
 * Reports replacement Pods that would stay Pending. TiDB Operator creates them when a zone fails, but a topology spread
 * constraint may forbid more Pods in the other zones.
 */
export const failoverCannotSchedule: Rule = {
  code: 'k8s/failover-cannot-schedule',
  severity: 'information',
  title: tr('Failover Pods that cannot be scheduled'),
  check: function* (cluster) {
    if (cluster.kind !== 'tidbcluster') return;
    for (const set of podSetsOf(cluster, 'pd', 'tikv', 'tidb', 'tiflash')) {
      const zoneSpread = set.scheduling.spread.find(isZoneSpread);
      // `set.pods` is the YAML map that describes the Pods, such as `spec.tikv`.
      const writtenCount = scalarAt(set.pods, 'maxFailoverCount');
      // If `maxFailoverCount` is not set, report only TiKV: one finding for the cluster is enough.
      if (zoneSpread === undefined || (writtenCount === undefined && set.role !== 'tikv')) continue;
      const parsed = writtenCount === undefined ? undefined : readInteger(writtenCount, 'kubernetes');
      const count = parsed === undefined ? defaultMaxFailoverCount : parsed.ok ? parsed.value : 0;
      if (count <= 0 || allowsReplacement(set, zoneSpread.maxSkew)) continue;
      yield {
        at: writtenCount ?? set.countAt,
        template: tr(
          'When a zone is down, TiDB Operator creates up to {count} replacement Pods for {name}, and the spread over {key} leaves them Pending. Set maxFailoverCount: 0, or a larger maxSkew.',
        ),
        args: { count, name: set.name, key: zoneSpread.topologyKey },
        fixes: settingFix(set.pods, ['maxFailoverCount'], 0),
        related: [related(zoneSpread.at, tr('The constraint.'))],
        topic: 'k8s/failover-cannot-schedule',
      };
    }
  },
};

/**
 * Returns true if a zone may take one more Pod while a failed zone has none, assuming three zones. `maxSkew` is the
 * largest allowed difference between the Pod counts of two zones.
 */
function allowsReplacement({ instances }: PodSet, maxSkew: number): boolean {
  return maxSkew > Math.ceil(instances.length / 3);
}
