/** Adds what fills TiKV's disks to an answer of `why` that finds them low on space. */

import type { Unrendered } from '../../base/messages/rendered';
import { shownDiskOf } from '../../model/budgets/disk/shown-disk';
import { absentNodes } from '../../model/description/absent-nodes';
import type { Description } from '../../model/description/describe';
import { headlineOf } from '../../model/results/outcome';
import type { WhyResult } from '../../model/results/why-result';
import { isSameStep, withoutRepeatedSetup } from '../diagnosis/advice/next-steps';
import type { TroubleObstacle } from '../diagnosis/advice/trouble';
import { diskContentsOf } from '../size/disk-contents/contents';
import { plannedMonths } from '../size/schedule/period';

export function isLackOfTikvSpace({ reason, stores, tiflash }: TroubleObstacle): boolean {
  return (reason === 'low-space' || reason === 'disk-full') && tiflash === undefined && stores.length > 0;
}

/** Returns the answer with the account. Large other files come before the steps that add space, and the rest after them. */
export function withDiskContents(
  answer: Unrendered<WhyResult>,
  described: Description,
): Unrendered<WhyResult> {
  const { outcome, store, symptoms = [] } = answer;
  const diskContents = diskContentsOf(described, plannedMonths(described), store?.address);
  const isLarge = diskContents.otherFiles === 'large';
  const looks = diskContents.next;
  const others = answer.next.filter((step) => !looks.some((look) => isSameStep(look, step)));
  // The first step brings back a store that does not answer, which is more urgent than any files.
  const at = [...absentNodes(described).silent].some(({ role }) => role === 'tikv') ? 1 : 0;
  const early = isLarge ? 1 : 0;
  // A symptom has a headline of its own.
  const givesHeadline = isLarge && symptoms.length === 0 && outcome.decidedBy === 'scheduling';
  const shown = givesHeadline && outcome.status === 'warning' && shownDiskOf(described, store?.address);
  return {
    ...answer,
    diskContents,
    ...(shown && { outcome: { ...outcome, ...headlineOf(outcome.status, ...shown.wordings) } }),
    next: withoutRepeatedSetup([...others.toSpliced(at, 0, ...looks.slice(0, early)), ...looks.slice(early)]),
  };
}
