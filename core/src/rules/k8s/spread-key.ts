import { nearest } from '../../base/findings/nearest';
import type { Template } from '../../base/messages/message';
import type { TopologyKey } from '../../input/cluster/pod-set';
import { choiceFix, relatedAll } from '../messages';
import type { Rule, Violation } from '../rule';
import { tidbCluster } from './example';
import { podSetsOf } from './pod-sets';

/** Short names of PD's location labels, which TiDB Operator translates there and nowhere else. */
const meantBy: Readonly<Record<string, string>> = {
  host: 'kubernetes.io/hostname',
  hostname: 'kubernetes.io/hostname',
  node: 'kubernetes.io/hostname',
  zone: 'topology.kubernetes.io/zone',
  az: 'topology.kubernetes.io/zone',
  region: 'topology.kubernetes.io/region',
};

/** What Kubernetes and the clouds put on every Node, of places (kubernetes.io/docs/reference/labels-annotations-taints). */
const places = [
  'kubernetes.io/hostname',
  'topology.kubernetes.io/zone',
  'topology.kubernetes.io/region',
  'failure-domain.beta.kubernetes.io/zone',
  'failure-domain.beta.kubernetes.io/region',
];

export const spreadKey: Rule = {
  code: 'k8s/spread-key',
  severity: 'warning',
  title: { en: 'A spread over a label that no Node has', 'zh-cn': '按 Node 没有的标签分布 Pod' },
  why: {
    en: 'Kubernetes places a Pod with a strict spread only on Nodes that have the label of its \
`topologyKey`, and TiDB Operator makes every spread strict. `zone` and `host` are names of PD’s \
`location-labels`, and TiDB Operator translates them only there. Unless you gave the Nodes such a label, \
all Pods stay Pending. Anti-affinity over such a label has no effect.',
    'zh-cn':
      '严格分布的 Pod 只会调度到带有 `topologyKey` 标签的 Node 上，而 TiDB Operator 设置的分布约束都是严格的。`zone` 和 `host` 是 PD \
`location-labels` 中的名称，TiDB Operator 只在那里转换。除非为 Node 设置了这样的标签，否则所有 Pod 都会一直处于 Pending。按这种标签设置的反亲和不会分开任何 Pod。',
  },
  sources: [
    'https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/',
    'pingcap/tidb-operator release-1.6: pkg/apis/pingcap/v1alpha1/component_spec.go, TopologySpreadConstraints',
  ],
  liveCheck: 'kubectl get nodes --show-labels',
  example: {
    bad: tidbCluster({ spread: 'topologySpreadConstraints:\n  - topologyKey: zone' }),
    good: tidbCluster({}),
  },
  onFragments: true,
  check: function* (cluster) {
    const all = podSetsOf(cluster).map(({ scheduling }) => scheduling);
    yield* strangeKeys(
      all.flatMap(({ spread }) => spread),
      messages.pending,
    );
    yield* strangeKeys(
      all.flatMap(({ avoided }) => avoided ?? []),
      messages.together,
    );
  },
};

const messages = {
  pending: {
    en: 'Nodes do not have the label {key} unless you set it, and without it all these Pods stay Pending. \
Use {meant}.',
    'zh-cn': 'Node 默认没有标签 {key}，没有它这些 Pod 会一直处于 Pending。请使用 {meant}。',
  },
  together: {
    en: 'Nodes do not have the label {key} unless you set it, and without it this anti-affinity has no \
effect. Use {meant}.',
    'zh-cn': 'Node 默认没有标签 {key}，没有它该反亲和不会分开任何 Pod。请使用 {meant}。',
  },
} satisfies Record<string, Template>;

function* strangeKeys(keys: readonly TopologyKey[], template: Template): Generator<Violation> {
  // What the cluster says holds for every component.
  const written = [...new Map(keys.map((key) => [key.at, key])).values()];
  for (const key of new Set(written.map(({ topologyKey }) => topologyKey))) {
    const [first, ...others] = written.filter(({ topologyKey }) => topologyKey === key);
    const meant = Object.hasOwn(meantBy, key) ? meantBy[key] : misspelt(key);
    if (first !== undefined && meant !== undefined) yield violation(first, others, meant, template);
  }
}

/** A key of Kubernetes' own that it does not have; others may be anybody's. */
function misspelt(key: string): string | undefined {
  if (places.includes(key) || !/^(?:[\w.-]+\.)?kubernetes\.io\//.test(key)) return undefined;
  return nearest(key, places);
}

function violation(
  first: TopologyKey,
  others: readonly TopologyKey[],
  meant: string,
  template: Template,
): Violation {
  const all = [first, ...others];
  return {
    at: first.at,
    template,
    args: { key: first.topologyKey, meant },
    related: relatedAll(others, ({ at }) => at, { en: 'Here too.', 'zh-cn': '此处相同。' }),
    fixes: [
      choiceFix(
        { en: 'Change it to {meant}', 'zh-cn': '改为 {meant}' },
        { meant },
        all.map(({ at }) => ({ at, newText: meant })),
      ),
    ],
  };
}
