/** Words the remedies of `size` for the terminal, the report and the purchase request. */

import { formatIn, type Language, tr, translate } from '../../base/messages/message';
import { joinList, punctuation } from '../../base/messages/punctuation';
import { printNumber } from '../../base/units/print';
import type { NextStep } from '../../model/results/next-step';
import type { Saving } from '../../model/results/proposal/saving';
import { type Remedy, shownRemedies } from '../../model/results/remedy';
import type { SizeResult } from '../../model/results/size-result';
import type { Summary } from '../summary';
import { commandForSameCluster, type SummaryOptions } from './parts';

const messages = {
  one: tr('Do this'),
  several: tr('Do one of these'),
  alike: tr('Do one of these; each is enough {until}'),
  monthly: tr('{cost} {currency} a month'),
  once: tr('{cost} {currency} once'),
  temporary: tr('{cost} {currency} once for temporary nodes'),
  remains: tr('This remains: {reason}.'),
  free: tr('no cost'),
  unpriced: tr('price unknown'),
};

/** Returns the added cost of a remedy, such as `+480 USD a month`. A one-time price is named apart from a monthly one. */
export function remedyCost(remedy: Remedy, currency: string, language: Language): string {
  const { costOnce, temporary } = remedy;
  // Nodes that are given back cost only for their days.
  const costPerMonth =
    remedy.costPerMonth && Math.round(100 * (remedy.costPerMonth - (temporary?.costPerMonth ?? 0))) / 100;
  const format = formatIn(language);
  const amounts = (
    [
      [costOnce, messages.once],
      [costPerMonth, messages.monthly],
      [temporary?.costInAll, messages.temporary],
    ] as const
  ).flatMap(([cost, template]) =>
    cost ? format(template, { cost: (cost < 0 ? '−' : '+') + printNumber(Math.abs(cost)), currency }) : [],
  );
  return (
    joinList(amounts, language) ||
    format(costPerMonth === null && remedy.purchases.length > 0 ? messages.unpriced : messages.free)
  );
}

/** Returns true if any of the remedies has a price, so that a column of costs says something. */
export function arePriced(remedies: readonly Remedy[]): boolean {
  return remedies.some(({ costPerMonth, costOnce }) => (costOnce ?? costPerMonth) !== null);
}

/** Returns what a remedy's title leaves out: the values of its settings, the shortages that remain, and its drawback. */
export function remedyNote({ settings, remains, drawback }: Remedy, language: Language): string {
  const { semicolon, sentence } = punctuation(language);
  const remaining =
    remains.length > 0 && formatIn(language)(messages.remains, { reason: remains.join(semicolon) });
  return [settings, remaining, drawback].filter(Boolean).join(sentence);
}

/** Returns the remedies as choices, the recommended one first, each with its cost, its date and its drawback. */
export function remedyChoices(result: SizeResult, language: Language): Summary['choices'] {
  const [remedies, { currency = 'USD' }] = [shownRemedies(result), result];
  if (remedies.length === 0) return undefined;
  const title = translate(remedies.length === 1 ? messages.one : messages.several, language);
  // A period that all choices share stands once, in the title.
  const [period, ...otherPeriods] = new Set(remedies.map(({ until }) => until));
  const areAlike = otherPeriods.length === 0 && remedies.every(({ remains }) => remains.length === 0);
  const sharedPeriod = remedies.length > 1 && areAlike ? period : undefined;
  const isPlainOrder = ({ kind, untilMonth, remains }: Remedy) =>
    kind === 'nodes' && untilMonth === null && remains.length === 0;
  return {
    title: sharedPeriod === undefined ? title : formatIn(language)(messages.alike, { until: sharedPeriod }),
    isDetail: remedies.length === 1 && !arePriced(remedies) && remedies.every(isPlainOrder),
    options: remedies.map((remedy) => ({
      title: remedy.title,
      facts: [
        ...(arePriced(remedies) ? [remedyCost(remedy, currency, language)] : []),
        ...(sharedPeriod ? [] : [remedy.until]),
      ],
      note: remedyNote(remedy, language),
    })),
  };
}

const compareSaving = tr('Compare the smaller cluster with today’s.');

/** Returns the steps toward a saving: what to measure first, and the command that makes it a proposal. */
export function savingSteps(
  { edits, measureFirst }: Saving,
  result: SizeResult,
  options: SummaryOptions,
): NextStep[] {
  const command = commandForSameCluster(
    result,
    options,
    'compare',
    ...(options.workload ?? []),
    ...edits.flatMap((edit) => ['--edit', edit]),
  );
  return [
    ...(measureFirst ? [{ title: measureFirst.sentence, commands: [], keys: measureFirst.keys }] : []),
    { title: formatIn(options.language)(compareSaving), commands: [command] },
  ];
}
