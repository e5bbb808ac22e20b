import { message, type Template } from '../../../../base/messages/message';
import { bringBack, showNodes } from '../../../actions/processes';
import type { Case } from '../advice';

const messages = {
  start: {
    en: 'Bring back PD on {members}. Nothing else works without its majority.',
    'zh-cn': '恢复 {members} 上的 PD。PD 失去多数派时，其他操作都无法进行。',
  },
  refused: {
    en: 'Do not add, remove or move nodes before that.',
    'zh-cn': '在此之前不要扩缩容或迁移节点。',
  },
  look: {
    en: 'Check which PD members are up. It is unknown whether PD still has a majority.',
    'zh-cn': '检查哪些 PD 成员在线。目前无法确定 PD 是否仍有多数派。',
  },
} satisfies Record<string, Template>;

/** Without a majority PD has no leader: no timestamps, no operators, no changes. */
export const pdMajority: Case = ({ trouble, names }) => {
  const { pd, pdFailed } = trouble;
  if (pd === 'quorum') return [];
  if (pd === 'lost' && pdFailed.length > 0) {
    const title = message(messages.start, { members: names(pdFailed) });
    return [
      { title, commands: [bringBack(pdFailed)], bringsBack: pdFailed, unless: message(messages.refused) },
    ];
  }
  return [{ title: message(messages.look), commands: [showNodes(trouble, 'pd')] }];
};
