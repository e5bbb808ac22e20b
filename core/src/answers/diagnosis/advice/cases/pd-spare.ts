import { message, type Template } from '../../../../base/messages/message';
import { bringBack } from '../../../actions/processes';
import type { Case } from '../advice';

const said = {
  start: {
    en: 'Bring back PD on {members}. Until then PD can lose fewer members.',
    'zh-cn': '恢复 {members} 上的 PD：在此之前，PD 可容忍的故障更少。',
  },
  others: {
    en: 'Do not restart or remove another member before that.',
    'zh-cn': '在此之前不要重启或下线其他 PD 成员。',
  },
} satisfies Record<string, Template>;

export const pdSpare: Case = ({ trouble, names }) => {
  const { pd, pdFailed } = trouble;
  if (pd === 'lost' || pdFailed.length === 0) return [];
  const title = message(said.start, { members: names(pdFailed) });
  return [{ title, commands: [bringBack(pdFailed)], unless: message(said.others) }];
};
