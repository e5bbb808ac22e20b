import { tr } from '../../base/messages/message';
import type { Rule } from '../rule';

/** The most policies that TiDB recommends. */
const maxPolicies = 10;

export const tooManyPolicies: Rule = {
  code: 'policies/too-many',
  severity: 'information',
  title: tr('Many placement policies'),
  check: function* (cluster) {
    const policies = cluster.placement?.policies ?? [];
    const firstExcessPolicy = policies[maxPolicies];
    if (firstExcessPolicy === undefined) return;
    yield {
      at: firstExcessPolicy.at,
      template: tr(
        'The cluster has {count} policies; TiDB recommends at most {most}. Let tables with the same needs share one.',
      ),
      args: { count: policies.length, most: maxPolicies },
    };
  },
};
