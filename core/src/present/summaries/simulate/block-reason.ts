/** Whether the repair of a simulation is blocked, and why. */

import { type Template, tr } from '../../../base/messages/message';
import type { SimulateResult } from '../../../model/results/results';

const noStore = tr('no store is left for the missing copies');
const noMatch = tr('no other store matches the placement rules');
const noPd = tr('PD has no majority');
const noQuorum = tr('PD cannot repair a Region without a quorum');

/** By `repair.blockedBy[].reason`. */
const reasons: Readonly<Record<string, Template>> = {
  'isolation-level': tr('isolation-level allows no other place for the copies'),
  'too-few-stores': noStore,
  'low-space': tr('the disks that are left are too full'),
  'label-constraint': noMatch,
  'rule-fit': noMatch,
  halted: tr('scheduling is halted'),
  'replica-limit-zero': tr('replica-schedule-limit is 0'),
  'add-limit': tr('the store limit allows no new peer'),
  'no-pd': noPd,
};

const other = tr('PD finds no store for the copies');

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
