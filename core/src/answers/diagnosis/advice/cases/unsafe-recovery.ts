import { atLeast } from '../../../../base/facts/versions';
import { type Message, message, type Template } from '../../../../base/messages/message';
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
import { silentStores } from '../silent-stores';
import { isStore, type Trouble } from '../trouble';
import { clientsOf } from './pd-rebuild';

const messages = {
  online: {
    en: 'Only if {stores} can never start again, let PD rebuild the Regions from the copies that are left. {loss} \
Then wait until PD knows all Regions again, which can take 6 min.',
    'zh-cn':
      '仅当 {stores} 确定无法再启动时，让 PD 用剩余副本重建 Region。{loss}然后等待 PD 重新收齐全部 Region 的心跳，可能需要 6 分钟。',
  },
  lastWrites: { en: 'The last writes may be lost.', 'zh-cn': '最近的写入可能丢失。' },
  bySync: {
    en: 'If DR_STATE says sync, no committed write is lost. \
Otherwise the writes since it left sync may be lost, and transactions may be incomplete.',
    'zh-cn':
      '若 DR_STATE 为 sync，已提交的写入不会丢失；否则，退出 sync 之后的写入可能丢失，事务也可能不完整。',
  },
  empty: {
    en: 'The last writes may be lost. Regions without any copy come back empty, so restore their tables from a backup.',
    'zh-cn': '最近的写入可能丢失。没有任何副本的 Region 会重建为空：请从备份恢复相关表。',
  },
  canReturn: {
    en: 'Do not do this while one of them can still start, because PD never accepts it again. Name all lost stores in one command.',
    'zh-cn':
      '只要其中任何一个还能启动，就不要执行：执行后 PD 不会再接纳它。须在一条命令中列出全部已损坏的 store。',
  },
  afterRebuild: {
    en: 'Do not do this while one of them can still start, and never start one afterwards. If PD came back without pd-recover, name the IDs of all lost stores instead of --auto-detect.',
    'zh-cn':
      '只要其中任何一个还能启动，就不要执行；执行后也不要再启动它们。若 PD 未经 pd-recover 即已恢复，请用全部已损坏 store 的 ID 代替 --auto-detect。',
  },
  stop: {
    en: 'Only if {stores} can never start again, stop all other TiKV stores, so that tikv-ctl can rebuild the Regions. {loss}',
    'zh-cn': '仅当 {stores} 确定无法再启动时，停止其余所有 TiKV，以便用 tikv-ctl 重建 Region。{loss}',
  },
  stayLost: {
    en: 'The last writes may be lost. Regions without any copy stay unavailable. Create them again, empty, with `tikv-ctl \
recreate-region`, and restore their tables from a backup.',
    'zh-cn':
      '最近的写入可能丢失。没有任何副本的 Region 仍不可用：用 `tikv-ctl recreate-region` 重建为空，并从备份恢复相关表。',
  },
  onEach: {
    en: 'Run this on the machine of each stopped store, with its data directory.',
    'zh-cn': '在每个已停止 store 的机器上，对其数据目录执行此命令。',
  },
  everywhere: {
    en: 'Do not skip a store, or the copies disagree on which stores are gone.',
    'zh-cn': '不要遗漏任何 store，否则各副本的成员信息会不一致。',
  },
  start: { en: 'Start the stores again.', 'zh-cn': '重新启动这些 store。' },
  check: {
    en: 'Check each affected table, and rebuild indexes that do not match their rows.',
    'zh-cn': '逐个检查受影响的表，并重建与数据不一致的索引。',
  },
} satisfies Record<string, Template>;

/** After pd-recover, PD does not know the lost stores, and takes no IDs of them. */
export function recoversOnline({ version, pd }: Trouble): boolean {
  return atLeast(version, pd === 'lost' ? autoDetectSince : onlineRecoverySince);
}

/** The last resort for Regions without a quorum. */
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

/** PD knows TiFlash by its `flash_service_port`. Where that is not the default, the command finds no ID and stops. */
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
