/** What a change costs and what it buys, in a few words for its lens. */

import { formatIn, type Language, type Template } from '../../base/messages/message';
import type { Steps } from '../../base/steps';
import type { Description } from '../../model/description/describe';
import { type Lasting, lastingOf } from './lasting';
import { capacityOf } from './prospects';
import { signed } from './tiles';

const messages = {
  cost: { en: '{usd} USD a month', 'zh-cn': '每月 {usd} 美元' },
  longer: { en: 'lasts {months} months longer', 'zh-cn': '可多用 {months} 个月' },
  monthLonger: { en: 'lasts 1 month longer', 'zh-cn': '可多用 1 个月' },
  shorter: { en: 'lasts {months} months less', 'zh-cn': '少用 {months} 个月' },
  monthShorter: { en: 'lasts 1 month less', 'zh-cn': '少用 1 个月' },
  few: { en: 'too few nodes', 'zh-cn': '节点不足' },
  tight: { en: 'not enough capacity', 'zh-cn': '容量不足' },
  enough: { en: 'enough capacity', 'zh-cn': '容量足够' },
  lasts: { en: 'lasts {text}', 'zh-cn': '可用 {text}' },
  months: { en: 'lasts {months} months', 'zh-cn': '可用 {months} 个月' },
  month: { en: 'lasts 1 month', 'zh-cn': '可用 1 个月' },
} satisfies Record<string, Template>;

/** `+1,900 USD a month` and `lasts 9 months longer`. What stays the same, or is unknown, is left out. */
export function* priceTag(before: Description, after: Description, language: Language): Steps<string[]> {
  if (after.demand.subject.plan === undefined) return [];
  const was = yield* capacityOf(before, { language });
  const now = yield* capacityOf(after, { language });
  const usd =
    was.costUsd === null || now.costUsd === null ? 0 : Math.round(now.costUsd) - Math.round(was.costUsd);
  // Dumps measure what a plan estimates, so the two dates would differ without any change.
  const isComparable = before.dumps.join() === after.dumps.join();
  return [
    ...(usd === 0 ? [] : [formatIn(language)(messages.cost, { usd: signed(usd) })]),
    ...(isComparable ? lastingWords(lastingOf(was, language), lastingOf(now, language), language) : []),
  ];
}

function lastingWords(was: Lasting, now: Lasting, language: Language): string[] {
  const format = formatIn(language);
  const { month, text } = now;
  if (month === was.month) return [];
  // Without growth nothing has a date, but nodes can still become enough, or too few.
  if (month === 0) return [format(now.lacksNodes ? messages.few : messages.tight)];
  if (was.month === 0 && month === undefined && now.status === undefined) return [format(messages.enough)];
  if (month === undefined || was.month === undefined) return [];
  if (month === Number.POSITIVE_INFINITY) return [format(messages.lasts, { text })];
  const counted = (months: number, one: Template, many: Template) => [
    format(months === 1 ? one : many, { months }),
  ];
  if (was.month === Number.POSITIVE_INFINITY) return counted(month, messages.month, messages.months);
  return month > was.month
    ? counted(month - was.month, messages.monthLonger, messages.longer)
    : counted(was.month - month, messages.monthShorter, messages.shorter);
}
