import { tr } from '../../base/messages/message';
import type { Rule } from '../rule';

export const selfReference: Rule = {
  code: 'k8s/self-reference',
  severity: 'warning',
  title: tr('A TidbCluster that joins itself'),
  onFragments: true,
  check: function* (cluster) {
    const { joins, namespace } = cluster.kubernetes ?? {};
    if (joins === undefined || joins.name.value !== cluster.name || joins.namespace !== namespace) return;
    yield {
      at: joins.name.at ?? cluster.place,
      template: tr(
        'This TidbCluster joins “{name}”, which is itself: its PD waits for a PD that never starts. Remove “cluster”, or name the other one.',
      ),
      args: { name: joins.name.value },
      topic: 'k8s/self-reference',
    };
  },
};
