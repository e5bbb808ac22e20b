/** Builds the steps that restart failed nodes: PD members, stores and TiDB servers. */

import { message, type Template, tr } from '../../../../base/messages/message';
import { pdCommand } from '../../../actions/pd-ctl';
import { bringBack, idsOf, showNodes } from '../../../actions/processes';
import { type Case, forAny } from '../advice';
import { failedStores, forgottenStores, silentStores } from '../trouble';
import { recoversOnline } from './unsafe-recovery';

const messages = {
  pdMajority: tr('Bring back PD on {members}. Nothing else works without its majority.'),
  noChanges: tr('Do not add, remove or move nodes before that.'),
  lookAtPd: tr('Check which PD members are up. It is unknown whether PD still has a majority.'),
  pdSpare: tr('Bring back PD on {members}.'),
  otherPd: tr('Do not stop another PD before that.'),
  quorum: tr('Bring back {stores} to restore the quorum.'),
  keep: tr('Do not remove or replace a store before that.'),
  removed: tr(
    'Check whether an unsafe recovery is still running, and wait for it. The missing voters are on stores that PD has removed.',
  ),
  lookAtPeers: tr('Check which peers of the Regions without a quorum are down. All stores are up.'),
  missing: tr('Bring back {stores}.'),
  replaced: tr('Bring back {stores}. Otherwise the rebuilt copies take up space on the other stores.'),
  otherStores: tr('Do not stop or remove another store before that.'),
  tidb: tr('Bring back at least one TiDB server.'),
};

/** Advises restoring PD's majority. Without it PD has no leader, so there are no timestamps, operators or changes. */
export const pdMajority: Case = ({ trouble, names }) => {
  const { pd, pdFailed } = trouble;
  if (pd === 'quorum') return [];
  if (pd === 'lost' && pdFailed.length > 0) {
    const title = message(messages.pdMajority, { members: names(pdFailed) });
    return [
      { title, commands: [bringBack(pdFailed)], bringsBack: pdFailed, unless: message(messages.noChanges) },
    ];
  }
  return [{ title: message(messages.lookAtPd), commands: [showNodes(trouble, 'pd')] }];
};

export const pdSpare: Case = ({ trouble, names }) => {
  const { pd, pdFailed } = trouble;
  if (pd === 'lost' || pdFailed.length === 0) return [];
  const title = message(messages.pdSpare, { members: names(pdFailed) });
  return [
    { title, commands: [bringBack(pdFailed)], bringsBack: pdFailed, unless: message(messages.otherPd) },
  ];
};

export const quorums: Case = ({ trouble, names }) => {
  if (trouble.noQuorum === 0) return [];
  const silent = silentStores(trouble).flatMap(({ address, isRemoved }) => (isRemoved ? [] : address));
  const unless = message(messages.keep);
  const needed = silent.filter((address) => !trouble.notForQuorum?.includes(address));
  const others = silent.filter((address) => !needed.includes(address));
  const step = (title: Template, stores: readonly string[]) => ({
    title: message(title, { stores: names(stores) }),
    commands: [bringBack(stores, forgottenStores(trouble))],
    bringsBack: stores,
  });
  if (needed.length > 0)
    return [
      { ...step(messages.quorum, needed), unless },
      ...(others.length > 0 ? [step(messages.missing, others)] : []),
    ];
  if (trouble.pd === 'lost') return [];
  if (trouble.stores.some(({ isRemoved }) => isRemoved)) {
    const commands = recoversOnline(trouble) ? [pdCommand('unsafe remove-failed-stores show')] : [];
    return [{ title: message(messages.removed), commands, unless }];
  }
  return [{ title: message(messages.lookAtPeers), commands: [pdCommand('region check down-peer')], unless }];
};

/**
 * Advises bringing back failed stores while every Region has a quorum. It skips a store that was scaled in by force,
 * which has lost its data, and a store whose copies PD has already rebuilt.
 */
export const storesBack: Case = ({ trouble, names }) => {
  const silent = failedStores(trouble).flatMap(({ address, isForgotten, isEmptied }) =>
    isForgotten === true || isEmptied === true ? [] : [address],
  );
  if (trouble.noQuorum > 0 || silent.length === 0) return [];
  const step = { commands: [bringBack(silent)], bringsBack: silent };
  const args = { stores: names(silent) };
  return trouble.missing > 0
    ? [{ title: message(messages.missing, args), ...step, unless: message(messages.otherStores) }]
    : [{ title: message(messages.replaced, args), ...step }];
};

export const tidb: Case = ({ trouble }) => {
  if (!trouble.tidbLost) return [];
  const servers = idsOf(trouble.deadNodes.filter(({ role }) => role === 'tidb'));
  return [{ title: message(messages.tidb), commands: forAny(servers, bringBack), bringsBack: servers }];
};
