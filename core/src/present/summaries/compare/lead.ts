/** Words what a page says directly below the headline of a comparison. */

import { formatIn, type Language, tr } from '../../../base/messages/message';
import { printNumber } from '../../../base/units/print';
import { addedCost } from '../../../model/results/proposal/added-cost';
import type { CompareResult } from '../../../model/results/proposal/compare-result';
import { remarksOf } from '../../../model/results/statements/remark';

const messages = {
  machines: tr('It has {count} machines instead of {before}.'),
  dearer: tr('It costs {cost} {currency} more a month.'),
  cheaper: tr('It costs {cost} {currency} less a month.'),
};

export function compareReason(result: CompareResult): string[] {
  return remarksOf(result).flatMap(({ part, text }) => (part === 'reason' ? text : []));
}

/** Returns the sentences on the machines and the bill of the last option, where they differ. */
export function compareCost(result: CompareResult, language: Language): string[] {
  const [today, last] = [result.options[0], result.options.at(-1)];
  if (!today || !last || today.machines === null || last.machines === null) return [];
  const format = formatIn(language);
  const cost = addedCost(today, last, 'whole') ?? 0;
  return [
    last.machines !== today.machines &&
      format(messages.machines, { count: last.machines, before: today.machines }),
    cost !== 0 &&
      format(cost > 0 ? messages.dearer : messages.cheaper, {
        cost: printNumber(Math.abs(cost)),
        currency: last.currency,
      }),
  ].flatMap((text) => text || []);
}
