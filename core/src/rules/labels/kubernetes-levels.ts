/** Reports missing location labels in a TidbCluster, whose stores take their labels from the Kubernetes Nodes. */
import { tr } from '../../base/messages/message';
import type { Cluster } from '../../input/cluster/cluster';
import type { RuleContext } from '../context';
import { configPlace, podSetsOf } from '../k8s/pod-sets';
import { related } from '../messages';
import type { Violation } from '../rule';
import { countPlace, findSetting, sectionKey } from '../settings';

const messages = {
  spread: tr(
    'TiKV Pods are spread over {keys}, but PD has no `replication.location-labels`: TiDB Operator labels no store, and PD may put two replicas of a Region into the same failure domain.',
  ),
  moreStoresThanReplicas: tr(
    'PD has no `replication.location-labels`: TiDB Operator labels none of the {count} stores, and PD may put two replicas of a Region on one Node or in one zone.',
  ),
  ownNodes: tr(
    'PD has no `replication.location-labels`: TiDB Operator labels none of the {count} stores, and PD may put two replicas of a Region in one zone.',
  ),
  constraint: tr('The spread constraint.'),
  stores: tr('The number of stores.'),
};

/** Returns the violation for a TidbCluster without location labels, or undefined. */
export function missingOnKubernetes(cluster: Cluster, context: RuleContext): Violation | undefined {
  const storeCount = context.tikv.length;
  const replicas = cluster.replication.maxReplicas.value;
  // With no more stores than replicas, each store holds a copy, and labels do not affect placement.
  if (cluster.replication.locationLabels.value.length > 0 || storeCount <= replicas) return undefined;
  // A setting that is present but empty is not reported as missing.
  if (findSetting(cluster, context, 'pd', 'replication.location-labels').length > 0) return undefined;
  const [pd] = podSetsOf(cluster, 'pd');
  const at = pd === undefined ? sectionKey(cluster, 'pd') : configPlace(pd);
  const topic = 'labels/missing-location-labels';
  const spread = podSetsOf(cluster, 'tikv').flatMap(({ scheduling }) => scheduling.spread);
  const [firstConstraint] = spread;
  if (firstConstraint !== undefined) {
    return {
      at,
      severity: 'warning',
      template: messages.spread,
      args: { keys: [...new Set(spread.map(({ topologyKey }) => topologyKey))].join(', ') },
      related: [related(firstConstraint.at, messages.constraint)],
      topic,
    };
  }
  const [stores, secondSet] = podSetsOf(cluster, 'tikv');
  const ifMoreStores =
    stores?.scheduling.mustBeApart && !secondSet ? messages.ownNodes : messages.moreStoresThanReplicas;
  return {
    at,
    severity: 'warning',
    template: ifMoreStores,
    args: { count: storeCount, replicas },
    related: [related(countPlace(cluster, 'tikv'), messages.stores)],
    topic,
  };
}
