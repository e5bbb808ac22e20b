/** Builds the advice for Regions that have lost their quorum for good. */

import { atLeast } from '../../../../base/facts/versions';
import { type Message, message, type Template, tr } from '../../../../base/messages/message';
import { onlineRecoverySince } from '../../../../engines/raft/tikv/unsafe-recovery';
import type { Command } from '../../../actions/action';
import { mysql } from '../../../actions/mysql';
import type { StoreName } from '../../../actions/pd-ctl';
import { startNodes, stopNodes } from '../../../actions/processes';
import {
  autoDetectSince,
  removeFailedStores,
  removeFailedStoresOffline,
  removeUnknownStores,
  showStoreIds,
} from '../../../actions/unsafe-recovery';
import { type Advice, type Case, forAny, type Situation } from '../advice';
import { isStore, silentStores, type Trouble } from '../trouble';
import { clientsOf } from './pd-rebuild';

const messages = {
  online: tr(
    'Only if {stores} can never start again, let PD rebuild the Regions from the copies that are left. {loss} Then wait until PD knows all Regions again, which can take 6 min.',
  ),
  lastWrites: tr('The last writes may be lost.'),
  bySync: tr(
    'If DR_STATE says sync, no committed write is lost. Otherwise the writes since it left sync may be lost, and transactions may be incomplete.',
  ),
  empty: tr(
    'The last writes may be lost. Regions without any copy come back empty, so restore their tables from a backup.',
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
    'The last writes may be lost. Regions without any copy stay unavailable. Create them again, empty, with `tikv-ctl recreate-region`, and restore their tables from a backup.',
  ),
  onEach: tr('Run this on the machine of each stopped store, with its data directory.'),
  everywhere: tr('Do not skip a store, or the copies disagree on which stores are gone.'),
  start: tr('Start the stores again.'),
  check: tr('Check each affected table, and rebuild indexes that do not match their rows.'),
};

/**
 * Returns true if the version supports online recovery. After pd-recover, PD rejects the IDs of the lost stores, so
 * `--auto-detect` is needed.
 */
export function recoversOnline({ version, pd }: Trouble): boolean {
  return atLeast(version, pd === 'lost' ? autoDetectSince : onlineRecoverySince);
}

/** Advises an unsafe recovery, the last resort for Regions without a quorum. */
export const unsafeRecovery: Case = (situation) => {
  const { trouble } = situation;
  const clients = trouble.pd === 'lost' ? forAny(clientsOf(trouble), startNodes) : [];
  return [
    ...(recoversOnline(trouble) ? online(situation, clients) : offline(situation, clients)),
    checkTables(trouble),
  ];
};

export function checkTables({ tidbAddress }: Trouble): Advice {
  const check = mysql(tidbAddress, `ADMIN CHECK TABLE \${DATABASE}.\${TABLE}`);
  return { title: message(messages.check), commands: [check] };
}

/**
 * Returns the lost stores with their addresses in PD. TiFlash is assumed to use the default `flash_service_port`;
 * with another port the command finds no ID and stops.
 */
function lostStores(trouble: Trouble): StoreName[] {
  const isTiflash = (address: string) =>
    trouble.deadNodes.some(({ id, role }) => id === address && role === 'tiflash');
  return silentStores(trouble).map(({ address, id }) => ({
    address: isTiflash(address) ? address.replace(/:\d+$/, ':3930') : address,
    id,
  }));
}

function titleOf({ trouble, names }: Situation, title: Template, withoutCopies: Template): Message {
  const loss =
    trouble.lost > 0 ? withoutCopies : trouble.isDrSiteLost ? messages.bySync : messages.lastWrites;
  const stores = names(silentStores(trouble).map(({ address }) => address));
  return message(title, { stores, loss: message(loss) });
}

function online(situation: Situation, clients: readonly Command[]): Advice[] {
  const { trouble } = situation;
  const isRebuilt = trouble.pd === 'lost';
  const remove = isRebuilt
    ? removeUnknownStores(trouble.liveNodes.filter(isStore).length)
    : removeFailedStores(lostStores(trouble));
  return [
    {
      title: titleOf(situation, messages.online, messages.empty),
      commands: [remove, ...clients],
      unless: message(isRebuilt ? messages.afterRebuild : messages.canReturn),
    },
  ];
}

function offline(situation: Situation, clients: readonly Command[]): Advice[] {
  const { trouble } = situation;
  const left = trouble.liveNodes.filter(({ role }) => role === 'tikv');
  const lost = lostStores(trouble);
  return [
    {
      title: titleOf(situation, messages.stop, messages.stayLost),
      commands: [...(trouble.pd === 'lost' ? [] : showStoreIds(trouble, lost)), stopNodes(left)],
    },
    {
      title: message(messages.onEach),
      commands: [removeFailedStoresOffline(lost)],
      unless: message(messages.everywhere),
    },
    { title: message(messages.start), commands: [startNodes(left), ...clients] },
  ];
}
