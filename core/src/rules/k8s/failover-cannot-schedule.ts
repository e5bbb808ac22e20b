import { tr } from '../../base/messages/message';
import { readInteger } from '../../base/text/tree/scalar';
import { scalarAt } from '../../base/text/tree/walk';
import type { PodSet } from '../../input/cluster/pod-set';
import { isZoneSpread } from '../../input/formats/operator/scheduling';
import { related, settingFix } from '../messages';
import type { Rule } from '../rule';
import { podSetsOf } from './pod-sets';

/** The default of `maxFailoverCount`. Source: pkg/apis/pingcap/v1alpha1/defaulting/tidbcluster.go. */
const failoverByDefault = 3;

export const failoverCannotSchedule: Rule = {
  code: 'k8s/failover-cannot-schedule',
  severity: 'information',
  title: tr('Replacements that cannot be scheduled'),
  check: function* (cluster) {
    if (cluster.kind !== 'tidbcluster') return;
    for (const set of podSetsOf(cluster, 'pd', 'tikv', 'tidb', 'tiflash')) {
      const zone = set.scheduling.spread.find(isZoneSpread);
      const written = scalarAt(set.pods, 'maxFailoverCount');
      // If `maxFailoverCount` is not set, report only TiKV: one finding for the cluster is enough.
      if (zone === undefined || (written === undefined && set.role !== 'tikv')) continue;
      const read = written === undefined ? undefined : readInteger(written, 'kubernetes');
      const count = read === undefined ? failoverByDefault : read.ok ? read.value : 0;
      if (count <= 0 || hasRoom(set, zone.maxSkew)) continue;
      yield {
        at: written ?? set.countAt,
        template: tr(
          'When a zone is down, up to {count} replacements are made for {name}, and the spread over {key} leaves them Pending. Set maxFailoverCount: 0, or a larger maxSkew.',
        ),
        args: { count, name: set.name, key: zone.topologyKey },
        fixes: settingFix(set.pods, ['maxFailoverCount'], 0),
        related: [related(zone.at, tr('The constraint.'))],
        topic: 'k8s/failover-cannot-schedule',
      };
    }
  },
};

/** Returns true if `maxSkew` lets a zone take one more Pod while another zone has none. Assumes three zones. */
function hasRoom({ instances }: PodSet, maxSkew: number): boolean {
  return maxSkew > Math.ceil(instances.length / 3);
}
