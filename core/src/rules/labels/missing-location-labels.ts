import type { Cluster, Instance, Label } from '../../input/cluster/cluster';
import { rankOf } from '../../input/cluster/level-names';
import type { RuleContext } from '../context';
import { byZoneAndHost, exampleTopology, grid } from '../example';
import { keyPlace, setLocationLabels } from '../label-edits';
import { labelOf } from '../locations';
import { choiceFix, listed, related, relatedAll } from '../messages';
import type { Rule, Violation } from '../rule';
import { findSetting, isTiUP, onKubernetes, sectionKey } from '../settings';
import { missingOnKubernetes } from './kubernetes-levels';
import { coarseToFine } from './nesting';

export const missingLocationLabels: Rule = {
  code: 'labels/missing-location-labels',
  severity: 'error',
  title: {
    en: 'Stores have labels, but PD has no location-labels',
    'zh-cn': 'TiKV 设置了标签，但 PD 没有设置 location-labels',
  },
  why: {
    en: 'PD reads only the labels that `replication.location-labels` lists, and the list is empty by \
default. Every store then counts as its own place: two copies of a Region can be in one zone or on one \
machine, and its failure takes their quorum. TiUP refuses to deploy labels that `location-labels` does not \
list.\n\nPD reads its file only at its first start. On a running cluster, set the labels with pd-ctl \
too.\n\nOn Kubernetes, TiDB Operator labels the stores only by these keys. There it is a warning if there \
are more Pods than replicas, otherwise information.',
    'zh-cn':
      'PD 只使用 `replication.location-labels` 中列出的标签，而它默认为空。此时每个 TiKV 都被视为独立的位置：\
同一个 Region 的两个副本可能位于同一个可用区甚至同一台机器，该处故障会使 Region 失去多数派。TiUP 会拒绝部署\
未在 `location-labels` 中列出的标签。\n\nPD 只在首次启动时读取配置文件。集群已在运行时，还需通过 pd-ctl 设\
置。\n\n在 Kubernetes 上，TiDB Operator 只按这些标签名为 TiKV 设置标签。TiKV 多于副本数时为警告，\
否则仅作提示。',
  },
  sources: [
    'https://docs.pingcap.com/tidb/stable/schedule-replicas-by-topology-labels',
    'https://github.com/tikv/pd/issues/1544',
    'tikv/pd: pkg/core/store.go, CompareLocation',
    'pingcap/tiup: pkg/cluster/spec/validate.go, CheckTiKVLabels',
  ],
  liveCheck: 'pd-ctl config show replication',
  example: {
    bad: exampleTopology({ tikv: grid(byZoneAndHost) }),
    good: exampleTopology({ levels: 'zone, host', tikv: grid(byZoneAndHost) }),
  },
  facts: ['locationLabels'],
  check: function* (cluster, context) {
    const found = onKubernetes(cluster) ? missingOnKubernetes(cluster, context) : undefined;
    if (found !== undefined) yield found;
    if (!isTiUP(cluster) || cluster.replication.locationLabels.value.length > 0) return;
    if (findSetting(cluster, context, 'pd', 'replication.location-labels').length > 0) return;
    const labels = context.tikv.flatMap((store) => store.labels.slice(0, 1));
    const [first, ...others] = labels;
    if (first !== undefined) yield violation(cluster, context, first, others);
  },
};

const ignored = {
  en: 'PD ignores the labels ({keys}) of {count} TiKV: `replication.location-labels` is not set.',
  'zh-cn': 'PD 会忽略 {count} 个 TiKV 的标签（{keys}）：未设置 `replication.location-labels`。',
};

const messages = {
  suggest: {
    en: `${ignored.en} Copies of a Region may stand together in one of these places. Set it to {levels}.`,
    'zh-cn': `${ignored['zh-cn']}Region 的多个副本可能位于同一处。请将其设置为 {levels}。`,
  },
  few: {
    en: `${ignored.en} TiUP refuses labels that it does not list. Set it to {levels}.`,
    'zh-cn': `${ignored['zh-cn']}TiUP 会拒绝未列出的标签。请将其设置为 {levels}。`,
  },
  unnamed: {
    en: `${ignored.en} TiUP refuses labels that it does not list. List those that name places, coarse to fine.`,
    'zh-cn': `${ignored['zh-cn']}TiUP 会拒绝未列出的标签。请按从粗到细的顺序列出表示位置的标签。`,
  },
  set: {
    en: 'Set replication.location-labels: {levels}',
    'zh-cn': '设置 replication.location-labels: {levels}',
  },
  pd: { en: 'No location-labels for PD.', 'zh-cn': 'PD 未设置 location-labels。' },
  more: { en: 'Ignored too.', 'zh-cn': '同样被忽略。' },
};

function violation(
  cluster: Cluster,
  context: RuleContext,
  first: Label,
  others: readonly Label[],
): Violation {
  const keys = [...new Set(context.tikv.flatMap((store) => store.labels.map((label) => label.key)))];
  const levels = suggestedLevels(keys, context.tikv);
  // With no more stores than copies each store has one, and PD has nothing to choose.
  const isChosen = context.tikv.length > cluster.replication.maxReplicas.value;
  const suggestion = isChosen ? messages.suggest : messages.few;
  return {
    at: keyPlace(first),
    template: levels.length > 0 ? suggestion : messages.unnamed,
    args: { keys: listed(keys), count: others.length + 1, levels: `[${levels.join(', ')}]` },
    related: [
      related(sectionKey(cluster, 'pd'), messages.pd),
      ...relatedAll(others, keyPlace, messages.more),
    ],
    fixes:
      levels.length > 0
        ? [choiceFix(messages.set, { levels: `[${levels.join(', ')}]` }, setLocationLabels(cluster, levels))]
        : [],
  };
}

/**
 * The keys with a place's name that most stores carry, coarse to fine: where one lacks it, the store is to be mended.
 * Others, such as `disk`, serve placement rules and are no levels.
 */
function suggestedLevels(keys: readonly string[], stores: readonly Instance[]): string[] {
  const places = keys.filter(
    (key) =>
      rankOf(key) !== undefined &&
      stores.filter((store) => labelOf(store, key) !== undefined).length > stores.length / 2,
  );
  return coarseToFine(places, stores);
}
