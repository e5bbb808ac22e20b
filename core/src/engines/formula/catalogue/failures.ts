/** How often something fails. */
import { derived, type Formula } from '../formula';

export const failures: readonly Formula[] = [
  {
    name: 'failures_per_year',
    unit: '/year',
    expression: 'failures_of_all',
    title: { en: 'Expected failures', 'zh-cn': '预期失效次数' },
    explanation: {
      en: 'Of all machines, disks and places together, as the plan rates one of each.',
      'zh-cn': '全部机器、磁盘与位置合计，按规划文件给出的单个失效频率。',
    },
    source: derived,
  },
  {
    name: 'failures_overlapping',
    unit: '/year',
    expression: 'failures_of_all * failures_of_all * repair_time',
    title: { en: 'Failures during the repair of another', 'zh-cn': '在另一次修复期间发生的失效次数' },
    explanation: {
      en: 'So often two are down at once, if they do not depend on one another.',
      'zh-cn': '若相互独立，两处同时失效的频率。',
    },
    source: derived,
  },
];
