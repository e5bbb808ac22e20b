import { message, type Template } from '../../../../base/messages/message';
import { showNodes } from '../../../actions/processes';
import type { Case } from '../advice';

const messages = {
  node: {
    en: 'Add a Kubernetes Node with room. TiDB Operator’s failover Pods for {stores} are Pending.',
    'zh-cn': '增加有空闲资源的 Kubernetes Node。TiDB Operator 为 {stores} 新建的故障转移 Pod 处于 Pending。',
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
          title: message(messages.node, { stores: names(stores) }),
          commands: [showNodes(trouble)],
          unless: message(messages.volumes),
        }));
