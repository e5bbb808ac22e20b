import { roleName } from '../../base/facts/roles';
import type { Template } from '../../base/messages/message';
import { isDownState, isWorse } from '../../input/cluster/shown';
import { memberOf } from '../../input/formats/pd/match';
import { related } from '../messages';
import type { Rule } from '../rule';
import { topologyOf } from './example';
import { outageIn } from './offline-now';

const messages = {
  down: {
    en: '{program} {id} is shown as {word}, and every answer counts it as down. Bring it back before you stop another node.',
    'zh-cn': '{program} {id} 的状态为 {word}，所有分析均按其已宕机计算。请先恢复该节点，再停止其他节点。',
  },
  source: { en: 'The state comes from here.', 'zh-cn': '状态来自此处。' },
} satisfies Record<string, Template>;

export const nodeDown: Rule = {
  code: 'state/node-down',
  severity: 'warning',
  title: { en: 'A node is shown as down', 'zh-cn': '节点显示为宕机' },
  why: {
    en: '`tiup cluster display`, `pd-ctl health` or the list of Pods shows that this node does not serve. One more failure then hits a \
cluster that has lost a copy, a PD member or a server already. An import keeps the state in a comment, \
`# regionwise: state=Down`. Delete the comment when the node is up again.',
    'zh-cn':
      '`tiup cluster display`、`pd-ctl health` 或 Pod 列表显示该节点未提供服务。此时集群已少一个副本、PD 成员或 server，再发生故障时影响更大。\
导入时该状态记录在注释 `# regionwise: state=Down` 中，节点恢复后请删除此注释。',
  },
  sources: ['https://docs.pingcap.com/tidb/stable/tiup-component-cluster-display'],
  liveCheck: 'tiup cluster display <name>',
  example: {
    bad: topologyOf().replace('host: 10.0.3.1\n', 'host: 10.0.3.1 # regionwise: state=Down\n'),
    good: topologyOf(),
  },
  check: function* (cluster, { plan }) {
    const { shown, running } = cluster;
    if (!shown?.states.size && running?.state.members === undefined) return;
    // `state/offline-now` names the nodes that an outage waits for.
    const { members = [], stores = [] } = outageIn(cluster, plan) ?? {};
    const awaited = new Set([...members, ...stores].map(({ id }) => id));
    for (const instance of cluster.instances) {
      const { id, role, head } = instance;
      if (awaited.has(id)) continue;
      const member = memberOf(cluster, instance);
      const found =
        member?.isHealthy === false
          ? ({ state: 'Down', word: 'Down', at: member.at } as const)
          : shown?.states.get(id);
      if (found === undefined || !isDownState(found.state) || running?.absent.has(instance)) continue;
      // What the dump of the stores shows too is told by `state/store-not-up`.
      if (!isWorse(found.state, running?.storeOf.get(instance)?.state)) continue;
      const isComment = found.at.block.path === head.block.path;
      yield {
        // All Pods of a component have one line, and each has its own comment.
        at: isComment && instance.host === undefined ? found.at : head,
        template: messages.down,
        args: { program: roleName(role), id, word: found.word },
        related: [related(found.at, messages.source)],
      };
    }
  },
};
