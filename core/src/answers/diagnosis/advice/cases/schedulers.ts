import { message, tr } from '../../../../base/messages/message';
import { addScheduler, removeScheduler, setStoreWeight } from '../../../actions/pd-scheduling';
import type { Case } from '../advice';

const messages = {
  add: tr('Start {name} again. No other scheduler does its work.'),
  onPurpose: tr('Skip this while a backup, a restore or maintenance needs it off.'),
  weigh: tr('Give {stores} a weight above 0, so that PD balances to it.'),
  emptied: tr('Skip this if it is kept empty on purpose.'),
  remove: tr('Remove {stores} from {name}. A restart or maintenance left it there.'),
  underWay: tr('Skip this while the store is being restarted, upgraded or emptied.'),
};

export const schedulers: Case = ({ trouble, names }) => {
  if (trouble.pd === 'lost') return [];
  return trouble.obstacles.flatMap(({ reason, stores, setting: name = '' }) => {
    if (reason === 'scheduler-off') {
      const commands = [addScheduler(name)];
      return [{ title: message(messages.add, { name }), commands, unless: message(messages.onPurpose) }];
    }
    if (reason === 'weight-zero') {
      const title = message(messages.weigh, { stores: names(stores) });
      return [{ title, commands: [setStoreWeight(name)], unless: message(messages.emptied) }];
    }
    if (reason !== 'leaders-held') return [];
    const title = message(messages.remove, { stores: names(stores), name });
    return [{ title, commands: [removeScheduler(name)], unless: message(messages.underWay) }];
  });
};
