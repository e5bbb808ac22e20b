import { message, tr } from '../../../../base/messages/message';
import { bringBack } from '../../../actions/processes';
import type { Case } from '../advice';

const messages = {
  start: tr('Bring back PD on {members}.'),
  others: tr('Do not stop another PD before that.'),
};

export const pdSpare: Case = ({ trouble, names }) => {
  const { pd, pdFailed } = trouble;
  if (pd === 'lost' || pdFailed.length === 0) return [];
  const title = message(messages.start, { members: names(pdFailed) });
  return [{ title, commands: [bringBack(pdFailed)], bringsBack: pdFailed, unless: message(messages.others) }];
};
