/**
 * Builds the advice for Regions that have lost their quorum for good. PD runs the recovery online if the version
 * supports that. Otherwise tikv-ctl runs it offline, on stopped stores.
 */

import { atLeast } from '../../../../base/facts/versions';
import { type Message, message, type Template, tr } from '../../../../base/messages/message';
import { onlineRecoverySince } from '../../../../engines/raft/tikv/unsafe-recovery';
import { isStore } from '../../../../input/cluster/cluster';
import type { Command } from '../../../actions/action';
import { mysqlCommand } from '../../../actions/mysql';
import type { StoreHandle } from '../../../actions/pd-ctl';
import { startNodes, stopNodes } from '../../../actions/processes';
import {
  autoDetectSince,
  removeFailedStores,
  removeFailedStoresOffline,
  removeUnknownStores,
  showStoreIds,
} from '../../../actions/unsafe-recovery';
import { type Advice, type AdviceContext, type Adviser, actionIfAny } from '../advice';
import { type ClusterTrouble, silentStores } from '../trouble';
import { liveTidbServers } from './pd-rebuild';

const messages = {
  online: tr(
    'Only if {stores} can never start again, run an unsafe recovery. PD then rebuilds the Regions from the replicas that are left. {loss} Then wait until PD knows all Regions again, which can take 6 min.',
  ),
  lastWrites: tr('The last writes may be lost.'),
  lossUnderDrAutoSync: tr(
    'If DR_STATE says sync, no committed write is lost. Otherwise the writes since it left sync may be lost, and transactions may be incomplete.',
  ),
  emptyRegions: tr(
    'The last writes may be lost. Regions without any replica come back empty, so restore their tables from a backup.',
  ),
  canReturn: tr(
    'Do not do this while one of them can still start, because PD never accepts it again. Name all lost stores in one command.',
  ),
  afterRebuild: tr(
    'Do not do this while one of them can still start, and never start one afterwards. If PD came back without pd-recover, name the IDs of all lost stores instead of --auto-detect.',
  ),
  stop: tr(
    'Only if {stores} can never start again, stop all other TiKV stores, so that tikv-ctl can rebuild the Regions. {loss}',
  ),
  stayLost: tr(
    'The last writes may be lost. Regions without any replica stay unavailable. Create them again, empty, with `tikv-ctl recreate-region`, and restore their tables from a backup.',
  ),
  onEach: tr('Run this on the machine of each stopped store, with its data directory.'),
  skipNoStore: tr('Do not skip a store, or the replicas disagree on which stores are gone.'),
  start: tr('Start the stores again.'),
  check: tr('Check each affected table, and rebuild indexes that do not match their rows.'),
};

/**
 * Returns true if the version supports online recovery. If PD is lost too, the version must also have `--auto-detect`,
 * because a PD rebuilt with pd-recover rejects the IDs of the lost stores.
 */
export function recoversOnline({ version, pd }: ClusterTrouble): boolean {
  return atLeast(version, pd === 'lost' ? autoDetectSince : onlineRecoverySince);
}

/** Advises an unsafe recovery, the last resort for Regions without a quorum. */
export const adviseUnsafeRecovery: Adviser = (context) => {
  const { trouble } = context;
  // The rebuild of PD has stopped the TiDB servers, and they can start only after this recovery.
  const startTidbActions = trouble.pd === 'lost' ? actionIfAny(liveTidbServers(trouble), startNodes) : [];
  return [
    ...(recoversOnline(trouble)
      ? onlineSteps(context, startTidbActions)
      : offlineSteps(context, startTidbActions)),
    checkTablesStep(trouble),
  ];
};

export function checkTablesStep({ tidbAddress }: ClusterTrouble): Advice {
  const check = mysqlCommand(tidbAddress, `ADMIN CHECK TABLE \${DATABASE}.\${TABLE}`);
  return { title: message(messages.check), commands: [check] };
}

/**
 * Returns the lost stores with their addresses in PD. PD lists a TiFlash under its `flash_service_port`, which is
 * assumed to be the default. With another port the command finds no ID and stops.
 */
function lostStores(trouble: ClusterTrouble): StoreHandle[] {
  const isTiflash = (address: string) =>
    trouble.deadNodes.some(({ id, role }) => id === address && role === 'tiflash');
  return silentStores(trouble).map(({ address, id }) => ({
    address: isTiflash(address) ? address.replace(/:\d+$/, ':3930') : address,
    id,
  }));
}

/** Fills in a step's title with the lost stores and a sentence on the lost data. */
function titleOf(
  { trouble, listNames }: AdviceContext,
  title: Template,
  lossIfNoCopyLeft: Template,
): Message {
  const loss =
    trouble.noCopyShare > 0
      ? lossIfNoCopyLeft
      : trouble.isDrSiteLost
        ? messages.lossUnderDrAutoSync
        : messages.lastWrites;
  const stores = listNames(silentStores(trouble).map(({ address }) => address));
  return message(title, { stores, loss: message(loss) });
}

function onlineSteps(context: AdviceContext, startTidbActions: readonly Command[]): Advice[] {
  const { trouble } = context;
  const isPdRebuilt = trouble.pd === 'lost';
  const remove = isPdRebuilt
    ? removeUnknownStores(trouble.liveNodes.filter(isStore).length)
    : removeFailedStores(lostStores(trouble));
  return [
    {
      title: titleOf(context, messages.online, messages.emptyRegions),
      commands: [remove, ...startTidbActions],
      // The warning that is shown with the step.
      unless: message(isPdRebuilt ? messages.afterRebuild : messages.canReturn),
    },
  ];
}

function offlineSteps(context: AdviceContext, startTidbActions: readonly Command[]): Advice[] {
  const { trouble } = context;
  const liveTikv = trouble.liveNodes.filter(({ role }) => role === 'tikv');
  const lost = lostStores(trouble);
  return [
    {
      title: titleOf(context, messages.stop, messages.stayLost),
      commands: [...(trouble.pd === 'lost' ? [] : showStoreIds(trouble, lost)), stopNodes(liveTikv)],
    },
    {
      title: message(messages.onEach),
      commands: [removeFailedStoresOffline(lost)],
      unless: message(messages.skipNoStore),
    },
    { title: message(messages.start), commands: [startNodes(liveTikv), ...startTidbActions] },
  ];
}
