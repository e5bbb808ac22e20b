import { message, type Template } from '../../../../base/messages/message';
import { pdRead } from '../../../actions/pd-ctl';
import { bringBack } from '../../../actions/processes';
import type { Case } from '../advice';
import { forgottenStores, silentStores } from '../silent-stores';
import { recoversOnline } from './unsafe-recovery';

const messages = {
  start: {
    en: 'Bring back {stores} to restore the quorum.',
    'zh-cn': '恢复 {stores}，使 Region 重获多数派。',
  },
  keep: {
    en: 'Do not remove or replace a store before that.',
    'zh-cn': '在此之前不要下线或替换任何 store。',
  },
  removed: {
    en: 'Check whether an unsafe recovery is still running, and wait for it. The missing voters are on stores that PD has removed.',
    'zh-cn':
      '检查是否有 unsafe recovery 正在进行，若有请等待其结束。缺失的 voter 位于已被 PD 移除的 store 上。',
  },
  look: {
    en: 'Check which peers of the Regions without a quorum are down. All stores are up.',
    'zh-cn': '检查失去多数派的 Region 中哪些 peer 已 down。所有 store 均在线。',
  },
} satisfies Record<string, Template>;

export const quorums: Case = ({ trouble, names }) => {
  if (trouble.noQuorum === 0) return [];
  const silent = silentStores(trouble).flatMap(({ address, isRemoved }) => (isRemoved ? [] : address));
  const unless = message(messages.keep);
  if (silent.length > 0) {
    return [
      {
        title: message(messages.start, { stores: names(silent) }),
        commands: [bringBack(silent, forgottenStores(trouble))],
        bringsBack: silent,
        unless,
      },
    ];
  }
  if (trouble.pd === 'lost') return [];
  if (trouble.stores.some(({ isRemoved }) => isRemoved)) {
    const commands = recoversOnline(trouble) ? [pdRead(trouble, 'unsafe remove-failed-stores show')] : [];
    return [{ title: message(messages.removed), commands, unless }];
  }
  return [{ title: message(messages.look), commands: [pdRead(trouble, 'region check down-peer')], unless }];
};
