import { tr } from '../../base/messages/message';
import type { ScalarNode } from '../../base/text/tree/node';
import { booleanOf } from '../../base/text/tree/scalar';
import type { Cluster } from '../../input/cluster/cluster';
import type { PodSet } from '../../input/cluster/pod-set';
import { related } from '../messages';
import type { Rule } from '../rule';
import { podSetsOf, podSetting } from './pod-sets';

/** Reports two clusters that both run the same component on the host network, where the ports collide. */
export const hostNetwork: Rule = {
  code: 'k8s/host-network',
  severity: 'information',
  title: tr('Two clusters that both use hostNetwork'),
  onFragments: true,
  check: function* (thisCluster, context) {
    const reportedValues = new Set<ScalarNode>();
    for (const set of podSetsOf(thisCluster)) {
      const at = hostNetworkOf(set);
      if (at === undefined || reportedValues.has(at)) continue;
      const [other] = context.clusters
        .filter((cluster) => !isSameCluster(thisCluster, cluster))
        .flatMap((cluster) =>
          podSetsOf(cluster, set.role).map((otherSet) => ({
            name: cluster.name,
            at: hostNetworkOf(otherSet),
          })),
        )
        .filter((one) => one.at !== undefined);
      if (other === undefined) continue;
      reportedValues.add(at);
      yield {
        at,
        template: tr(
          '{name} uses the same host ports as its counterpart in cluster {other}, so they cannot share a Node. Give each cluster its own Nodes, or leave hostNetwork out.',
        ),
        args: { name: set.name, other: other.name },
        related: [related(other.at, tr('The other one.'))],
      };
    }
  },
};

/** Returns the `hostNetwork` value of a non-empty set of Pods, if it is true. */
function hostNetworkOf(set: PodSet): ScalarNode | undefined {
  const scalar = podSetting(set, 'hostNetwork');
  return set.instances.length > 0 && booleanOf(scalar?.text, 'kubernetes') === true ? scalar : undefined;
}

function isSameCluster(thisCluster: Cluster, other: Cluster): boolean {
  return thisCluster.name === other.name && thisCluster.kubernetes?.namespace === other.kubernetes?.namespace;
}
