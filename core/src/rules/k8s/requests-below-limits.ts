import { tr } from '../../base/messages/message';
import { parseKubernetesQuantity } from '../../base/units/bytes';
import { related, valueFix } from '../messages';
import type { Rule } from '../rule';
import { tidbCluster } from './example';
import { podSetsOf } from './pod-sets';

const example = (memory: string) =>
  tidbCluster({ tikv: 'limits:\n  memory: 32Gi' }).replace(
    '      storage: 1Ti\n',
    `      storage: 1Ti\n      memory: ${memory}\n`,
  );

export const requestsBelowLimits: Rule = {
  code: 'k8s/requests-below-limits',
  severity: 'warning',
  title: tr('Less memory is reserved than may be used'),
  why: tr(
    'The scheduler fills a Node by the requests of its Pods, but TiKV, PD and TiFlash may use what their limit allows: TiKV uses 45 % of the limit for its block cache alone. If the requests are lower, a full Node promises more than it has. Then the kernel kills processes, and Kubernetes first evicts the Pods that use more than they requested.',
  ),
  sources: [
    'https://kubernetes.io/docs/concepts/workloads/pods/pod-qos/',
    'https://docs.pingcap.com/tidb-in-kubernetes/stable/configure-a-tidb-cluster',
  ],
  liveCheck: 'kubectl get pod -o custom-columns=NAME:.metadata.name,QOS:.status.qosClass',
  example: { bad: example('16Gi'), good: example('32Gi') },
  onFragments: true,
  check: function* (cluster) {
    for (const set of podSetsOf(cluster, 'pd', 'tikv', 'tiflash')) {
      const [request, limit] = [set.container.requests.memory, set.container.limits.memory];
      if (limit === undefined || request === undefined) continue;
      const [wanted, most] = [request, limit].map(({ text }) => parseKubernetesQuantity(text));
      if (wanted === undefined || most === undefined || wanted >= most) continue;
      yield {
        at: request,
        template: tr(
          '{name} reserves {request} of memory and may use {limit}. While it uses more than it reserves, a full Node evicts or kills it before other Pods. Request as much as the limit.',
        ),
        args: { name: set.name, request: request.text, limit: limit.text },
        fixes: [valueFix(request, limit.text)],
        related: [related(limit, tr('The limit.'))],
      };
    }
  },
};
