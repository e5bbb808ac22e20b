/** Builds the advice for a PD cluster that has lost its majority for good. */

import { atLeast } from '../../../../base/facts/versions';
import { message, tr } from '../../../../base/messages/message';
import { dropNodes, emptyPods } from '../../../actions/dead-nodes';
import {
  forceNewCluster,
  fromOldMemberSince,
  recoverPd,
  restartPd,
  startEmptyPd,
} from '../../../actions/pd-recover';
import { idsOf, type NodeName, startNodes, stopNodes } from '../../../actions/processes';
import { type Advice, type Case, forAny, type Situation } from '../advice';
import { isStore, type Trouble } from '../trouble';

const messages = {
  rebuild: tr(
    'Only if {members} can never start again, make {survivor} the only PD member and restart the other nodes. Table data is kept. Changes to PD’s settings and rules that had not reached {survivor} are lost.',
  ),
  canReturn: tr(
    'Do not do this while a majority of PD can still start. Never start an old member again. The clock of {survivor} must not be behind.',
  ),
  empty: tr(
    'Only if PD cannot get its majority back, start an empty PD with the old cluster ID and restart the other nodes. Table data is kept. PD’s settings and placement rules are lost, so set them again. ALLOC_ID must be far above every ID in use. {how}',
  ),
  onMachines: tr(
    'First deploy PD at the old addresses, or move its data directories away. CLUSTER_ID is in TiKV’s log, after “connect to PD cluster”.',
  ),
  inPods: tr('The volumes of all PD Pods are deleted.'),
  hasData: tr('Do not do this while a majority of PD can still start.'),
  program: tr('{step} PD_RECOVER is the path of pd-recover from the TiDB Toolkit.'),
};

/** Returns the PD member from which PD can be rebuilt, or undefined if there is none or the version is too old. */
export function survivorOf({ pdAddress, version }: Trouble): string | undefined {
  return pdAddress !== '' && atLeast(version, fromOldMemberSince) ? pdAddress : undefined;
}

/** Returns the PD members that a rebuild leaves out and that need replacements. */
export function droppedMembers(trouble: Trouble): NodeName[] {
  const survivor = survivorOf(trouble);
  const members = [...trouble.liveNodes, ...trouble.deadNodes].filter(({ role }) => role === 'pd');
  if (survivor !== undefined) return members.filter(({ id }) => id !== survivor);
  return trouble.platform === 'tiup' ? [] : members.filter(({ id }) => id !== emptyMembers(trouble)[0]);
}

/** Returns the PD members that start without data. Commands are sent to the first member. */
export function emptyMembers({ liveNodes, deadNodes, platform }: Trouble): string[] {
  const members = idsOf([...liveNodes, ...deadNodes].filter(({ role }) => role === 'pd')).toSorted();
  return platform === 'tiup' ? members : members.slice(0, 1);
}

/** Returns the nodes that a rebuild stops and starts besides PD and the stores. */
export function clientsOf({ liveNodes }: Trouble): NodeName[] {
  return liveNodes.filter(({ role }) => role === 'tidb');
}

/** Advises rebuilding PD. TiDB cannot start while Regions lack a quorum, so in that case a later step starts it. */
export const pdRebuild: Case = (situation) => {
  const { trouble } = situation;
  const isTiup = trouble.platform === 'tiup';
  const stores = trouble.liveNodes.filter(isStore);
  const dropped = droppedMembers(trouble);
  const others = trouble.liveNodes.filter((node) => dropped.includes(node));
  const step = rebuild(situation);
  return [
    {
      ...step,
      title: isTiup ? step.title : message(messages.program, { step: step.title }),
      commands: [
        ...(isTiup ? forAny([...clientsOf(trouble), ...stores, ...others], stopNodes) : []),
        ...step.commands,
        // A member that is left out must not start again with its old data.
        ...(survivorOf(trouble) === undefined ? [] : forAny(dropped, isTiup ? dropNodes : emptyPods)),
        ...forAny(stores, startNodes),
        ...(trouble.noQuorum > 0 ? [] : forAny(clientsOf(trouble), startNodes)),
      ],
    },
  ];
};

function rebuild({ trouble, names }: Situation): Advice {
  const survivor = survivorOf(trouble);
  if (survivor !== undefined) {
    return {
      title: message(messages.rebuild, { members: names(trouble.pdFailed), survivor }),
      commands: [forceNewCluster(survivor), recoverPd('old-member'), restartPd([survivor])],
      unless: message(messages.canReturn, { survivor }),
    };
  }
  const members = emptyMembers(trouble);
  const how = message(trouble.platform === 'tiup' ? messages.onMachines : messages.inPods);
  return {
    title: message(messages.empty, { how }),
    commands: [startEmptyPd(members), recoverPd('empty'), restartPd(members)],
    unless: message(messages.hasData),
  };
}
