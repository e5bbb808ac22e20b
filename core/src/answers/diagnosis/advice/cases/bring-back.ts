/** Builds the steps that restart failed nodes: PD members, stores and TiDB servers. */

import { message, type Template, tr } from '../../../../base/messages/message';
import { isStore } from '../../../../input/cluster/cluster';
import { pdCommand } from '../../../actions/pd-ctl';
import { bringBack, idsOf, showNodes } from '../../../actions/processes';
import { type Advice, type AdviceContext, type Adviser, actionIfAny } from '../advice';
import { forgottenStores, restartableStores, silentStores } from '../trouble';
import { recoversOnline } from './unsafe-recovery';

const messages = {
  pdMajority: tr('Bring back PD on {members} to restore its majority.'),
  noChanges: tr('Do not add, remove or move nodes before that.'),
  pdSpare: tr('Bring back PD on {members}.'),
  otherPd: tr('Do not stop another PD before that.'),
  quorum: tr('Bring back {stores} to restore the quorum.'),
  keepStores: tr('Do not remove or replace a store before that.'),
  votersOnRemovedStores: tr(
    'Check whether an unsafe recovery is still running, and wait for it. The missing voters are on stores that PD has removed.',
  ),
  lookAtPeers: tr('Check which peers of the Regions without a quorum are down. All stores are up.'),
  copiesMissing: tr('Bring back {stores}.'),
  copiesRebuilt: tr(
    'Bring back {stores}. If that takes long, check that the other stores have room for the replicas that PD rebuilds.',
  ),
  otherStores: tr('Do not stop or remove another store before that.'),
  others: tr('Start the other nodes that are down: {servers}.'),
  tidb: tr('Bring back at least one TiDB server.'),
  tiproxy: tr('Bring back at least one TiProxy.'),
};

/** The step for an unknown majority, by PD's state in the guessed zones. */
const lookAtPd = {
  quorum: tr('Confirm that PD still has its majority, because the zones of its members are unknown.'),
  lost: tr(
    'Check which PD members are up. Their zones are unknown, but their subnets suggest that PD has no majority.',
  ),
  unknown: tr('Check which PD members are up. It is unknown whether PD still has a majority.'),
};

/** An unsafe recovery cannot be undone, so a restart is tried first even if the disks count as lost. */
export const restartOrRecover = tr('If the disks are intact, bring back {stores} to restore the quorum.');

/** Advises restoring PD's majority. Without it PD has no leader, so there are no timestamps, operators or changes. */
export const adviseRestoringPdMajority: Adviser = ({ trouble, listNames }) => {
  const { pd, pdFailed } = trouble;
  if (pd === 'quorum') return [];
  if (pd === 'lost' && pdFailed.length > 0) {
    const title = message(messages.pdMajority, { members: listNames(pdFailed) });
    return [
      // `unless` is the warning that is shown with the step.
      { title, commands: [bringBack(pdFailed)], bringsBack: pdFailed, unless: message(messages.noChanges) },
    ];
  }
  return pd === 'unknown' && trouble.likelyPd === 'quorum' ? [] : [lookAtPdStep(trouble)];
};

/** Advises confirming a majority that PD has by the guessed zones. That can wait for the restarts, but not for a recovery. */
export function confirmingPdAt(position: 'before-recovery' | 'after-restarts'): Adviser {
  return ({ trouble }) =>
    trouble.pd === 'unknown' &&
    trouble.likelyPd === 'quorum' &&
    position === (trouble.noQuorumShare > 0 ? 'before-recovery' : 'after-restarts')
      ? [lookAtPdStep(trouble)]
      : [];
}

function lookAtPdStep(trouble: AdviceContext['trouble']): Advice {
  return { title: message(lookAtPd[trouble.likelyPd ?? 'unknown']), commands: [showNodes(trouble, 'pd')] };
}

/** Advises bringing back failed PD members while PD's majority is not lost. */
export const adviseRestartingPdMembers: Adviser = ({ trouble, listNames }) => {
  const { pd, pdFailed } = trouble;
  if (pd === 'lost' || pdFailed.length === 0) return [];
  const title = message(messages.pdSpare, { members: listNames(pdFailed) });
  return [
    { title, commands: [bringBack(pdFailed)], bringsBack: pdFailed, unless: message(messages.otherPd) },
  ];
};

/** Advises bringing back unresponsive stores if some Regions have no quorum. Stores that restore a quorum come first. */
export const adviseRestoringQuorums: Adviser = ({ trouble, listStores }) => {
  if (trouble.noQuorumShare === 0) return [];
  const returnableStores = silentStores(trouble).flatMap(({ address, isRemoved }) =>
    isRemoved ? [] : address,
  );
  const unless = message(messages.keepStores);
  const neededForQuorum = returnableStores.filter((address) => !trouble.notForQuorum?.includes(address));
  const otherStores = returnableStores.filter((address) => !neededForQuorum.includes(address));
  const step = (title: Template, stores: readonly string[]) => ({
    title: message(title, { stores: listStores(stores) }),
    commands: [bringBack(stores, forgottenStores(trouble))],
    bringsBack: stores,
  });
  if (neededForQuorum.length > 0)
    return [
      { ...step(trouble.hasLostDisks ? restartOrRecover : messages.quorum, neededForQuorum), unless },
      ...(otherStores.length > 0 ? [step(messages.copiesMissing, otherStores)] : []),
    ];
  // Bringing back stores cannot restore a quorum. The remaining steps query PD, so they need PD's majority.
  if (trouble.pd === 'lost') return [];
  if (trouble.stores.some(({ isRemoved }) => isRemoved)) {
    const commands = recoversOnline(trouble) ? [pdCommand('unsafe remove-failed-stores show')] : [];
    return [{ title: message(messages.votersOnRemovedStores), commands, unless }];
  }
  return [{ title: message(messages.lookAtPeers), commands: [pdCommand('region check down-peer')], unless }];
};

/** Advises bringing back failed stores while every Region has a quorum. */
export const adviseRestartingStores: Adviser = ({ trouble, listStores }) => {
  const returnableStores = restartableStores(trouble);
  if (trouble.noQuorumShare > 0 || returnableStores.length === 0) return [];
  const step = { commands: [bringBack(returnableStores)], bringsBack: returnableStores };
  const args = { stores: listStores(returnableStores) };
  const isTiflash = ({ role }: { readonly role: string }) => role === 'tiflash';
  const lostTiflash = idsOf(trouble.deadNodes.filter(isTiflash));
  // Only another TiFlash could take the replicas of a lost one.
  if (returnableStores.every((id) => lostTiflash.includes(id)) && !trouble.liveNodes.some(isTiflash))
    return [{ title: message(messages.copiesMissing, args), ...step }];
  return trouble.missingCopyShare > 0
    ? [{ title: message(messages.copiesMissing, args), ...step, unless: message(messages.otherStores) }]
    : [{ title: message(messages.copiesRebuilt, args), ...step }];
};

/** Adds a step after the last restart that starts the remaining servers, such as the TiDB on a store's machine. */
export function withOtherServersStarted(
  advice: readonly Advice[],
  { trouble, listNames }: AdviceContext,
): readonly Advice[] {
  const last = advice.findLastIndex(({ bringsBack }) => bringsBack !== undefined);
  const started = new Set(advice.flatMap(({ bringsBack = [] }) => bringsBack));
  const servers = idsOf(
    trouble.deadNodes.filter((node) => !isStore(node) && node.role !== 'pd' && !started.has(node.id)),
  );
  // Kubernetes starts such Pods by itself.
  if (trouble.platform !== 'tiup' || last < 0 || servers.length === 0) return advice;
  const title = message(messages.others, { servers: listNames(servers) });
  return advice.toSpliced(last + 1, 0, { title, commands: [bringBack(servers)], bringsBack: servers });
}

export const adviseRestartingTidb: Adviser = ({ trouble }) => {
  if (!trouble.tidbLost) return [];
  const servers = idsOf(trouble.deadNodes.filter(({ role }) => role === 'tidb'));
  return [{ title: message(messages.tidb), commands: actionIfAny(servers, bringBack), bringsBack: servers }];
};

export const adviseRestartingTiproxy: Adviser = ({ trouble: { deadNodes, liveNodes } }) => {
  const servers = idsOf(deadNodes.filter(({ role }) => role === 'tiproxy'));
  if (servers.length === 0 || liveNodes.some(({ role }) => role === 'tiproxy')) return [];
  return [{ title: message(messages.tiproxy), commands: [bringBack(servers)], bringsBack: servers }];
};
