import { tr } from '../../base/messages/message';
import { spansKubernetesClusters } from '../../input/cluster/across-kubernetes';
import { usesDrAutoSync } from '../labels/levels';
import { related } from '../messages';
import type { Rule } from '../rule';
import { countPlace, onKubernetes } from '../settings';

export const moreThanStores: Rule = {
  code: 'replicas/more-than-stores',
  severity: 'error',
  title: tr('More replicas than TiKV stores'),
  check: function* (cluster, context) {
    const { maxReplicas } = cluster.replication;
    const replicas = maxReplicas.value;
    const storeCount = context.tikv.length;
    if (storeCount === 0 || storeCount >= replicas || usesDrAutoSync(cluster, context)) return;
    // Skip a cluster that spans several Kubernetes clusters, because it may have stores that this file does not show.
    if (spansKubernetesClusters(cluster)) return;
    const replicasAt = maxReplicas.at;
    const storeCountAt = countPlace(cluster, 'tikv');
    const at = onKubernetes(cluster) || replicasAt === undefined ? storeCountAt : replicasAt;
    yield {
      at,
      severity: replicasAt === undefined || storeCount === 1 ? 'warning' : 'error',
      template: replicasAt === undefined ? messages.byDefault : messages.written,
      args: { replicas, stores: storeCount, missing: replicas - storeCount },
      related: at === storeCountAt ? [] : [related(storeCountAt, messages.stores, { stores: storeCount })],
      topic: 'replicas/more-than-stores',
    };
  },
};

const messages = {
  written: tr(
    '{replicas} replicas need {replicas} TiKV, but the cluster has {stores}: every Region lacks {missing} of its replicas. Add stores, or use fewer replicas.',
  ),
  byDefault: tr(
    'PD’s default of {replicas} replicas needs {replicas} TiKV, but the cluster has {stores}: every Region lacks {missing} of its replicas. Add stores, or set `max-replicas: 1` on a trial cluster.',
  ),
  stores: tr('{stores} TiKV.'),
};
