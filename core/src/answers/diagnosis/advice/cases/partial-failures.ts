import { message, type Template } from '../../../../base/messages/message';
import type { Command } from '../../../actions/action';
import { pdRead } from '../../../actions/pd-ctl';
import { evictLeaders } from '../../../actions/pd-scheduling';
import type { Case } from '../advice';

const said = {
  cut: {
    en: 'Repair the line. Until then send applications only to TiDB servers that reach all stores and PD’s leader.',
    'zh-cn': '修复网络。在此之前，只让应用连接能访问全部 store 与 PD leader 的 TiDB server。',
  },
  noStop: {
    en: 'Do not stop stores on both sides: Regions would lose their quorum.',
    'zh-cn': '不要同时停止两侧的 store：Region 会失去多数派。',
  },
  hang: {
    en: 'End the hanging process of {stores}, or switch its machine off. The broken connections wake the Regions that sleep.',
    'zh-cn': '结束 {stores} 上卡住的进程，或关闭其机器。连接断开后，静默的 Region 会被唤醒。',
  },
  noEvict: {
    en: 'Evicting its leaders does not work: a hanging leader cannot hand over.',
    'zh-cn': '驱逐 leader 无效：卡住的 leader 无法完成交接。',
  },
  slow: {
    en: 'Move the leaders off {stores} yourself, then replace the slow disks one by one.',
    'zh-cn': '手动驱逐 {stores} 上的 leader，然后逐个更换慢盘。',
  },
  oneByOne: {
    en: 'Do not stop two of them at once: Regions can lose their quorum.',
    'zh-cn': '不要同时停止其中两个：Region 可能失去多数派。',
  },
} satisfies Record<string, Template>;

/** Failures that leave the processes running, so that PD does nothing about them. */
export const partialFailures: Case = ({ trouble, names }) =>
  trouble.obstacles.flatMap(({ reason, stores }) => {
    const step = (title: Template, commands: readonly Command[], unless: Template) => [
      {
        title: message(title, { stores: names(stores) }),
        commands,
        unless: message(unless),
      },
    ];
    if (reason === 'line-cut') return step(said.cut, [pdRead(trouble, 'member leader show')], said.noStop);
    if (reason === 'hanging') return step(said.hang, [], said.noEvict);
    return reason === 'slow-leaders'
      ? step(
          said.slow,
          stores.map((address) => evictLeaders({ address })),
          said.oneByOne,
        )
      : [];
  });
