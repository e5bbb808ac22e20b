/** The machines to add, and by when. */

import { type Language, message, render, type Template } from '../../base/messages/message';
import type { Addition, Need } from '../../model/results/size-result';
import { componentNames } from '../../model/sizing/components';
import { dateAfter, dateRemark } from './dates';

const messages = {
  now: {
    en: 'Now: {more} {component}, {count} in all',
    'zh-cn': '现在：增加 {more} 个 {component}，共 {count} 个',
  },
  later: {
    en: 'Before month {month}{date}: {more} {component}, {count} in all',
    'zh-cn': '第 {month} 个月{date}之前：增加 {more} 个 {component}，共 {count} 个',
  },
} as const satisfies Readonly<Record<string, Template>>;

/** Nobody orders every month: an addition lasts for at least so many. */
const monthsApart = 3;

/** The earliest first. */
export function additionsOf(needs: readonly Pick<Need, 'component' | 'present' | 'byMonth'>[], language: Language, today?: string): Addition[] {
  const additions: Addition[] = [];
  for (const { component, present, byMonth } of needs) {
    let has = present;
    for (const { month, count: needed } of byMonth) {
      if (needed <= has) continue;
      const count = Math.max(...byMonth.slice(month, month + monthsApart).map((point) => point.count));
      const more = count - has;
      const date = dateAfter(today, month);
      const args = {
        month,
        date: dateRemark(date, language),
        more,
        count,
        component: componentNames[component],
      };
      const sentence = render(message(month === 0 ? messages.now : messages.later, args), language);
      additions.push({ component, month, date, more, count, sentence });
      has = count;
    }
  }
  return additions.sort((a, b) => a.month - b.month);
}
