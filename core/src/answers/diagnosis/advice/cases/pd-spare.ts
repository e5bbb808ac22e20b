import { message, type Template } from '../../../../base/messages/message';
import { bringBack } from '../../../actions/processes';
import type { Case } from '../advice';

const messages = {
  start: {
    en: 'Bring back PD on {members}.',
    'zh-cn': '恢复 {members} 上的 PD。',
  },
  others: {
    en: 'Do not stop another PD before that.',
    'zh-cn': '在此之前不要停止其他 PD。',
  },
} satisfies Record<string, Template>;

export const pdSpare: Case = ({ trouble, names }) => {
  const { pd, pdFailed } = trouble;
  if (pd === 'lost' || pdFailed.length === 0) return [];
  const title = message(messages.start, { members: names(pdFailed) });
  return [{ title, commands: [bringBack(pdFailed)], bringsBack: pdFailed, unless: message(messages.others) }];
};
