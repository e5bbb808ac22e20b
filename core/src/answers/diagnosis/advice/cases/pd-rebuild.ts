/**
 * Builds the advice for a PD cluster that has permanently lost its majority. PD is rebuilt from one surviving member if
 * possible, and otherwise it starts without data.
 */

import { atLeast } from '../../../../base/facts/versions';
import { message, tr } from '../../../../base/messages/message';
import { isStore } from '../../../../input/cluster/cluster';
import { dropNodes, recreatePodsEmpty } from '../../../actions/dead-nodes';
import {
  forceNewCluster,
  fromOldMemberSince,
  recoverPd,
  restartPd,
  startEmptyPd,
} from '../../../actions/pd-recover';
import { idsOf, type NodeName, startNodes, stopNodes } from '../../../actions/processes';
import { type Advice, type AdviceContext, type Adviser, actionIfAny } from '../advice';
import type { ClusterTrouble } from '../trouble';

const messages = {
  fromSurvivor: tr(
    'Only if {members} can never start again, make {survivor} the only PD member and restart the other nodes. Table data is kept. Changes to PD’s settings and rules that had not reached {survivor} are lost.',
  ),
  fromSurvivorWarning: tr(
    'Do not do this while a majority of PD can still start. Never start an old member again. The clock of {survivor} must not be behind.',
  ),
  fromEmpty: tr(
    'Only if PD cannot get its majority back, start an empty PD with the old cluster ID and restart the other nodes. Table data is kept. PD’s settings and placement rules are lost, so set them again. ALLOC_ID must be far above every ID in use. {how}',
  ),
  onMachines: tr(
    'First deploy PD at the old addresses, or move its data directories away. CLUSTER_ID is in TiKV’s log, after “connect to PD cluster”.',
  ),
  inPods: tr('The volumes of all PD Pods are deleted.'),
  fromEmptyWarning: tr('Do not do this while a majority of PD can still start.'),
  withProgramHint: tr('{step} PD_RECOVER is the path of pd-recover from the TiDB Toolkit.'),
};

/**
 * Returns the PD member from which PD can be rebuilt, or undefined if there is none or the version is too old.
 * `pdAddress` names a member that is up.
 */
export function survivingPdMember({
  pdAddress,
  version,
}: Pick<ClusterTrouble, 'pdAddress' | 'version'>): string | undefined {
  return pdAddress !== '' && atLeast(version, fromOldMemberSince) ? pdAddress : undefined;
}

/**
 * Returns the PD members that a rebuild leaves out and that need replacements. Without a survivor, TiUP restarts all
 * members empty, so none is left out.
 */
export function droppedPdMembers(trouble: ClusterTrouble): NodeName[] {
  const survivor = survivingPdMember(trouble);
  const members = [...trouble.liveNodes, ...trouble.deadNodes].filter(({ role }) => role === 'pd');
  if (survivor !== undefined) return members.filter(({ id }) => id !== survivor);
  return trouble.platform === 'tiup'
    ? []
    : members.filter(({ id }) => id !== pdMembersStartedEmpty(trouble)[0]);
}

/**
 * Returns the PD members that start without data if no member survives. On Kubernetes only one does. Commands are
 * sent to the first member of the list.
 */
export function pdMembersStartedEmpty({ liveNodes, deadNodes, platform }: ClusterTrouble): string[] {
  const members = idsOf([...liveNodes, ...deadNodes].filter(({ role }) => role === 'pd')).toSorted();
  return platform === 'tiup' ? members : members.slice(0, 1);
}

/** Returns the live TiDB servers, which a rebuild must stop and start again. */
export function liveTidbServers({ liveNodes }: ClusterTrouble): NodeName[] {
  return liveNodes.filter(({ role }) => role === 'tidb');
}

/**
 * Advises rebuilding PD. If some Regions lack a quorum, TiDB cannot start yet, so starting it is left to a later step.
 */
export const adviseRebuildingPd: Adviser = (context) => {
  const { trouble } = context;
  const isTiup = trouble.platform === 'tiup';
  const stores = trouble.liveNodes.filter(isStore);
  const dropped = droppedPdMembers(trouble);
  const liveDroppedMembers = trouble.liveNodes.filter((node) => dropped.includes(node));
  const step = rebuildStep(context);
  return [
    {
      ...step,
      title: isTiup ? step.title : message(messages.withProgramHint, { step: step.title }),
      commands: [
        ...(isTiup
          ? actionIfAny([...liveTidbServers(trouble), ...stores, ...liveDroppedMembers], stopNodes)
          : []),
        ...step.commands,
        // A member that is left out must not start again with its old data.
        ...(survivingPdMember(trouble) === undefined
          ? []
          : actionIfAny(dropped, isTiup ? dropNodes : recreatePodsEmpty)),
        ...actionIfAny(stores, startNodes),
        ...(trouble.noQuorumShare > 0 ? [] : actionIfAny(liveTidbServers(trouble), startNodes)),
      ],
    },
  ];
};

/** Returns the step with the commands for PD itself, without stopping and starting the other nodes. */
function rebuildStep({ trouble, listNames }: AdviceContext): Advice {
  const survivor = survivingPdMember(trouble);
  if (survivor !== undefined) {
    return {
      title: message(messages.fromSurvivor, {
        members: listNames(trouble.pdFailed),
        survivor: listNames([survivor]),
      }),
      commands: [forceNewCluster(survivor), recoverPd('old-member'), restartPd([survivor])],
      unless: message(messages.fromSurvivorWarning, { survivor: listNames([survivor]) }),
    };
  }
  const members = pdMembersStartedEmpty(trouble);
  const how = message(trouble.platform === 'tiup' ? messages.onMachines : messages.inPods);
  return {
    title: message(messages.fromEmpty, { how }),
    commands: [startEmptyPd(members), recoverPd('empty'), restartPd(members)],
    unless: message(messages.fromEmptyWarning),
  };
}
