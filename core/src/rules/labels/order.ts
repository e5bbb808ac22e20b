import type { Cluster, Instance } from '../../input/cluster/cluster';
import { exampleTopology, grid } from '../example';
import type { Level } from '../locations';
import { choiceFix, related } from '../messages';
import type { Rule, Violation } from '../rule';
import { belongsBefore, coarserByMachines, coarserByName, coarseToFine, isOrdered } from './nesting';

const topology = (levels: string) =>
  exampleTopology({ levels, tikv: grid((zone, n) => `zone: z${zone}, host: h${2 * (zone - 1) + n}`, 3, 2) });

export const order: Rule = {
  code: 'labels/order',
  severity: 'warning',
  title: {
    en: 'location-labels are not ordered from coarse to fine',
    'zh-cn': 'location-labels 未按从粗到细排列',
  },
  why: {
    en: 'The order is the hierarchy: PD isolates by the first label before all others. With `[host, zone]` \
copies on two hosts of one zone are as good to PD as copies in two zones, and the loss of a zone may take a \
quorum.\n\nThe stores decide the order: a label is finer if its value determines the value of the other, or \
if it differs on a single machine. If they leave it open, the names decide. On a running cluster a new \
order makes PD move Regions.',
    'zh-cn':
      '顺序即层级：PD 优先按第一个标签隔离。若为 `[host, zone]`，位于同一可用区两台主机上的副本，与位于两个\
可用区的副本对 PD 而言同样好，失去一个可用区可能使 Region 失去多数派。\n\n顺序按 TiKV 的标签值判断：能决定另一\
标签取值的是更细的一级，在同一台机器上取值不同的也是更细的一级；标签值无法判断时看名称。对运行中的集群调整顺序会使 PD 迁移 Region。',
  },
  sources: [
    'https://docs.pingcap.com/tidb/stable/schedule-replicas-by-topology-labels',
    'tikv/pd: pkg/core/store.go, CompareLocation',
  ],
  liveCheck: 'pd-ctl config show replication',
  example: { bad: topology('host, zone'), good: topology('zone, host') },
  needs: ['pd'],
  check: function* (cluster, context) {
    const { levels } = context.locations;
    for (const [index, fine] of levels.entries()) {
      const coarse = levels.slice(index + 1).find(({ name }) => belongsBefore(name, fine.name, context.tikv));
      if (coarse === undefined) continue;
      yield violation(cluster, context.tikv, fine, coarse);
      return;
    }
  },
};

const messages = {
  names: {
    en: '{fine} comes before {coarse}, so PD prefers another {fine} to another {coarse}. Write the coarse \
level first: {levels}.',
    'zh-cn':
      '{fine} 排在 {coarse} 之前，PD 会优先分散到不同的 {fine}，最后才考虑不同的 {coarse}。请将较粗的一级写\
在前面：{levels}。',
  },
  stores: {
    en: 'On the stores each {fine} belongs to one {coarse}, but {fine} comes first in the list, so PD \
prefers another {fine} to another {coarse}. Write the coarse level first: {levels}.',
    'zh-cn':
      '从 TiKV 的标签看，每个 {fine} 只属于一个 {coarse}，但 {fine} 排在前面，PD 最后才考虑不同的 {coarse}。\
请将较粗的一级写在前面：{levels}。',
  },
  machines: {
    en: 'Stores on one machine share their {coarse} and differ in {fine}, but {fine} comes first in the \
list, so PD prefers another {fine} of the same machine to another {coarse}. Write the coarse level first: \
{levels}.',
    'zh-cn':
      '同一台机器上的 TiKV {coarse} 相同而 {fine} 不同，但 {fine} 排在前面：PD 会优先分散到不同的 {fine}，哪怕在同一台机器上。\
请将较粗的一级写在前面：{levels}。',
  },
  coarse: { en: '{coarse} is the coarser level.', 'zh-cn': '{coarse} 是较粗的一级。' },
  reorder: { en: 'Order the levels: {levels}', 'zh-cn': '调整顺序：{levels}' },
};

function violation(cluster: Cluster, tikv: readonly Instance[], fine: Level, coarse: Level): Violation {
  const { locationLabels, locationLabelPlaces } = cluster.replication;
  const wanted = coarseToFine(locationLabels.value, tikv);
  const args = { fine: fine.name, coarse: coarse.name, levels: `[${wanted.join(', ')}]` };
  const edits = wanted.flatMap((name, index) => {
    const at = locationLabelPlaces[index];
    const source = locationLabelPlaces[locationLabels.value.indexOf(name)];
    if (at === undefined || source === undefined || at === source) return [];
    return [{ at, newText: source.block.text.slice(source.from, source.to) }];
  });
  const fixable = isOrdered(wanted, tikv) && new Set(locationLabelPlaces).size === wanted.length;
  return {
    at: fine.at,
    template: wordsFor(coarse.name, fine.name, tikv),
    args,
    related: [related(coarse.at, messages.coarse, args)],
    fixes: fixable ? [choiceFix(messages.reorder, args, edits)] : [],
    topic: 'labels/order',
  };
}

function wordsFor(coarse: string, fine: string, tikv: readonly Instance[]) {
  if (coarserByMachines(coarse, fine, tikv)) return messages.machines;
  return coarserByName(coarse, fine) ? messages.names : messages.stores;
}
