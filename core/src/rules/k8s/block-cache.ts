import { tr } from '../../base/messages/message';
import { oversizedCaches } from '../resources/memory/caches-in-limits';
import type { Rule } from '../rule';

export const blockCache: Rule = {
  code: 'k8s/block-cache',
  severity: 'error',
  title: tr('A block cache as large as the Pod'),
  onFragments: true,
  check: function* (cluster, context) {
    if (cluster.kubernetes === undefined) return;
    // Only caches that are too large are listed. `share` is the cache's size divided by the Pod's memory limit.
    for (const { share, violation } of oversizedCaches(cluster, context)) {
      const template = share < 1 ? messages.nearLimit : messages.exceedsLimit;
      yield { ...violation, template };
    }
  },
};

const messages = {
  exceedsLimit: tr(
    'The block cache of {cache} does not fit into the {limit} that the Pod may use: TiKV is killed once it has filled up. {advice}',
  ),
  nearLimit: tr(
    'The block cache takes {share} % of the {limit} that the Pod may use, and the rest may be too little for TiKV under load. {advice}',
  ),
};
