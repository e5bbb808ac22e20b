import { message, tr } from '../../../../base/messages/message';
import { bringBack, idsOf } from '../../../actions/processes';
import { type Case, forAny } from '../advice';

const messages = {
  start: tr('Bring back at least one TiDB server.'),
};

export const tidb: Case = ({ trouble }) => {
  const servers = trouble.deadNodes.filter(({ role }) => role === 'tidb');
  return trouble.tidbLost
    ? [
        {
          title: message(messages.start),
          commands: forAny(idsOf(servers), bringBack),
          bringsBack: idsOf(servers),
        },
      ]
    : [];
};
