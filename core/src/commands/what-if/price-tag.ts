/** Summarises the cost and the benefit of a change in a few words, for its lens. */

import { formatIn, type Language, type Template, tr } from '../../base/messages/message';
import type { Steps } from '../../base/steps';
import { printNumber } from '../../base/units/print';
import { describeCluster } from '../../model/description/describe';
import { todayUnder } from '../../workspace/proposal/inherit';
import type { Proposal } from '../../workspace/proposal/proposal';
import { type Lasting, lastingOf } from './lasting';
import { type Capacity, capacityOf } from './prospects';

const messages = {
  cost: tr('{cost} {currency} a month'),
  longer: tr('lasts {months} months longer'),
  monthLonger: tr('lasts 1 month longer'),
  shorter: tr('lasts {months} months less'),
  monthShorter: tr('lasts 1 month less'),
  tooFewNodes: tr('too few nodes'),
  tooLittleCapacity: tr('not enough capacity'),
  enough: tr('enough capacity'),
  lasts: tr('lasts {text}'),
  months: tr('lasts {months} months'),
  month: tr('lasts 1 month'),
};

/** Returns phrases such as `+1,900 USD a month` and `lasts 9 months longer`. Omits unchanged or unknown figures. */
export function* priceTag({ today, cluster, plan }: Proposal, language: Language): Steps<string[]> {
  if (plan === undefined) return [];
  const running = todayUnder(today, plan);
  const [before, after] = [describeCluster(running.cluster, running.plan), describeCluster(cluster, plan)];
  const capacityBefore = yield* capacityOf(before, { language });
  const capacityAfter = yield* capacityOf(after, { language });
  const cost = addedCost(capacityBefore, capacityAfter, language);
  return [
    ...(cost === undefined ? [] : [cost]),
    ...lastingWords(lastingOf(capacityBefore, language), lastingOf(capacityAfter, language), language),
  ];
}

/** Returns `+2,400 USD a month` or `−300 USD a month`. Returns undefined if the cost is unchanged or unknown. */
export function addedCost(before: Capacity, after: Capacity, language: Language) {
  const { currency } = after;
  if (before.cost === null || after.cost === null || before.currency !== currency) return undefined;
  const increase = Math.round(after.cost) - Math.round(before.cost);
  const cost = (increase < 0 ? '−' : '+') + printNumber(Math.abs(increase));
  return increase === 0 ? undefined : formatIn(language)(messages.cost, { cost, currency });
}

/** Returns at most one phrase that says how the change affects the time until capacity runs out. */
function lastingWords(before: Lasting, after: Lasting, language: Language): string[] {
  const format = formatIn(language);
  // `month` is the first month with too little capacity: 0 is today, Infinity is never, and undefined is unknown.
  const { month, when } = after;
  if (month === before.month) return [];
  // Without growth there are no dates, but a change can still make the nodes enough, or too few.
  if (month === 0) return [format(after.lacksNodes ? messages.tooFewNodes : messages.tooLittleCapacity)];
  if (before.month === 0 && after.isEnoughToday) return [format(messages.enough)];
  if (month === undefined || before.month === undefined) return [];
  if (month === Number.POSITIVE_INFINITY) return [format(messages.lasts, { text: when })];
  const monthsPhrase = (months: number, singular: Template, plural: Template) => [
    format(months === 1 ? singular : plural, { months }),
  ];
  if (before.month === Number.POSITIVE_INFINITY) return monthsPhrase(month, messages.month, messages.months);
  return month > before.month
    ? monthsPhrase(month - before.month, messages.monthLonger, messages.longer)
    : monthsPhrase(before.month - month, messages.monthShorter, messages.shorter);
}
