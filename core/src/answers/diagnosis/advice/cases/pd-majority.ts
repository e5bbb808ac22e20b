import { message, tr } from '../../../../base/messages/message';
import { bringBack, showNodes } from '../../../actions/processes';
import type { Case } from '../advice';

const messages = {
  start: tr('Bring back PD on {members}. Nothing else works without its majority.'),
  refused: tr('Do not add, remove or move nodes before that.'),
  look: tr('Check which PD members are up. It is unknown whether PD still has a majority.'),
};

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
