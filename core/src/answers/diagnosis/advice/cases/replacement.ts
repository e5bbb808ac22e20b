/** Builds the advice for replacing dead nodes of a TiUP cluster that still has all its quorums. */

import { message, type Template, tr } from '../../../../base/messages/message';
import { addNodes, drainStores, dropNodes } from '../../../actions/dead-nodes';
import { deleteStore } from '../../../actions/pd-scheduling';
import { idsOf } from '../../../actions/processes';
import { prune } from '../../../actions/tiup';
import { type Advice, type Case, forAny } from '../advice';
import { failedStores, isStore, type TroubledStore } from '../trouble';
import { addsStore } from './room';

const messages = {
  replace: tr(
    'Only if {nodes} can never start again, list new machines in replacements.yaml and deploy them.',
  ),
  takeOut: tr('In that case, scale in {nodes} once the new stores are up.'),
  takeOutIf: tr('Only if {nodes} can never start again, scale in once the new stores are up.'),
  forgotten: tr('Remove {nodes} from PD too. TiUP removed it by force, but PD still counts its copies.'),
  emptied: tr('Remove {nodes}. No copy is left there.'),
  orBack: tr('To keep using it, start it instead.'),
  notInFile: tr('Skip this if it belongs to the cluster and is only missing from this file.'),
  canReturn: tr('Removing a node deletes its data.'),
  prune: tr('Wait for the state Tombstone, then prune {nodes}. --force skips the dead machines.'),
  endsWithError: tr(
    'Removing a node deletes its data. If scale-out fails on a dead machine, go on once the new nodes are Up.',
  ),
};

/**
 * Advises replacing dead nodes. Dead PD members leave before new members join, because otherwise the majority grows.
 * Stores leave last, because PD refuses to have fewer than `max-replicas` stores (`RemoveStore` of tikv/pd).
 */
export const replacement: Case = ({ trouble, names }) => {
  const { pd, pdFailed, noQuorum, obstacles, deadNodes, platform } = trouble;
  const failed = failedStores(trouble);
  if (platform !== 'tiup' || pd !== 'quorum' || noQuorum > 0 || pdFailed.length + failed.length === 0)
    return [];
  const isAdded = addsStore(obstacles);
  // Forgotten and emptied stores need no replacement if the other stores have room for their copies.
  const forgotten = isAdded ? [] : failed.filter(({ isForgotten }) => isForgotten);
  const emptied = isAdded ? [] : failed.filter(({ isEmptied, isForgotten }) => isEmptied && !isForgotten);
  const stores = failed.filter((store) => !forgotten.includes(store) && !emptied.includes(store));
  const servers = pdFailed.length + stores.length === 0 ? [] : deadNodes.filter((node) => !isStore(node));
  const needsNew = servers.length > 0 || (stores.length > 0 && !isAdded);
  const addresses = (some: readonly TroubledStore[]) => some.map(({ address }) => address);
  const removal = (some: readonly TroubledStore[], title: Template, unless: Template): Advice[] => {
    const listed = some.flatMap(({ address, isForgotten }) =>
      isForgotten ? [] : { id: address, role: 'tikv' as const },
    );
    const commands = [
      ...forAny(listed, drainStores),
      ...some.filter(({ isForgotten }) => isForgotten).map(deleteStore),
    ];
    return some.length === 0
      ? []
      : [{ title: message(title, { nodes: names(addresses(some)) }), commands, unless: message(unless) }];
  };
  const pruned = addresses(failed.filter(({ isForgotten }) => !isForgotten));
  const replace: Advice = {
    title: message(messages.replace, {
      nodes: names([...idsOf(servers), ...(isAdded ? [] : addresses(stores))]),
    }),
    commands: [...forAny(servers, dropNodes), addNodes('tikv', 'replacements.yaml')],
    unless: message(pruned.length === 0 ? messages.canReturn : messages.endsWithError),
  };
  const steps: Advice[] = [
    ...removal(forgotten, messages.forgotten, messages.notInFile),
    ...removal(emptied, messages.emptied, messages.orBack),
    ...(needsNew ? [replace] : []),
    ...removal(stores, needsNew && !isAdded ? messages.takeOut : messages.takeOutIf, messages.canReturn),
    ...(pruned.length === 0
      ? []
      : [{ title: message(messages.prune, { nodes: names(pruned) }), commands: [prune(true)] }]),
  ];
  // A whole zone nearly always comes back, so replacing it is only a fallback.
  return trouble.wideDomains?.length ? steps.map((step) => ({ ...step, isFallback: true })) : steps;
};
