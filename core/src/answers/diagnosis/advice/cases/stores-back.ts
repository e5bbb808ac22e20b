import { message, tr } from '../../../../base/messages/message';
import { bringBack } from '../../../actions/processes';
import type { Case } from '../advice';
import { failedStores } from '../silent-stores';

const messages = {
  missing: tr('Bring back {stores}.'),
  replaced: tr('Bring back {stores}. Otherwise the rebuilt copies take up space on the other stores.'),
  others: tr('Do not stop or remove another store before that.'),
};

/** Where quorums are lost, `quorums` has said so already. What was scaled in by force has lost its data, and nobody waits for a store without copies. */
export const storesBack: Case = ({ trouble, names }) => {
  const silent = failedStores(trouble).flatMap(({ address, isForgotten, isEmptied }) =>
    isForgotten === true || isEmptied === true ? [] : [address],
  );
  if (trouble.noQuorum > 0 || silent.length === 0) return [];
  const step = { commands: [bringBack(silent)], bringsBack: silent };
  const args = { stores: names(silent) };
  return trouble.missing > 0
    ? [{ title: message(messages.missing, args), ...step, unless: message(messages.others) }]
    : [{ title: message(messages.replaced, args), ...step }];
};
