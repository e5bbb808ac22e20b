import { message, type Template } from '../../../../base/messages/message';
import { bringBack, idsOf } from '../../../actions/processes';
import { type Case, forAny } from '../advice';

const messages = {
  start: { en: 'Bring back at least one TiDB server.', 'zh-cn': '至少恢复一个 TiDB server。' },
} satisfies Record<string, Template>;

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
