import type { ScalarNode } from '../../base/text/node';
import { asMap, asScalar, find } from '../../base/text/walk';
import { parseKubernetesQuantity } from '../../base/units/bytes';
import type { PodSet } from '../../input/cluster/pod-set';
import type { Rule, Violation } from '../rule';
import { valueFix } from '../say';
import { tidbCluster } from './example';
import { podSetsOf } from './pod-sets';

/** Less than any of the servers needs to start. */
const memoryLeast = 64 * 2 ** 20;
/** More than any machine has. */
const coresMost = 1000;

export const resourceUnit: Rule = {
  code: 'k8s/resource-unit',
  severity: 'warning',
  title: { en: 'Memory or CPU in the wrong unit', 'zh-cn': '内存或 CPU 的单位写错' },
  why: {
    en: 'Kubernetes takes memory in bytes and CPU in cores: `memory: 16` are 16 bytes, and `cpu: 8000` are 8,000 cores, not 8. With less \
than 64 MiB of memory no server of TiDB starts, and a Pod that asks for more cores than any Node has stays Pending.',
    'zh-cn':
      'Kubernetes 中内存以字节、CPU 以核为单位：`memory: 16` 是 16 字节，`cpu: 8000` 是 8000 核而不是 8 核。内存不足 64 MiB 时 TiDB 的任何组件都无法启动；\
请求的核数超过所有 Node 时，Pod 会一直处于 Pending。',
  },
  sources: ['https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/'],
  liveCheck: 'kubectl describe pod',
  example: {
    bad: tidbCluster({ tikv: 'limits:\n  memory: 32Mi' }),
    good: tidbCluster({ tikv: 'limits:\n  memory: 32Gi' }),
  },
  onFragments: true,
  check: function* (cluster) {
    for (const set of podSetsOf(cluster)) {
      for (const at of written(set, 'memory')) {
        if ((parseKubernetesQuantity(at.text) ?? memoryLeast) >= memoryLeast) continue;
        yield slip(at, said.memory, at.text.replace(/^(\d+)(?:m|[kKM]i?)?$/, '$1Gi'));
      }
      for (const at of written(set, 'cpu')) {
        if ((parseKubernetesQuantity(at.text) ?? 0) < coresMost) continue;
        yield slip(at, said.cpu, at.text.replace(/^(\d+)$/, '$1m'));
      }
    }
  },
};

const said = {
  memory: {
    en: '{text} of memory is too little for any server of TiDB to start. Did you mean {meant}?',
    'zh-cn': '内存 {text} 太小，TiDB 的任何组件都无法启动。是否应为 {meant}？',
  },
  cpu: {
    en: '{text} means that many whole cores, which no Node has. Did you mean {meant}?',
    'zh-cn': '{text} 表示整核数，没有 Node 有这么多核。是否应为 {meant}？',
  },
};

function slip(at: ScalarNode, template: Violation['template'], meant: string): Violation {
  return { at, template, args: { text: at.text, meant }, fixes: [valueFix(at, meant)] };
}

/** The amounts of a resource in a TidbCluster, and in a group of TiDB Operator v2. */
function written({ pods }: PodSet, resource: string): readonly ScalarNode[] {
  return ['requests', 'limits', 'resources'].flatMap((key) => {
    const at = asScalar(find(asMap(find(pods, key)?.value), resource)?.value);
    return at === undefined || at.template ? [] : [at];
  });
}
