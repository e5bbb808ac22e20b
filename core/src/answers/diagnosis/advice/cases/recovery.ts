/**
 * Builds the recovery steps for a permanent loss: PD first, then the placement rules, the Regions, and replacements for
 * dead nodes. In this file a site is a data centre.
 */

import { message, type Template, tr } from '../../../../base/messages/message';
import { addNodes, dropNodes, recreatePodsEmpty } from '../../../actions/dead-nodes';
import { saveBundles } from '../../../actions/pd-rules';
import { setPdSetting } from '../../../actions/pd-settings';
import { bringBack, idsOf } from '../../../actions/processes';
import { restoreBackup } from '../../../actions/restore';
import { type Advice, type AdviceContext, type Adviser, actionIfAny, asProcedure } from '../advice';
import type { ClusterTrouble } from '../trouble';
import { silentStores } from '../trouble';
import { adviseRebuildingPd, droppedPdMembers, survivingPdMember } from './pd-rebuild';
import { adviseUnsafeRecovery, checkTablesStep, recoversOnline } from './unsafe-recovery';

const messages = {
  startAll: tr(
    'No TiKV store is left. If the disks are intact, start the machines and the cluster, and no data is lost. Otherwise you need a backup.',
  ),
  restore: tr(
    'Only if the disks are lost, describe a new cluster in new-cluster.yaml and restore a backup into it. All writes after the backup are lost. {how}',
  ),
  byBr: tr('With a log backup, use `br restore point` to lose only the last minutes.'),
  byObject: tr(
    'Write the Restore object into restore.yaml. With a log backup, `restoreMode: pitr` loses only the last minutes.',
  ),
  keepDisks: tr('Do not wipe or reuse the old disks before the restored data is checked.'),
  noProcedure: tr(
    'If the lost nodes can never start again, ask PingCAP or restore a backup into a new cluster. Regionwise knows no recovery for this version on Kubernetes.',
  ),
  drState: tr(
    'First copy the file DR_STATE from the data directory of a surviving PD. It tells whether the sites were in sync.',
  ),
  moveVoters: tr(
    'Only if {stores} can never start again, move all voters to the surviving stores and let them commit on their own.',
  ),
  moveVotersAfterRecovery: tr(
    'Move all voters to the surviving stores, so that PD can rebuild the missing replicas.',
  ),
  policies: tr(
    'Save the old placement rules first. Placement policies that name the lost site need ALTER PLACEMENT POLICY once TiDB serves.',
  ),
  replaceNodes: tr(
    'After that recovery, replace {nodes}. Write the new machines into replacements.yaml first.',
  ),
  newPods: tr('After that recovery, let Kubernetes recreate {nodes} with empty volumes.'),
  morePd: tr('After that recovery, scale PD back to its old number of Pods.'),
  skipLiveNodes: tr('Leave out nodes that can still start, or their data is deleted.'),
};

/** Returns true if Regions have lost all copies and no TiKV answers, so there is nothing to recover from. */
export function isAllLost(trouble: ClusterTrouble): boolean {
  return (
    trouble.noCopyShare > 0 &&
    silentStores(trouble).length > 0 &&
    trouble.liveNodes.every(({ role }) => role !== 'tikv')
  );
}

/** Advises starting everything again, or else restoring a backup. */
export const adviseAfterTotalLoss: Adviser = ({ trouble }) => [
  {
    title: message(messages.startAll),
    commands: [bringBack(idsOf(trouble.deadNodes))],
    nodes: idsOf(trouble.deadNodes),
  },
  {
    title: message(messages.restore, {
      how: message(trouble.platform === 'tiup' ? messages.byBr : messages.byObject),
    }),
    commands: [restoreBackup()],
    // The warning that is shown with the step.
    unless: message(messages.keepDisks),
  },
];

/**
 * Advises recovering PD's majority and the Regions' quorums. If an unsafe recovery has already run, only its
 * follow-up steps remain.
 */
export const adviseRecovery: Adviser = (context) => {
  const { trouble } = context;
  const needsPdRebuild = trouble.pd === 'lost' && trouble.pdFailed.length > 0;
  const needsUnsafeRecovery = trouble.noQuorumShare > 0 && silentStores(trouble).length > 0;
  if (!needsPdRebuild && !needsUnsafeRecovery)
    return trouble.isRecovered
      ? [...lostSiteSteps(context, messages.moveVotersAfterRecovery), checkTablesStep(trouble)]
      : [];
  const hasNoProcedure =
    trouble.platform === 'kubernetes' &&
    ((needsPdRebuild && trouble.operator === 'v2') || (needsUnsafeRecovery && !recoversOnline(trouble)));
  if (hasNoProcedure) return [{ title: message(messages.noProcedure), commands: [] }];
  const regionSteps = needsUnsafeRecovery
    ? [...lostSiteSteps(context), ...adviseUnsafeRecovery(context)]
    : [];
  // The last of `regionSteps` checks the tables. It comes after the replacements, because it may need a new TiDB
  // server.
  return asProcedure(needsUnsafeRecovery ? (needsPdRebuild ? 'full-recovery' : 'recovery') : 'pd-recovery', [
    ...(needsUnsafeRecovery && trouble.isDrSiteLost
      ? [{ title: message(messages.drState), commands: [] }]
      : []),
    ...(needsPdRebuild ? adviseRebuildingPd(context) : []),
    ...regionSteps.slice(0, -1),
    ...replacementSteps(context),
    ...regionSteps.slice(-1),
  ]);
};

/**
 * Returns the step that moves all voters to the surviving site. Returns no step if the rules and the replication mode
 * can both stay as they are.
 *
 * The step also turns DR auto-sync off. In that mode a write waits for both sites, and PD ends the waiting by itself
 * only while most voters are up.
 */
function lostSiteSteps(
  { trouble, listNames }: AdviceContext,
  title: Template = messages.moveVoters,
): Advice[] {
  const { siteRules, isDrSiteLost } = trouble;
  const commands = [
    ...(siteRules === undefined ? [] : [saveBundles(siteRules.groups, siteRules.set)]),
    ...(isDrSiteLost ? [setPdSetting('replication-mode.replication-mode', 'majority')] : []),
  ];
  const stores = listNames(silentStores(trouble).map(({ address }) => address));
  return commands.length === 0
    ? []
    : [{ title: message(title, { stores }), commands, unless: message(messages.policies) }];
}

/**
 * Returns the steps that replace dead nodes. The steps first remove the dead nodes by force, so that the scale-out
 * does not fail on a dead machine. After the recovery, PD no longer needs the dead stores.
 */
function replacementSteps({ trouble, listNames }: AdviceContext): Advice[] {
  const isPdRebuilt = trouble.pd === 'lost';
  const dead = trouble.deadNodes.filter(({ role }) => !isPdRebuilt || role !== 'pd');
  const members = isPdRebuilt ? droppedPdMembers(trouble) : [];
  const warningField = dead.length === 0 ? {} : { unless: message(messages.skipLiveNodes) };
  if (trouble.platform === 'tiup') {
    const nodes = idsOf([...members, ...dead]);
    const commands = [...actionIfAny(dead, dropNodes), addNodes('tikv', 'replacements.yaml')];
    return nodes.length === 0
      ? []
      : [
          {
            title: message(messages.replaceNodes, { nodes: listNames(nodes) }),
            commands,
            nodes,
            ...warningField,
          },
        ];
  }
  // Leave out the PD Pods. A Pod that is still a member of PD cannot rejoin without data, and TiDB Operator's
  // failover replaces that Pod.
  const pods = dead.filter(({ role }) => role !== 'pd');
  const title = message(messages.newPods, { nodes: listNames(idsOf(pods)) });
  return [
    ...(members.length > 0 && survivingPdMember(trouble) === undefined
      ? [{ title: message(messages.morePd), commands: [addNodes('pd')] }]
      : []),
    ...(pods.length === 0 || trouble.operator === 'v2'
      ? []
      : [{ title, commands: [recreatePodsEmpty(pods)], ...warningField }]),
  ];
}
