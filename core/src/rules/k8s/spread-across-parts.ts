import { tr } from '../../base/messages/message';
import type { Role } from '../../input/cluster/cluster';
import type { PodSet } from '../../input/cluster/pod-set';
import { related, relatedForFirstFew } from '../messages';
import type { Rule } from '../rule';
import { podSetsOf } from './pod-sets';

/**
 * Reports a component whose Pods are split over several TidbCluster objects of the same cluster. Kubernetes spreads
 * each object's Pods separately, so the combined spread may be uneven.
 */
export const spreadAcrossParts: Rule = {
  code: 'k8s/spread-across-parts',
  severity: 'information',
  title: tr('Pods of two TidbClusters that are spread separately'),
  check: function* (cluster) {
    if (cluster.kind !== 'tidbcluster') return;
    for (const role of ['pd', 'tikv', 'tiflash'] satisfies Role[]) {
      const [first, ...others] = podSetsOf(cluster, role).filter(isSpreadWidely);
      const [second] = others;
      if (first === undefined || second === undefined) continue;
      yield {
        at: second.countAt,
        template: tr(
          'These {count} Pods and those of the other TidbClusters with the same PD are spread separately: together they may be uneven, or share Nodes. Make each number a multiple of the zones.',
        ),
        args: { count: second.instances.length },
        related: relatedForFirstFew([first, ...others.slice(1)], ({ countAt }) =>
          related(countAt, tr('The others.')),
        ),
      };
    }
  },
};

/** Returns true if a spread constraint or an anti-affinity keeps the Pods apart, and they are not pinned to one zone. */
function isSpreadWidely({ instances, scheduling }: PodSet): boolean {
  const { spread: constraints, apart: isKeptApart, zones } = scheduling;
  return instances.length > 0 && (constraints.length > 0 || isKeptApart) && zones?.values.length !== 1;
}
