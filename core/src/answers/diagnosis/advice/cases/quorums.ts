import { message, tr } from '../../../../base/messages/message';
import { pdCommand } from '../../../actions/pd-ctl';
import { bringBack } from '../../../actions/processes';
import type { Case } from '../advice';
import { forgottenStores, silentStores } from '../silent-stores';
import { recoversOnline } from './unsafe-recovery';

const messages = {
  start: tr('Bring back {stores} to restore the quorum.'),
  keep: tr('Do not remove or replace a store before that.'),
  removed: tr(
    'Check whether an unsafe recovery is still running, and wait for it. The missing voters are on stores that PD has removed.',
  ),
  look: tr('Check which peers of the Regions without a quorum are down. All stores are up.'),
};

export const quorums: Case = ({ trouble, names }) => {
  if (trouble.noQuorum === 0) return [];
  const silent = silentStores(trouble).flatMap(({ address, isRemoved }) => (isRemoved ? [] : address));
  const unless = message(messages.keep);
  if (silent.length > 0) {
    return [
      {
        title: message(messages.start, { stores: names(silent) }),
        commands: [bringBack(silent, forgottenStores(trouble))],
        bringsBack: silent,
        unless,
      },
    ];
  }
  if (trouble.pd === 'lost') return [];
  if (trouble.stores.some(({ isRemoved }) => isRemoved)) {
    const commands = recoversOnline(trouble) ? [pdCommand('unsafe remove-failed-stores show')] : [];
    return [{ title: message(messages.removed), commands, unless }];
  }
  return [{ title: message(messages.look), commands: [pdCommand('region check down-peer')], unless }];
};
