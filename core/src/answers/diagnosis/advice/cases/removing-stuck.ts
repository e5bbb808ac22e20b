/** Builds the advice for a scale-in that cannot finish. */

import { message, tr } from '../../../../base/messages/message';
import { addNodes } from '../../../actions/dead-nodes';
import { cancelRemoval } from '../../../actions/pd-ctl';
import type { Advice, AdviceContext, Adviser } from '../advice';
import { inZonesOf } from '../in-zones';
import type { TroubledStore } from '../trouble';
import { leavingStores } from '../trouble';

const messages = {
  add: tr('Add a store. No other store can take the replicas that are left on {stores}.'),
  addTiflash: tr('Or add a TiFlash node to take the replicas that are left on {stores}.'),
  doNotForce: tr(
    'Do not stop the leaving store or scale it in with --force, because its replicas are still needed.',
  ),
  forceInVain: tr('Do not scale in the leaving store with --force, because PD would still wait for it.'),
  cancel: tr(
    'You can instead cancel the removal of {stores}, which began earlier, so that its replicas need not move.',
  ),
  tooLate: tr('This does not work once the store is Tombstone.'),
};

/** Advises on a store whose removal is stuck. A leaving store stays `Offline` until its last Region has moved. */
export const adviseOnStuckRemoval: Adviser = (context) => {
  const { trouble, listNames } = context;
  const { pd, noQuorumShare, missingCopyShare, obstacles } = trouble;
  if (pd === 'lost') return [];
  const reachableLeavingStores = leavingStores(trouble);
  const isReachable = (address: string) => reachableLeavingStores.some((store) => store.address === address);
  const stuckRemovals = obstacles.filter(({ reason }) => reason === 'removing-stuck');
  return [
    // `tiflash` is set if only TiFlash can take the remaining copies.
    ...stuckRemovals.map(({ stores, tiflash }) => ({
      title: inZonesOf(
        trouble,
        stores,
        message(tiflash === undefined ? messages.add : messages.addTiflash, {
          stores: listNames(stores),
        }),
      ),
      commands: [addNodes(tiflash === undefined ? 'tikv' : 'tiflash')],
      nodes: stores,
      // The warning that is shown with the step.
      unless: message(stores.some(isReachable) ? messages.doNotForce : messages.forceInVain),
    })),
    // Also offer to cancel the removal. That helps regardless of what blocks it, because no copy has to move then.
    ...(noQuorumShare === 0 && (missingCopyShare > 0 || stuckRemovals.length > 0)
      ? cancelSteps(context, reachableLeavingStores)
      : []),
  ];
};

/**
 * Returns the step that cancels a removal. There is none on Kubernetes, where TiDB Operator would remove the store
 * again.
 */
function cancelSteps(
  { trouble, listNames }: AdviceContext,
  stores: readonly TroubledStore[],
): readonly Advice[] {
  if (trouble.platform === 'kubernetes' || stores.length === 0) return [];
  const nodes = stores.map(({ address }) => address);
  return [
    {
      title: message(messages.cancel, { stores: listNames(nodes) }),
      nodes,
      commands: stores.flatMap((store) => cancelRemoval(trouble, store)),
      unless: message(messages.tooLate),
    },
  ];
}
