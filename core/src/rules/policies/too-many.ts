import { tr } from '../../base/messages/message';
import type { Rule } from '../rule';

/** The most policies that TiDB recommends. */
const most = 10;

export const tooManyPolicies: Rule = {
  code: 'policies/too-many',
  severity: 'information',
  title: tr('Many placement policies'),
  check: function* (cluster) {
    const all = cluster.placement?.policies ?? [];
    const first = all[most];
    if (first === undefined) return;
    yield {
      at: first.at,
      template: tr(
        'The cluster has {count} policies; TiDB recommends at most {most}. Let tables with the same needs share one.',
      ),
      args: { count: all.length, most },
    };
  },
};
