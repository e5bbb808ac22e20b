import { message, tr } from '../../../../base/messages/message';
import { pdCommand } from '../../../actions/pd-ctl';
import type { Case } from '../advice';

const messages = {
  look: tr(
    'Check the slow disk of {stores}. PD moves the leaders back once slow_score has been 1 for a while.',
  ),
  force: tr('Do not remove evict-slow-store-scheduler, or queries wait for the slow disk.'),
};

/** PD's evict-slow-store takes the leaders off one such store (`evict_slow_store.go` of tikv/pd). */
export const slowStores: Case = ({ trouble, names }) =>
  trouble.obstacles
    .filter(({ reason }) => reason === 'slow-store')
    .map(({ stores }) => ({
      title: message(messages.look, { stores: names(stores) }),
      commands: [pdCommand('store')],
      unless: message(messages.force),
    }));
