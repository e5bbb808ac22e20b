import { tr } from '../../base/messages/message';
import { hasReplicationMode } from '../labels/levels';
import { related } from '../messages';
import type { Rule } from '../rule';
import { countPlace, onKubernetes, spansKubernetesClusters } from '../settings';

export const moreThanStores: Rule = {
  code: 'replicas/more-than-stores',
  severity: 'error',
  title: tr('More replicas than TiKV stores'),
  check: function* (cluster, context) {
    const { maxReplicas } = cluster.replication;
    const replicas = maxReplicas.value;
    const stores = context.tikv.length;
    if (stores === 0 || stores >= replicas || hasReplicationMode(cluster, context)) return;
    if (spansKubernetesClusters(cluster)) return;
    const written = maxReplicas.at;
    const place = countPlace(cluster, 'tikv');
    const at = onKubernetes(cluster) || written === undefined ? place : written;
    yield {
      at,
      severity: written === undefined || stores === 1 ? 'warning' : 'error',
      template: written === undefined ? messages.byDefault : messages.written,
      args: { replicas, stores, missing: replicas - stores },
      related: at === place ? [] : [related(place, messages.stores, { stores })],
      topic: 'replicas/more-than-stores',
    };
  },
};

const messages = {
  written: tr(
    '{replicas} replicas need {replicas} TiKV, but the cluster has {stores}: every Region lacks {missing} of its copies. Add stores, or use fewer replicas.',
  ),
  byDefault: tr(
    'PD’s default of {replicas} replicas needs {replicas} TiKV, but the cluster has {stores}: every Region lacks {missing} of its copies. Add stores, or set `max-replicas: 1` on a trial cluster.',
  ),
  stores: tr('{stores} TiKV.'),
};
