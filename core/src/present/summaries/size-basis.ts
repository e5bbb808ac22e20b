/** Lays out the arithmetic of a count. The terminal, the hover, the report and the purchase request all show this section. */

import { shownCount } from '../../answers/size/order';
import { formatIn, type Language, render, tr } from '../../base/messages/message';
import { printNumber, printShare } from '../../base/units/print';
import { isBeyond } from '../../model/capacity/usage';
import type { Need } from '../../model/results/size-result';
import type { Section } from '../summary';
import { leftColumn, markedValue, rightColumn } from './parts';

const messages = {
  today: tr('{count} (today)'),
  within: tr('{use}, and the limit is {limit}'),
};

/** Returns the section of a need. Empty if it has no arithmetic, or if screens do not show its count. */
export function basisSection(
  need: Pick<Need, 'basis' | 'count' | 'present' | 'isEstimated'>,
  language: Language,
): Section[] {
  const { basis, present } = need;
  if (basis === null || shownCount(need) !== need.count.mid) return [];
  const format = formatIn(language);
  const share = (use: number) => render(printShare(use), language);
  const rows = basis.rows.map(({ count, allUp, use }) => [
    count === present ? format(messages.today, { count }) : printNumber(count),
    share(allUp),
    isBeyond(use, basis.limit)
      ? markedValue('failed', share(use))
      : markedValue('ok', format(messages.within, { use: share(use), limit: share(basis.limit) })),
  ]);
  const columns = basis.headings.map((heading, index) => (index === 1 ? rightColumn : leftColumn)(heading));
  return [
    {
      id: 'basis',
      title: basis.title,
      text: basis.sum,
      table: { columns, rows },
      items: basis.note ? [basis.note] : [],
    },
  ];
}

/** Returns the sections of the components that are short. */
export function shortageSections(needs: readonly Need[], language: Language): Section[] {
  return needs.flatMap((need) => (need.short === null ? [] : basisSection(need, language)));
}
