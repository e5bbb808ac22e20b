import { message, tr } from '../../../../base/messages/message';
import { showNodes } from '../../../actions/processes';
import type { Case } from '../advice';

const messages = {
  node: tr('Add a Kubernetes Node with room. TiDB Operator’s failover Pods for {stores} are Pending.'),
  volumes: tr('Do not delete the volumes of the failed Pods while their Nodes can return.'),
};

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
