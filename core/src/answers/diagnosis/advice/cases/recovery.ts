/**
 * Builds the recovery steps for a permanent loss: PD first, then the rules, the Regions, and replacements for dead
 * nodes.
 */

import { message, type Template, tr } from '../../../../base/messages/message';
import { addNodes, dropNodes, emptyPods } from '../../../actions/dead-nodes';
import { saveBundles } from '../../../actions/pd-rules';
import { setPdSetting } from '../../../actions/pd-settings';
import { bringBack, idsOf } from '../../../actions/processes';
import { restoreBackup } from '../../../actions/restore';
import { type Advice, type Case, forAny, type Situation } from '../advice';
import type { Trouble } from '../trouble';
import { silentStores } from '../trouble';
import { droppedMembers, pdRebuild, survivorOf } from './pd-rebuild';
import { checkTables, recoversOnline, unsafeRecovery } from './unsafe-recovery';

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
  site: tr(
    'Only if {stores} can never start again, move all voters to the surviving stores and let them commit on their own.',
  ),
  siteLeft: tr('Move all voters to the surviving stores, so that PD can rebuild the missing copies.'),
  policies: tr(
    'Save the old placement rules first. Placement policies that name the lost site need ALTER PLACEMENT POLICY once TiDB serves.',
  ),
  successors: tr(
    'After that recovery, replace {nodes}. Write the new machines into replacements.yaml first.',
  ),
  newPods: tr('After that recovery, let Kubernetes recreate {nodes} with empty volumes.'),
  morePd: tr('After that recovery, raise the replicas of PD to the old number.'),
  isBack: tr('Leave out nodes that can still start, or their data is deleted.'),
};

/** Returns true if no TiKV answers, so there is nothing to recover from. */
export function isAllLost(trouble: Trouble): boolean {
  return (
    trouble.lost > 0 &&
    silentStores(trouble).length > 0 &&
    trouble.liveNodes.every(({ role }) => role !== 'tikv')
  );
}

export const allLost: Case = ({ trouble }) => [
  { title: message(messages.startAll), commands: [bringBack(idsOf(trouble.deadNodes))] },
  {
    title: message(messages.restore, {
      how: message(trouble.platform === 'tiup' ? messages.byBr : messages.byObject),
    }),
    commands: [restoreBackup()],
    unless: message(messages.keepDisks),
  },
];

export const recovery: Case = (situation) => {
  const { trouble } = situation;
  const needsPd = trouble.pd === 'lost' && trouble.pdFailed.length > 0;
  const needsRegions = trouble.noQuorum > 0 && silentStores(trouble).length > 0;
  if (!needsPd && !needsRegions)
    return trouble.isRecovered ? [...lostSite(situation, messages.siteLeft), checkTables(trouble)] : [];
  const isUnknown =
    trouble.platform === 'kubernetes' &&
    ((needsPd && trouble.operator === 'v2') || (needsRegions && !recoversOnline(trouble)));
  if (isUnknown) return [{ title: message(messages.noProcedure), commands: [] }];
  const regions = needsRegions ? [...lostSite(situation), ...unsafeRecovery(situation)] : [];
  // The check of the tables comes last: it may need a new TiDB server.
  return [
    ...(needsRegions && trouble.isDrSiteLost ? [{ title: message(messages.drState), commands: [] }] : []),
    ...(needsPd ? pdRebuild(situation) : []),
    ...regions.slice(0, -1),
    ...successors(situation),
    ...regions.slice(-1),
  ];
};

/**
 * Returns the step that moves all voters to the surviving site. Under DR auto-sync a write waits for both sites, and
 * PD leaves that state only while most voters are up.
 */
function lostSite({ trouble, names }: Situation, title: Template = messages.site): Advice[] {
  const { siteRules, isDrSiteLost } = trouble;
  const commands = [
    ...(siteRules === undefined ? [] : [saveBundles(siteRules.groups, siteRules.set)]),
    ...(isDrSiteLost ? [setPdSetting('replication-mode.replication-mode', 'majority')] : []),
  ];
  const stores = names(silentStores(trouble).map(({ address }) => address));
  return commands.length === 0
    ? []
    : [{ title: message(title, { stores }), commands, unless: message(messages.policies) }];
}

/**
 * Returns the steps that replace dead nodes. PD no longer counts the dead stores, so they are removed by force first,
 * and the scale-out meets no dead machine.
 */
function successors({ trouble, names }: Situation): Advice[] {
  const isRebuilt = trouble.pd === 'lost';
  const dead = trouble.deadNodes.filter(({ role }) => !isRebuilt || role !== 'pd');
  const members = isRebuilt ? droppedMembers(trouble) : [];
  const unless = dead.length === 0 ? {} : { unless: message(messages.isBack) };
  if (trouble.platform === 'tiup') {
    const nodes = idsOf([...members, ...dead]);
    const commands = [...forAny(dead, dropNodes), addNodes('tikv', 'replacements.yaml')];
    return nodes.length === 0
      ? []
      : [{ title: message(messages.successors, { nodes: names(nodes) }), commands, ...unless }];
  }
  // A member that PD still counts cannot rejoin without data. The operator's failover replaces it.
  const pods = dead.filter(({ role }) => role !== 'pd');
  const title = message(messages.newPods, { nodes: names(idsOf(pods)) });
  return [
    ...(members.length > 0 && survivorOf(trouble) === undefined
      ? [{ title: message(messages.morePd), commands: [addNodes('pd')] }]
      : []),
    ...(pods.length === 0 || trouble.operator === 'v2'
      ? []
      : [{ title, commands: [emptyPods(pods)], ...unless }]),
  ];
}
