/** Builds the advice for a scale-in that cannot finish. */

import { message, tr } from '../../../../base/messages/message';
import { addNodes } from '../../../actions/dead-nodes';
import { cancelRemoval } from '../../../actions/pd-ctl';
import type { Advice, Case, Situation } from '../advice';
import type { TroubledStore } from '../trouble';
import { leavingStores } from '../trouble';

const messages = {
  add: tr('Add a store. No other store can take the copies that are left on {stores}.'),
  addTiflash: tr('Or add a TiFlash node to take the copies that are left on {stores}.'),
  force: tr('Do not stop it or scale it in with --force. Its copies are still needed.'),
  forceInVain: tr('Do not scale it in with --force. PD would still wait for it.'),
  cancel: tr('Or keep {stores}, and cancel its removal.'),
  tooLate: tr('This does not work once the store is Tombstone.'),
};

/** Advises on a store whose removal is stuck. A leaving store stays `Offline` until its last Region has moved. */
export const removingStuck: Case = (situation) => {
  const { trouble, names } = situation;
  const { pd, noQuorum, missing, obstacles } = trouble;
  if (pd === 'lost') return [];
  const leaving = leavingStores(trouble);
  const answers = (address: string) => leaving.some((store) => store.address === address);
  const stuck = obstacles.filter(({ reason }) => reason === 'removing-stuck');
  return [
    ...stuck.map(({ stores, tiflash }) => ({
      title: message(tiflash === undefined ? messages.add : messages.addTiflash, { stores: names(stores) }),
      commands: [addNodes(tiflash === undefined ? 'tikv' : 'tiflash')],
      unless: message(stores.some(answers) ? messages.force : messages.forceInVain),
    })),
    // Cancelling helps whatever blocks the removal, because no copy has to move then.
    ...(noQuorum === 0 && (missing > 0 || stuck.length > 0) ? cancelled(situation, leaving) : []),
  ];
};

/** Returns the step that cancels a removal. There is none on Kubernetes, where the operator would remove the store again. */
function cancelled({ trouble, names }: Situation, stores: readonly TroubledStore[]): readonly Advice[] {
  if (trouble.platform === 'kubernetes' || stores.length === 0) return [];
  return [
    {
      title: message(messages.cancel, { stores: names(stores.map(({ address }) => address)) }),
      commands: stores.flatMap((store) => cancelRemoval(trouble, store)),
      unless: message(messages.tooLate),
    },
  ];
}
