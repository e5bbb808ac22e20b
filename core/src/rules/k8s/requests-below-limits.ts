import { tr } from '../../base/messages/message';
import { parseKubernetesQuantity } from '../../base/units/bytes';
import { related, valueFix } from '../messages';
import type { Rule } from '../rule';
import { podSetsOf } from './pod-sets';

export const requestsBelowLimits: Rule = {
  code: 'k8s/requests-below-limits',
  severity: 'warning',
  title: tr('Less memory is reserved than may be used'),
  onFragments: true,
  check: function* (cluster) {
    for (const set of podSetsOf(cluster, 'pd', 'tikv', 'tiflash')) {
      const [request, limit] = [set.container.requests.memory, set.container.limits.memory];
      if (limit === undefined || request === undefined) continue;
      const [requestBytes, limitBytes] = [request, limit].map(({ text }) => parseKubernetesQuantity(text));
      if (requestBytes === undefined || limitBytes === undefined || requestBytes >= limitBytes) continue;
      yield {
        at: request,
        template: tr(
          '{name} reserves {request} of memory and may use {limit}. While it uses more than it reserves, a full Node evicts or kills it before other Pods. Request as much as the limit.',
        ),
        args: { name: set.name, request: request.text, limit: limit.text },
        fixes: valueFix(request, limit.text),
        related: [related(limit, tr('The limit.'))],
      };
    }
  },
};
