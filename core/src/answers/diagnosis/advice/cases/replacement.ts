/** Builds the advice for replacing dead nodes of a TiUP cluster that still has all its quorums. */

import { message, type Template, tr } from '../../../../base/messages/message';
import { isStore } from '../../../../input/cluster/cluster';
import { addNodes, drainStores, dropNodes } from '../../../actions/dead-nodes';
import { deleteStore } from '../../../actions/pd-scheduling';
import { idsOf } from '../../../actions/processes';
import { prune } from '../../../actions/tiup';
import { type Advice, type Adviser, actionIfAny } from '../advice';
import { inZonesOf } from '../in-zones';
import { failedStores, type TroubledStore } from '../trouble';
import { addsStore } from './room';

const messages = {
  replace: tr(
    'Only if {nodes} can never start again, list new machines in replacements.yaml and deploy them.',
  ),
  scaleIn: tr('In that case, scale in {nodes} once the new stores are up.'),
  scaleInIfLost: tr('Only if {nodes} can never start again, scale in once the new stores are up.'),
  forgotten: tr('Remove {nodes} from PD too. TiUP removed it by force, but PD still counts its replicas.'),
  emptied: tr('Remove {nodes}. No replica is left there.'),
  startInstead: tr('If you want to keep the store, start it again instead.'),
  notInFile: tr('Skip this if it belongs to the cluster and is only missing from this file.'),
  deletesData: tr('Removing a node deletes its data.'),
  prune: tr(
    'Wait for the state Tombstone, then prune {nodes}. With --force, TiUP skips the machines that it cannot reach.',
  ),
  endsWithError: tr(
    'Removing a node deletes its data. If scale-out fails on a dead machine, go on once the new nodes are Up.',
  ),
};

/**
 * Advises replacing dead nodes. Dead PD members leave before new members join, because otherwise PD would need more
 * votes for a majority. Stores leave last, because PD refuses to have fewer than `max-replicas` stores (`RemoveStore`
 * of tikv/pd).
 */
export const adviseReplacingNodes: Adviser = ({ trouble, listNames }) => {
  const { pd, pdFailed, noQuorumShare, obstacles, deadNodes, platform } = trouble;
  const failed = failedStores(trouble);
  if (platform !== 'tiup' || pd !== 'quorum' || noQuorumShare > 0 || pdFailed.length + failed.length === 0)
    return [];
  const otherAdviceAddsStore = addsStore(obstacles);
  // A store is *forgotten* if TiUP has removed it by force but PD still lists it. It is *emptied* if PD has rebuilt all
  // its copies elsewhere. Neither needs a replacement if the other stores have enough room.
  const forgotten = otherAdviceAddsStore ? [] : failed.filter(({ isForgotten }) => isForgotten);
  const emptied = otherAdviceAddsStore
    ? []
    : failed.filter(({ isEmptied, isForgotten }) => isEmptied && !isForgotten);
  const storesToReplace = failed.filter((store) => !forgotten.includes(store) && !emptied.includes(store));
  // Dead nodes of other roles are replaced only along with a PD member or a store.
  const serversToReplace =
    pdFailed.length + storesToReplace.length === 0 ? [] : deadNodes.filter((node) => !isStore(node));
  const needsScaleOut = serversToReplace.length > 0 || (storesToReplace.length > 0 && !otherAdviceAddsStore);
  const addresses = (stores: readonly TroubledStore[]) => stores.map(({ address }) => address);
  const removalSteps = (stores: readonly TroubledStore[], title: Template, warning: Template): Advice[] => {
    const storesKnownToTiup = stores.flatMap(({ address, isForgotten }) =>
      isForgotten ? [] : { id: address, role: 'tikv' as const },
    );
    const commands = [
      ...actionIfAny(storesKnownToTiup, drainStores),
      ...stores.filter(({ isForgotten }) => isForgotten).map(deleteStore),
    ];
    return stores.length === 0
      ? []
      : [
          {
            title: message(title, { nodes: listNames(addresses(stores)) }),
            commands,
            nodes: addresses(stores),
            unless: message(warning),
          },
        ];
  };
  const addressesToPrune = addresses(failed.filter(({ isForgotten }) => !isForgotten));
  const scaleOutStep: Advice = {
    title: inZonesOf(
      trouble,
      otherAdviceAddsStore ? [] : addresses(storesToReplace),
      message(messages.replace, {
        nodes: listNames([
          ...idsOf(serversToReplace),
          ...(otherAdviceAddsStore ? [] : addresses(storesToReplace)),
        ]),
      }),
    ),
    commands: [...actionIfAny(serversToReplace, dropNodes), addNodes('tikv', 'replacements.yaml')],
    nodes: idsOf(serversToReplace),
    unless: message(addressesToPrune.length === 0 ? messages.deletesData : messages.endsWithError),
  };
  const steps: Advice[] = [
    ...removalSteps(forgotten, messages.forgotten, messages.notInFile),
    ...removalSteps(emptied, messages.emptied, messages.startInstead),
    ...(needsScaleOut ? [scaleOutStep] : []),
    ...removalSteps(
      storesToReplace,
      needsScaleOut && !otherAdviceAddsStore ? messages.scaleIn : messages.scaleInIfLost,
      messages.deletesData,
    ),
    ...(addressesToPrune.length === 0
      ? []
      : [
          { title: message(messages.prune, { nodes: listNames(addressesToPrune) }), commands: [prune(true)] },
        ]),
  ];
  // A replacement is needed only if the nodes never come back. `wideDomains` lists the zones or racks that have failed
  // as a whole. They nearly always come back, so even the removal of their emptied stores is only a fallback.
  const isFallback = Boolean(trouble.wideDomains?.length) || forgotten.length + emptied.length === 0;
  return isFallback ? steps.map((step) => ({ ...step, isFallback: true, procedure: 'replacement' })) : steps;
};
