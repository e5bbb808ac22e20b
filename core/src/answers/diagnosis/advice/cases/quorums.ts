import { message, type Template } from '../../../../base/messages/message';
import { pdRead } from '../../../actions/pd-ctl';
import { bringBack } from '../../../actions/processes';
import type { Case } from '../advice';
import { forgottenStores, silentStores } from '../silent-stores';

const said = {
  start: {
    en: 'Bring back {stores}: Regions without a quorum serve again as soon as enough of their stores are up.',
    'zh-cn': '恢复 {stores}：足够多的 store 恢复后，失去多数派的 Region 即可重新提供服务。',
  },
  keep: {
    en: 'Do not remove or replace any store while Regions lack their quorum.',
    'zh-cn': '仍有 Region 缺少多数派时，不要下线或替换任何 store。',
  },
  look: {
    en: 'See which peers of the Regions without a quorum are down: every store answers.',
    'zh-cn': '查看失去多数派的 Region 中哪些 peer 已 down：所有 store 均有响应。',
  },
} satisfies Record<string, Template>;

export const quorums: Case = ({ trouble, names }) => {
  if (trouble.noQuorum === 0) return [];
  const silent = silentStores(trouble).map(({ address }) => address);
  const unless = message(said.keep);
  if (silent.length > 0) {
    return [
      {
        title: message(said.start, { stores: names(silent) }),
        commands: [bringBack(silent, forgottenStores(trouble))],
        unless,
      },
    ];
  }
  if (trouble.pd === 'lost') return [];
  return [{ title: message(said.look), commands: [pdRead(trouble, 'region check down-peer')], unless }];
};
