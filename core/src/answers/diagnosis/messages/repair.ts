/** What survive, simulate and why say alike of copies that PD makes anew, or does not. */
import type { Template } from '../../../base/messages/message';

export const repairWords = {
  stays: {
    en: '{share} of the Regions stay one copy short. {why}',
    'zh-cn': '{share} 的 Region 缺少的副本不会补齐。{why}',
  },
  room: {
    en: 'The disk usage is unknown. There is room for all copies if the disks are at most {fill} full.',
    'zh-cn': '磁盘使用率未知：不超过 {fill} 时有空间容纳所有副本。',
  },
  failover: {
    en: 'TiDB Operator starts another Pod for a store that stays Down for 5 minutes. If a Node has room for the Pod, PD fills it.',
    'zh-cn':
      'store 持续 Down 5 分钟后 TiDB Operator 会新建 Pod（故障转移）：若有 Node 可容纳，PD 会在其上补齐副本。',
  },
} satisfies Record<string, Template>;
