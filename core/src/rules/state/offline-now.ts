import { outageWords } from '../../answers/survive/outage-first';
import { type OutageNow, outageNow } from '../../answers/survive/outage-now';
import { message, type Template } from '../../base/messages/message';
import { shownStateOf } from '../../input/cluster/as-running';
import { type Cluster, isTiKV } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import { describeCluster } from '../../model/description/describe';
import { removedVoterStores } from '../../model/description/regions';
import { relatedAll } from '../messages';
import type { Rule } from '../rule';
import { stateSources, topologyOf } from './example';

const messages = {
  offline: { en: 'Data is offline now. {cause} {advice}', 'zh-cn': '当前有数据不可用。{cause}{advice}' },
  possible: {
    en: 'Data may be offline now. {cause} {advice}',
    'zh-cn': '当前可能有数据不可用。{cause}{advice}',
  },
  advice: {
    en: 'Bring back what can still start, and scale in nothing. `regionwise why` prints the recovery.',
    'zh-cn': '请先恢复仍能启动的节点，不要缩容。可用 `regionwise why` 查看恢复步骤。',
  },
  down: { en: '{id} does not answer either.', 'zh-cn': '{id} 同样没有响应。' },
} satisfies Record<string, Template>;

export const offlineNow: Rule = {
  code: 'state/offline-now',
  severity: 'error',
  title: { en: 'Data is offline now', 'zh-cn': '当前有数据不可用' },
  why: {
    en: 'A Region serves only while most of its voters answer, and the cluster only while most PD members do. A Region without a \
quorum has no leader to report it, so `pd-ctl region` still shows its last leader and no down peer. The states of its stores decide.\n\n\
Starting the nodes again loses nothing. A scale-in deletes the copies that the quorum needs. Unsafe recovery is only for stores that can \
never start again.\n\nWithout a dump of the Regions, the share is that of the expected placement. It is a warning where labels that were \
not seen could prevent the outage.',
    'zh-cn':
      'Region 须有过半 voter 正常才能提供服务，集群须有过半 PD 成员正常。失去多数派的 Region 没有 leader 上报心跳，因此 `pd-ctl region` \
仍显示原来的 leader，也没有 down peer，应以各 store 的状态为准。\n\n重新启动节点不会丢失数据；缩容则会删除恢复多数派所需的副本。\
仅当 store 确定无法再启动时才使用 unsafe recovery。\n\n没有 Region 转储时，比例按预期的副本分布估算。若未知的标签可能避免此次不可用，则为警告。',
  },
  sources: [...stateSources, 'https://docs.pingcap.com/tidb/stable/online-unsafe-recovery'],
  liveCheck: 'pd-ctl store',
  example: {
    bad: topologyOf().replace(/host: 10\.0\.[23]\.1\n(?=\s+config)/g, (line) =>
      line.replace('\n', ' # regionwise: state=Down\n'),
    ),
    good: topologyOf(),
  },
  check: function* (cluster, { plan }) {
    const outage = outageIn(cluster, plan);
    if (outage === undefined) return;
    const { isCertain, cause } = outageWords(outage);
    const ids = new Set([...outage.members, ...outage.stores].map(({ id }) => id));
    const [first, ...others] = cluster.instances.filter(({ id }) => ids.has(id));
    yield {
      at: first?.head ?? cluster.place,
      template: isCertain ? messages.offline : messages.possible,
      args: { cause, advice: message(messages.advice) },
      related: relatedAll(
        others,
        ({ head }) => head,
        messages.down,
        ({ id }) => ({ id }),
      ),
      ...(isCertain ? {} : { severity: 'warning' }),
    };
  },
};

/** The outage that the cluster is in. A cluster whose nodes are all up is not described for it. */
export function outageIn(cluster: Cluster, plan: Plan | undefined): OutageNow | undefined {
  const { running, shown, instances } = cluster;
  if (running === undefined && !shown?.states.size) return undefined;
  const isUnwell =
    instances.some((one) => (isTiKV(one) || one.role === 'pd') && shownStateOf(cluster, one) !== 'Up') ||
    running?.state.members?.some(({ isHealthy }) => isHealthy === false) ||
    removedVoterStores(running?.state ?? {}).length > 0;
  return isUnwell ? outageNow(describeCluster(cluster, plan)) : undefined;
}
