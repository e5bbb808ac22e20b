import type { Template } from '../../../base/messages/message';

const noStore: Template = {
  en: 'no store is left for the missing copies',
  'zh-cn': '没有可放置缺失副本的 store',
};
const noMatch: Template = {
  en: 'no other store matches the placement rules',
  'zh-cn': '没有其他满足放置规则的 store',
};

/** By `repair.blockedBy[].reason`. */
const reasons: Readonly<Record<string, Template>> = {
  'isolation-level': {
    en: 'isolation-level allows no other place for the copies',
    'zh-cn': 'isolation-level 不允许将副本放到其他位置',
  },
  'too-few-stores': noStore,
  'low-space': { en: 'the disks that are left are too full', 'zh-cn': '剩余磁盘空间不足' },
  'label-constraint': noMatch,
  'rule-fit': noMatch,
  halted: { en: 'scheduling is halted', 'zh-cn': '调度已暂停' },
  'replica-limit-zero': { en: 'replica-schedule-limit is 0', 'zh-cn': 'replica-schedule-limit 为 0' },
  'add-limit': { en: 'the store limit allows no new peer', 'zh-cn': 'store limit 不允许添加 peer' },
  'no-pd': { en: 'PD has no majority', 'zh-cn': 'PD 失去多数派' },
};

const other: Template = { en: 'PD finds no store for the copies', 'zh-cn': 'PD 找不到可放置副本的 store' };

/** Why PD cannot make a missing copy, in a few words. */
export function blockReason(reason: string): Template {
  return reasons[reason] ?? other;
}
