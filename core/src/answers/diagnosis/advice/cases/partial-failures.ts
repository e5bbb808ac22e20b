import { message, type Template } from '../../../../base/messages/message';
import type { Command } from '../../../actions/action';
import { pdRead } from '../../../actions/pd-ctl';
import { evictLeaders } from '../../../actions/pd-scheduling';
import type { Case } from '../advice';

const messages = {
  cut: {
    en: 'Repair the network. Until then, use only TiDB servers that reach all stores and the PD leader.',
    'zh-cn': '修复网络。在此之前，只让应用连接能访问全部 store 与 PD leader 的 TiDB server。',
  },
  noStop: {
    en: 'Do not stop stores on both sides, or Regions lose their quorum.',
    'zh-cn': '不要同时停止两侧的 store，否则 Region 会失去多数派。',
  },
  hang: {
    en: 'Kill the hanging process of {stores}, or power off its machine. That wakes the Regions that still hibernate.',
    'zh-cn': '结束 {stores} 上卡住的进程，或关闭其机器，以唤醒仍处于静默状态的 Region。',
  },
  noEvict: {
    en: 'Evicting leaders does not work on a hanging store.',
    'zh-cn': '对卡住的 store 驱逐 leader 无效。',
  },
  slow: {
    en: 'Evict the leaders from {stores}, then replace the slow disks one at a time.',
    'zh-cn': '手动驱逐 {stores} 上的 leader，然后逐个更换慢盘。',
  },
  oneByOne: {
    en: 'Do not stop two of them at once.',
    'zh-cn': '不要同时停止其中两个。',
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
    if (reason === 'line-cut')
      return step(messages.cut, [pdRead(trouble, 'member leader show')], messages.noStop);
    if (reason === 'hanging') return step(messages.hang, [], messages.noEvict);
    return reason === 'slow-leaders'
      ? step(
          messages.slow,
          stores.map((address) => evictLeaders({ address })),
          messages.oneByOne,
        )
      : [];
  });
