import { atLeast } from '../../../../base/facts/versions';
import { message, type Template } from '../../../../base/messages/message';
import { wordOr } from '../../../actions/shell';
import type { Case } from '../advice';
import { silentStores } from '../silent-stores';
import type { Trouble } from '../trouble';

const said = {
  giveUp: {
    en: 'Only if {stores} can never start again: let PD rebuild the Regions from the copies that are left. \
The last writes may be lost.',
    'zh-cn': '仅当 {stores} 确定无法再启动时：让 PD 用剩余副本重建 Region，最近的写入可能丢失。',
  },
  andEmpty: {
    en: '{said} Regions without any copy come back empty: restore their tables from a backup.',
    'zh-cn': '{said}没有任何副本的 Region 会重建为空：请从备份恢复相关表。',
  },
  canReturn: {
    en: 'Not while one of them can still start: PD never accepts it again. Name all lost stores in one \
command.',
    'zh-cn':
      '只要其中任何一个还能启动，就不要执行：执行后 PD 不会再接纳它。须在一条命令中列出全部已损坏的 store。',
  },
} satisfies Record<string, Template>;

/** Before it the schedulers had to be stopped by hand, and it was an experiment (docs: online-unsafe-recovery). */
const unsafeRecoverySince = 'v6.1.0';

export function recoversOnline({ version }: Pick<Trouble, 'version'>): boolean {
  return atLeast(version, unsafeRecoverySince);
}

/** The last resort. PD takes it with a majority only, and refuses stores that are connected. */
export const unsafeRecovery: Case = ({ trouble, tools, names }) => {
  const silent = silentStores(trouble);
  if (trouble.noQuorum === 0 || silent.length === 0 || trouble.pd !== 'quorum') return [];
  if (!recoversOnline(trouble)) return [];
  const ids = silent.flatMap(({ id }) => id ?? []);
  const isKnown = ids.length === silent.length;
  const title = message(said.giveUp, { stores: names(silent.map(({ address }) => address)) });
  return [
    {
      title: trouble.lost > 0 ? message(said.andEmpty, { said: title }) : title,
      commands: [
        ...(isKnown ? [] : [tools.pdCtl('store')]),
        tools.pdCtl(`unsafe remove-failed-stores ${wordOr('STORE_IDS', isKnown ? ids.join(',') : '')}`),
        tools.pdCtl('unsafe remove-failed-stores show'),
      ],
      unless: message(said.canReturn),
    },
  ];
};
