/**
 * Reports the components of a TidbCluster that have no `config`. Source: TiDB Operator v1.6, pkg/manager/member, where
 * the sync of each ConfigMap returns at once without it.
 */

import { tr } from '../../base/messages/message';
import { insertKey } from '../../base/text/edit/edit';
import { asMap, find, mapAt } from '../../base/text/tree/walk';
import { digestOf } from '../../input/formats/operator/config/mounted';
import { listed, related, safeFix } from '../messages';
import type { Rule } from '../rule';
import { podSetsOf } from './pod-sets';

export const noConfig: Rule = {
  code: 'k8s/no-config',
  severity: 'warning',
  title: tr('A component of a TidbCluster without config'),
  facts: ['podSpec'],
  check: function* (cluster) {
    if (cluster.kind !== 'tidbcluster') return;
    const metadata = mapAt(asMap(cluster.root), 'metadata');
    // The Helm chart brings a ConfigMap of its own, and names it by a digest in the annotations.
    const sets = podSetsOf(cluster, 'pd', 'tikv', 'tidb').filter(
      ({ role, pods, config, instances, hasConfigElsewhere }) =>
        instances.length > 0 &&
        !config &&
        !hasConfigElsewhere &&
        !find(pods, 'config') &&
        digestOf(metadata, role) === undefined,
    );
    const [first, ...others] = sets;
    if (first === undefined) return;
    yield {
      at: first.head,
      template: tr(
        'There is no config in {names}, so TiDB Operator writes no ConfigMap and the Pods never start. Add an empty config.',
      ),
      args: { names: listed(sets.map(({ name }) => name)) },
      related: others.map(({ head }) => related(head, tr('Here too.'))),
      fixes: safeFix(
        tr('Add an empty config'),
        {},
        sets.flatMap(({ pods }) => insertKey(pods, 'config', {}, pods.pairs[0])),
      ),
    };
  },
};
