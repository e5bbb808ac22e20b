/** Whether the repair of a simulation is blocked, and why. */

import type { Template } from '../../../base/messages/message';
import type { SimulateResult } from '../../../model/results/results';

const noStore: Template = {
  en: 'no store is left for the missing copies',
  'zh-cn': '没有可放置缺失副本的 store',
};
const noMatch: Template = {
  en: 'no other store matches the placement rules',
  'zh-cn': '没有其他满足放置规则的 store',
};
const noPd: Template = { en: 'PD has no majority', 'zh-cn': 'PD 失去多数派' };
const noQuorum: Template = {
  en: 'PD cannot repair a Region without a quorum',
  'zh-cn': 'PD 无法修复失去多数派的 Region',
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
  'no-pd': noPd,
};

const other: Template = { en: 'PD finds no store for the copies', 'zh-cn': 'PD 找不到可放置副本的 store' };

/** Why PD cannot make a missing copy, in a few words. */
function blockReason(reason: string): Template {
  return reasons[reason] ?? other;
}

/** The share of the Regions that are unavailable at the end. */
export function withoutQuorum({ unavailable }: SimulateResult): number {
  return unavailable.at(-1)?.share ?? 0;
}

/** Why some copies stay missing. Undefined where PD makes all of them, or may still do so. */
export function repairBlock(result: SimulateResult): { why: Template; isOfTiflash?: boolean } | undefined {
  const { repair, healsMs } = result;
  if (repair === null) return healsMs === undefined ? { why: noPd } : undefined;
  if (withoutQuorum(result) > 0) return { why: noQuorum };
  const [first] = repair.blockedBy;
  return first && { why: blockReason(first.reason), isOfTiflash: first.tiflash === true };
}
