import { atLeast } from '../../../../base/facts/versions';
import { message, type Template } from '../../../../base/messages/message';
import type { Case } from '../advice';

const said = {
  rebuild: {
    en: 'Only if {members} can never start again: stop the other members, restart {survivor} with \
--force-new-cluster in its scripts/run_pd.sh, and run pd-recover so that IDs and timestamps are safe. Then \
remove the flag, and remove the lost members from the cluster.',
    'zh-cn':
      '仅当 {members} 确定无法再启动时：停止其他组件，在 {survivor} 的 scripts/run_pd.sh 中加入 --force-new-cluster 并重启，再用 pd-recover 修正其 id 与时间戳；最后去掉该参数，并下线损坏的成员。',
  },
  canReturn: {
    en: 'Not while a majority of the members can still start: changes that {survivor} has not received are \
lost.',
    'zh-cn': '只要多数成员还能启动，就不要执行：{survivor} 尚未同步的信息会丢失。',
  },
  refound: {
    en: "Only if the data of {members} is lost: start PD with empty data directories. Give it the old \
cluster ID, which is in TiKV's log, and an alloc-id far above every ID in use.",
    'zh-cn':
      '仅当 {members} 的数据已全部丢失时：清空数据目录后启动 PD，再写入原集群 ID（见 TiKV 日志）和远大于已分配 ID 的 alloc-id。',
  },
  settingsGo: {
    en: 'Not while one member still has its data. PD’s settings and placement rules are lost, and you must \
set them again.',
    'zh-cn': '只要还有一个成员保有数据，就不要执行：PD 的配置和 Placement Rules 会丢失，需要重新设置。',
  },
} satisfies Record<string, Template>;

/** `pd-recover --from-old-member` (tools/pd-recover of tikv/pd; docs: pd-recover, the first method). */
const fromOldMemberSince = 'v5.3.0';

/** A member that is left can be made the only one; without any PD begins anew (docs: pd-recover, the second method). */
export const pdRebuild: Case = ({ trouble, tools, names }) => {
  const { pd, pdFailed, pdUnknown, pdAddress: survivor, version } = trouble;
  if (pd !== 'lost') return [];
  const [member] = pdFailed;
  if (survivor === undefined && pdUnknown.length === 0 && member !== undefined && tools.refoundPd) {
    const title = message(said.refound, { members: names(pdFailed) });
    return [{ title, commands: tools.refoundPd(member), unless: message(said.settingsGo) }];
  }
  if (survivor === undefined || survivor === '' || tools.rebuildPd === undefined) return [];
  if (!atLeast(version, fromOldMemberSince)) return [];
  return [
    {
      title: message(said.rebuild, { members: names(pdFailed), survivor }),
      commands: tools.rebuildPd(survivor),
      unless: message(said.canReturn, { survivor }),
    },
  ];
};
