/** Words the remedies of `size` for the terminal, the report and the purchase request. */

import { sum } from '../../base/collections/sum';
import { formatIn, type Language, message, type Template, tr, trAs } from '../../base/messages/message';
import { joinList, punctuation } from '../../base/messages/punctuation';
import { printNumber } from '../../base/units/print';
import type { NextStep } from '../../model/results/next-step';
import { printAddedCost } from '../../model/results/proposal/added-cost';
import type { Saving } from '../../model/results/proposal/saving';
import type { Remedy } from '../../model/results/remedy';
import type { SizeResult } from '../../model/results/size-result';
import type { KeyFigure } from '../key-figure';
import { commandForSameCluster, type SummaryOptions } from './parts';

const messages = {
  monthly: tr('{cost} {currency} a month'),
  once: tr('{cost} {currency} once'),
  temporary: tr('{cost} {currency} once for temporary nodes'),
  remains: tr('This option does not end every problem. {reason}.'),
  free: tr('no cost'),
  unpriced: tr('price unknown'),
};

type Priced = Pick<Remedy, 'costOnce' | 'costPerMonth' | 'temporary' | 'purchases'>;

/** Returns the added costs of a remedy that are not zero. A one-time price is apart from a monthly one. */
function costsOf({ costOnce, costPerMonth, temporary }: Priced): (readonly [number, Template])[] {
  // Nodes that are given back cost only for their days.
  const monthly = costPerMonth && Math.round(100 * (costPerMonth - (temporary?.costPerMonth ?? 0))) / 100;
  const costs = [
    [costOnce, messages.once],
    [monthly, messages.monthly],
    [temporary?.costInAll, messages.temporary],
  ] as const;
  return costs.flatMap(([cost, template]) => (cost ? [[cost, template] as const] : []));
}

/** Returns the added cost of a remedy, such as `+480 USD a month`. */
export function remedyCost(remedy: Priced, currency: string, language: Language): string {
  const format = formatIn(language);
  const amounts = costsOf(remedy).map(([cost, template]) =>
    format(template, { cost: (cost < 0 ? '−' : '+') + printNumber(Math.abs(cost)), currency }),
  );
  const isUnpriced = remedy.costPerMonth === null && remedy.purchases.length > 0;
  return joinList(amounts, language) || format(isUnpriced ? messages.unpriced : messages.free);
}

const figureWords = {
  label: tr('Extra cost'),
  monthly: tr('a month'),
  once: trAs('after a price', 'once'),
  more: tr('a month, and {cost} once'),
};

/** Returns the added cost of a remedy as a large figure. It is undefined if that is unknown, or nothing. */
export function remedyFigure(remedy: Remedy, currency = 'USD'): KeyFigure | undefined {
  const costs = costsOf(remedy);
  const monthly = costs.find(([, template]) => template === messages.monthly)?.[0] ?? 0;
  const once = sum(costs.map(([cost]) => cost)) - monthly;
  if (costs.length === 0) return undefined;
  const note = monthly ? (once ? figureWords.more : figureWords.monthly) : figureWords.once;
  return {
    id: 'cost',
    label: message(figureWords.label),
    value: printAddedCost(monthly || once),
    suffix: currency,
    note: message(note, { cost: printNumber(once) }),
  };
}

/** Returns true if any of the remedies has a price, so that a column of costs says something. */
export function arePriced(remedies: readonly Priced[]): boolean {
  return remedies.some(({ costPerMonth, costOnce }) => (costOnce ?? costPerMonth) !== null);
}

/** Returns what a remedy's title leaves out: the values of its settings, the shortages that remain, and its drawback. */
export function remedyNote(
  { settings, remains, drawback }: Pick<Remedy, 'settings' | 'remains' | 'drawback'>,
  language: Language,
): string {
  const { stop, sentence } = punctuation(language);
  const remaining =
    remains.length > 0 && formatIn(language)(messages.remains, { reason: remains.join(stop + sentence) });
  return [settings, remaining, drawback].filter(Boolean).join(sentence);
}

/** Returns what a remedy costs, without a sign, for a sentence. It is undefined if that is unknown, or nothing. */
export function remedyPrice(remedy: Remedy, currency: string, language: Language): string | undefined {
  const amounts = costsOf(remedy).flatMap(([cost, template]) =>
    cost > 0 ? formatIn(language)(template, { cost: printNumber(cost), currency }) : [],
  );
  return joinList(amounts, language) || undefined;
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
