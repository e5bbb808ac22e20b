import { message, type Template } from '../../../../base/messages/message';
import { bringBack } from '../../../actions/processes';
import type { Case } from '../advice';
import { failedStores } from '../silent-stores';

const said = {
  missing: {
    en: 'Bring back {stores}: Regions are missing their copies there.',
    'zh-cn': '恢复 {stores}：部分 Region 缺少其上的副本。',
  },
  replaced: {
    en: 'Bring back {stores}. Otherwise PD copies their data to the other stores, which fills these.',
    'zh-cn': '恢复 {stores}：PD 会在其他 store 上重建其副本，占用这些 store 的空间。',
  },
  others: {
    en: 'Do not stop or remove another store before that: Regions can lose their quorum.',
    'zh-cn': '在此之前不要停止或下线其他 store，否则部分 Region 可能失去多数派。',
  },
} satisfies Record<string, Template>;

/** Where quorums are lost, `quorums` has said so already. What was scaled in by force has lost its data, and nobody waits for a store without copies. */
export const storesBack: Case = ({ trouble, names }) => {
  const silent = failedStores(trouble).flatMap(({ address, isForgotten, isEmptied }) =>
    isForgotten === true || isEmptied === true ? [] : [address],
  );
  if (trouble.noQuorum > 0 || silent.length === 0) return [];
  const commands = [bringBack(silent)];
  const args = { stores: names(silent) };
  return trouble.missing > 0
    ? [{ title: message(said.missing, args), commands, unless: message(said.others) }]
    : [{ title: message(said.replaced, args), commands }];
};
