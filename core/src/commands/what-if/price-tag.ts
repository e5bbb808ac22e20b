/** Summarises the cost and the benefit of a change in a few words, for its lens. */

import { formatIn, type Language, type Template, tr } from '../../base/messages/message';
import type { Steps } from '../../base/steps';
import { printNumber } from '../../base/units/print';
import type { Description } from '../../model/description/describe';
import { type Lasting, lastingOf } from './lasting';
import { type Capacity, capacityOf } from './prospects';

const messages = {
  cost: tr('{cost} {currency} a month'),
  longer: tr('lasts {months} months longer'),
  monthLonger: tr('lasts 1 month longer'),
  shorter: tr('lasts {months} months less'),
  monthShorter: tr('lasts 1 month less'),
  few: tr('too few nodes'),
  tight: tr('not enough capacity'),
  enough: tr('enough capacity'),
  lasts: tr('lasts {text}'),
  months: tr('lasts {months} months'),
  month: tr('lasts 1 month'),
};

/** Returns phrases such as `+1,900 USD a month` and `lasts 9 months longer`. Omits unchanged or unknown figures. */
export function* priceTag(before: Description, after: Description, language: Language): Steps<string[]> {
  if (after.demand.subject.plan === undefined) return [];
  const was = yield* capacityOf(before, { language });
  const now = yield* capacityOf(after, { language });
  const cost = addedCost(was, now, language);
  // Dumps measure what a plan only estimates, so dates are comparable only if both sides have the same dumps.
  const isComparable = before.dumps.join() === after.dumps.join();
  return [
    ...(cost === undefined ? [] : [cost]),
    ...(isComparable ? lastingWords(lastingOf(was, language), lastingOf(now, language), language) : []),
  ];
}

/** Returns `+2,400 USD a month` or `−300 USD a month`. Returns undefined if the cost is unchanged or unknown. */
export function addedCost(was: Capacity, { cost: now, currency }: Capacity, language: Language) {
  if (was.cost === null || now === null || was.currency !== currency) return undefined;
  const more = Math.round(now) - Math.round(was.cost);
  const cost = (more < 0 ? '−' : '+') + printNumber(Math.abs(more));
  return more === 0 ? undefined : formatIn(language)(messages.cost, { cost, currency });
}

function lastingWords(was: Lasting, now: Lasting, language: Language): string[] {
  const format = formatIn(language);
  const { month, when: text } = now;
  if (month === was.month) return [];
  // Without growth there are no dates, but a change can still make the nodes enough, or too few.
  if (month === 0) return [format(now.lacksNodes ? messages.few : messages.tight)];
  if (was.month === 0 && now.isEnoughToday) return [format(messages.enough)];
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
