/** Counts the stores' Raft logs as a part of the copies while these are placed, and takes them out again. */

import { type Demand, diskWorkOf } from '../../sizing/demand';
import type { Outlook } from '../../sizing/work';
import { coarsenedFleet } from '../coarsen';
import { type Fleet, nodeCount } from '../fleet';
import type { ServingGroups, Share } from '../shares';
import { type Load, loadsOf } from '../usage';

/**
 * Counts the Raft logs as a part of the copies, so that a repair moves them too. `survive` and `simulate` do the same, and
 * would otherwise warn of a full disk for which no nodes are ordered.
 */
export function withLogsInCopies({ groups }: Fleet, diskLoads: readonly Load[]): Load[] {
  return diskLoads.map(({ work, amount, perNode, growth }) => ({
    work,
    amount: amount + perNode * nodeCount(groups, work.component),
    perNode: 0,
    growth,
    today: undefined,
  }));
}

/** Returns a function that takes each store's own Raft log out of its placed copies, which include a part of all logs. */
export function withoutOwnLogs(
  fleet: Fleet,
  demand: Demand,
  outlook: Outlook,
): (placed: ServingGroups) => ServingGroups {
  const work = diskWorkOf(demand, 'tikv');
  const { groups } = coarsenedFleet(fleet);
  const [tikv] = loadsOf(work ? [work] : [], groups, outlook);
  const withMovedLogs = (share: Share): Share => {
    if (share.component !== 'tikv' || !tikv?.amount) return share;
    const movedLogs = (share.room / tikv.work.copies) * nodeCount(groups, 'tikv') - 1;
    return { ...share, room: share.room + (movedLogs * tikv.perNode) / (tikv.amount / tikv.work.copies) };
  };
  return (placed) => placed.map(({ group, shares }) => ({ group, shares: shares.map(withMovedLogs) }));
}
