import { setPath } from '../../base/text/edit/edit';
import type { Place } from '../../base/text/tree/node';
import type { Cluster } from '../../input/cluster/cluster';
import type { PodSet, Zones } from '../../input/cluster/pod-set';
import { isZoneKey } from '../../input/formats/operator/scheduling';
import { choiceFix, listed, related } from '../messages';
import type { Fix, Rule, Violation } from '../rule';
import { tidbCluster } from './example';
import { podSetsOf } from './pod-sets';

export const noSpread: Rule = {
  code: 'k8s/no-spread',
  severity: 'warning',
  title: { en: 'Pods that nothing keeps apart', 'zh-cn': '没有任何分布约束的 Pod' },
  why: {
    en: 'TiDB Operator sets neither spread constraints nor anti-affinity, and the scheduler’s own \
preference to spread is weak: Pods of one kind may share a Node or a zone. `location-labels` do not change \
that. They tell PD where the stores are, and if all are in one place, all copies are too. With three PD on \
one Node, the loss of that Node stops the cluster.',
    'zh-cn':
      'TiDB Operator 默认既不设置分布约束也不设置反亲和，调度器自身的分散倾向很弱：同类 Pod 可能位于同一个 Node 或可用\
区。`location-labels` 不能改变这一点，它只告诉 PD 各 TiKV 在哪里；如果全部在一处，所有副本也在一处。三个 PD 同在一\
个 Node 时，失去该 Node 就失去多数派。',
  },
  sources: [
    'https://docs.pingcap.com/tidb-in-kubernetes/stable/configure-a-tidb-cluster',
    'https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/',
  ],
  liveCheck: 'kubectl get pod -o wide -l app.kubernetes.io/component=tikv',
  example: {
    bad: tidbCluster({ spread: '' }),
    good: tidbCluster({}),
  },
  needs: ['pd'],
  facts: ['podSpec'],
  check: function* (cluster) {
    const severalTiKV = podSetsOf(cluster, 'tikv').length > 1;
    for (const set of podSetsOf(cluster, 'pd', 'tikv')) {
      const { spread, apart, zones, stray, wish } = set.scheduling;
      if (spread.length > 0 || isPlaced(zones, severalTiKV)) continue;
      if (wish !== undefined && set.instances.length > 1) yield onlyWished(set, wish);
      if (apart) continue;
      if (stray !== undefined && set.instances.length > 1) {
        yield strayed(set, stray);
        continue;
      }
      const found = set.role === 'pd' ? membersTogether(set) : storesTogether(cluster, set);
      if (found !== undefined) yield { ...found, fixes: spreadFix(cluster) };
    }
  },
};

/** Spreads PD and TiKV over Nodes, and over zones if PD isolates copies by them. */
function spreadFix(cluster: Cluster): Fix[] {
  if (cluster.kind !== 'tidbcluster') return [];
  const zone = cluster.replication.locationLabels.value.find(isZoneKey);
  // TiDB Operator reads the short name from the well-known Node label.
  const zoneKeys = zone === undefined ? [] : [zone === 'zone' ? 'topology.kubernetes.io/zone' : zone];
  const keys = [...zoneKeys, 'kubernetes.io/hostname'];
  const hasParts = podSetsOf(cluster, 'tikv').length > 1;
  const sets = podSetsOf(cluster, 'pd', 'tikv').filter(
    ({ scheduling: { spread, apart, zones } }) => spread.length === 0 && !apart && !isPlaced(zones, hasParts),
  );
  const constraints = keys.map((topologyKey) => ({ topologyKey }));
  const edits = sets.flatMap(({ pods }) => setPath(pods, ['topologySpreadConstraints'], constraints));
  const name = listed(sets.map((set) => set.name));
  const title = { en: 'Spread {name} by {keys}', 'zh-cn': '按 {keys} 打散 {name}' };
  return edits.length === 0 ? [] : [choiceFix(title, { name, keys: listed(keys) }, edits)];
}

/** Spread over zones that are named; or held to one, as a part of a cluster with a part for each. */
function isPlaced(zones: Zones | undefined, isPart: boolean): boolean {
  return zones?.even === true && (isPart || zones.values.length > 1);
}

function onlyWished({ name }: PodSet, at: Place): Violation {
  return {
    at,
    severity: 'information',
    template: {
      en: 'This anti-affinity is only a wish: where Nodes are short, several Pods of {name} run on one. To rule that out, use requiredDuringSchedulingIgnoredDuringExecution.',
      'zh-cn':
        '此反亲和只是偏好：Node 不足时，{name} 的多个 Pod 会位于同一个 Node。如需避免，请使用 requiredDuringSchedulingIgnoredDuringExecution。',
    },
    args: { name },
    topic: 'k8s/no-spread',
  };
}

function strayed({ name, countAt }: PodSet, at: Place): Violation {
  const component = name.replace(/^spec\./, '');
  return {
    at,
    template: {
      en: 'This selector matches no Pod of {name}, so the anti-affinity has no effect: several may run on \
one Node. TiDB Operator labels them app.kubernetes.io/component: {component}.',
      'zh-cn':
        '此选择器不匹配 {name} 的任何 Pod，反亲和不起作用：多个 Pod 可能位于同一个 Node。TiDB Operator 为它们设置的标签是 \
app.kubernetes.io/component: {component}。',
    },
    args: { name, component },
    related: [related(countAt, { en: 'The Pods.', 'zh-cn': '这些 Pod。' })],
    topic: 'k8s/no-spread',
  };
}

function membersTogether(set: PodSet): Violation | undefined {
  const count = set.instances.length;
  if (count < 3) return undefined;
  return {
    at: set.countAt,
    template: {
      en: 'Nothing keeps the {count} PD apart: a majority may run on one Node, and the whole cluster stops with it. \
Add topologySpreadConstraints or anti-affinity.',
      'zh-cn':
        '没有任何约束将 {count} 个 PD 分开：多数成员可能位于同一个 Node，该 Node 故障时整个集群停止服务。请添加 \
topologySpreadConstraints 或反亲和。',
    },
    args: { count },
    topic: 'k8s/no-spread',
  };
}

function storesTogether(cluster: Cluster, set: PodSet): Violation | undefined {
  const levels = cluster.replication.locationLabels.value;
  const count = set.instances.length;
  if (count < 2) return undefined;
  return {
    at: set.countAt,
    template: levels.length === 0 ? unlabelled : labelled,
    args: { levels: listed(levels), count },
    topic: 'k8s/no-spread',
  };
}

const labelled = {
  en: 'PD has to isolate copies by {levels}, but nothing keeps the {count} stores apart: all of them, and \
all copies, may run in one place. Add topologySpreadConstraints for the same keys, or anti-affinity.',
  'zh-cn':
    'PD 按 {levels} 隔离副本，但没有任何约束将 {count} 个 TiKV 分开：它们可能全部位于一处，所有副本也随之位于一处。请为\
相同的标签添加 topologySpreadConstraints，或设置反亲和。',
};

const unlabelled = {
  en: 'Nothing keeps the {count} TiKV apart: several may run on one Node, whose loss takes the quorum of Regions. Add \
topologySpreadConstraints or anti-affinity.',
  'zh-cn':
    '没有任何约束将 {count} 个 TiKV 分开：多个 TiKV 可能位于同一个 Node，该 Node 故障时 Region 会失去多数派。请添加 \
topologySpreadConstraints 或反亲和。',
};
