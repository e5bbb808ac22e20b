import { message, type Template } from '../../../../base/messages/message';
import { wordOr } from '../../../actions/shell';
import type { Case } from '../advice';
import { silentStores } from '../silent-stores';
import { recoversOnline } from './unsafe-recovery';

const said = {
  giveUp: {
    en: 'Only if {stores} can never start again: stop all other TiKV stores, run tikv-ctl on the data of \
each, and start them again. The last writes may be lost.',
    'zh-cn':
      '仅当 {stores} 确定无法再启动时：停止其余所有 TiKV，在每个节点的数据上执行 tikv-ctl，然后重新启动。最近的写入可能丢失。',
  },
  andGone: {
    en: '{said} Regions without any copy stay unavailable. Create them again, empty, with `tikv-ctl \
recreate-region`, and restore their tables from a backup.',
    'zh-cn':
      '{said}没有任何副本的 Region 仍不可用：用 `tikv-ctl recreate-region` 重建为空，并从备份恢复相关表。',
  },
  everywhere: {
    en: 'Not while one of them can still start. Run it on every store that is left: otherwise the copies \
do not agree on which stores are gone.',
    'zh-cn':
      '只要其中任何一个还能启动，就不要执行；也不要只在部分 TiKV 上执行，否则各副本的成员信息会不一致。',
  },
} satisfies Record<string, Template>;

/** What came before PD could do it online (docs v5.0: tikv-control, `unsafe-recover remove-fail-stores`). */
export const stoppedRecovery: Case = ({ trouble, tools, names }) => {
  const silent = silentStores(trouble);
  const { noQuorum, lost, upStores = [] } = trouble;
  if (noQuorum === 0 || silent.length === 0 || upStores.length === 0 || recoversOnline(trouble)) return [];
  if (tools.recoverStopped === undefined) return [];
  const ids = silent.flatMap(({ id }) => id ?? []);
  const isKnown = ids.length === silent.length;
  const title = message(said.giveUp, { stores: names(silent.map(({ address }) => address)) });
  return [
    {
      title: lost > 0 ? message(said.andGone, { said: title }) : title,
      commands: [
        ...(isKnown ? [] : [tools.pdCtl('store')]),
        ...tools.recoverStopped(upStores, wordOr('STORE_IDS', isKnown ? ids.join(',') : '')),
      ],
      unless: message(said.everywhere),
    },
  ];
};
