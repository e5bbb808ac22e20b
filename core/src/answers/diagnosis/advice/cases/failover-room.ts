import { message, type Template } from '../../../../base/messages/message';
import { showNodes } from '../../../actions/processes';
import type { Case } from '../advice';

const said = {
  node: {
    en: 'Give Kubernetes a Node with room: the Pods that TiDB Operator adds for {stores} are pending.',
    'zh-cn': '为 Kubernetes 增加有空闲资源的 Node：TiDB Operator 为替代 {stores} 新增的 Pod 处于 Pending。',
  },
  volumes: {
    en: 'Do not delete the volumes of the failed Pods while their Nodes can return.',
    'zh-cn': '只要故障 Pod 的 Node 还可能恢复，就不要删除其存储卷。',
  },
} satisfies Record<string, Template>;

export const failoverRoom: Case = ({ trouble, names }) =>
  trouble.platform !== 'kubernetes'
    ? []
    : trouble.obstacles
        .filter(({ reason }) => reason === 'failover-room')
        .map(({ stores }) => ({
          title: message(said.node, { stores: names(stores) }),
          commands: [showNodes(trouble)],
          unless: message(said.volumes),
        }));
