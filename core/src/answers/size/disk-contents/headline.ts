/** Rewords the headline of `size` where that takes a further sizing. A trial, whose headline nobody reads, skips this. */

import type { Unrendered } from '../../../base/messages/rendered';
import { shownDiskOf } from '../../../model/budgets/disk/shown-disk';
import type { Description } from '../../../model/description/describe';
import { type AnswerOutcome, headlineOf } from '../../../model/results/outcome';
import { isOrderForSpace, type Order } from '../order';
import { withUnlikelyEstimate } from '../outcome';
import { exceedsTikvDisk, withoutOtherFiles } from './without-other-files';

/** Returns the verdict with the headline that users read. The mark and the conditions stay. */
export const withShownHeadline: typeof withUnlikelyEstimate = (outcome, ...sizing) =>
  withOtherFilesFirst(withUnlikelyEstimate(outcome, ...sizing), ...sizing);

/** Names the other files if TiKV's disks are short today only because of them. An order of other nodes for today stays. */
function withOtherFilesFirst(
  outcome: Unrendered<AnswerOutcome>,
  described: Description,
  orders: readonly Order[],
  horizon: number,
): Unrendered<AnswerOutcome> {
  const due = orders.filter(({ short }) => short?.month === 0);
  const isAboutSpace =
    outcome.decidedBy === 'nodes'
      ? due.length > 0 && due.every(isOrderForSpace)
      : outcome.decidedBy === 'disks' && exceedsTikvDisk(described, 0);
  const shown = isAboutSpace ? shownDiskOf(described) : undefined;
  return shown?.otherFiles === 'large' && withoutOtherFiles(described, horizon)?.isEnoughToday
    ? { ...outcome, ...headlineOf(outcome.status, ...shown.wordings) }
    : outcome;
}
