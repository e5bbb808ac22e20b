/** Lists what could reverse the answer of `size`, and how to settle it. */

import { localized, message, render, tr, type Wording } from '../../../base/messages/message';
import { listOf, paragraph } from '../../../base/messages/punctuation';
import { printNumber } from '../../../base/units/print';
import { printDay } from '../../../base/units/print-day';
import { chosenRemedy } from '../../../model/results/remedy';
import type { Measurement, SizeResult } from '../../../model/results/size-result';
import { componentNames } from '../../../model/sizing/components';
import type { Statement } from '../../summary';
import { statementsOf } from '../parts';
import { assumed } from './heads';
import { isQueryCostDecisive } from './lines';
import { otherThanNodes } from './table';

const messages = {
  time: tr('{ms} ms on {name}'),
  queryCost: tr('The CPU time of a query is assumed to be {times}.'),
  ifCached: tr('It would be {text}.'),
  mayNeedMore: tr('{estimated}, so {name} may need even more. Set {key} to a measured value.'),
  fast: tr('With fast growth, the present nodes are enough only until {day}.'),
};

/** Returns true if the high estimate of some load needs more nodes than the cluster has or orders. */
export function mayNeedMore({ needs }: Pick<SizeResult, 'needs'>): boolean {
  return needs.some(({ present, count }) => count.high > Math.max(present, count.mid));
}

/** Returns the measurements of the components that may need more nodes than they have or are ordered, the best first. */
export function doubtsOf(result: Pick<SizeResult, 'needs' | 'measureNext'>): Measurement[] {
  // Each measurement is tried with new counts, which is slow.
  if (!mayNeedMore(result)) return [];
  return result.measureNext.filter(({ component, before }) =>
    result.needs.some(
      (need) => need.component === component && before.high > Math.max(need.present, before.mid),
    ),
  );
}

export function assumedStatements(result: SizeResult): Statement[] {
  const { outcome, expected, onOrder, queryCost, priceList } = result;
  // A guess that the mark or the order rests on already asks for a measurement.
  const isAsked = outcome.guess !== undefined || queryCost?.doubt !== undefined;
  const isUncertain = !isAsked && mayNeedMore(result);
  return [
    ...statementsOf(
      { id: 'on-order', topic: 'count:on-order', part: 'assumed', rank: 'vital' },
      onOrder?.sentence,
    ),
    ...assumed('query-doubt', 'cpu', true, outcome.guess === undefined && queryCost?.doubt),
    ...assumed(
      'expected',
      'date:figures',
      !expected?.isAlike,
      expected && paragraph([expected.sentence, expected.advice ?? '']),
    ),
    ...assumed('fast-growth', 'growth', true, fastGrowthText(result)),
    ...assumed(
      'estimate',
      'count',
      isUncertain,
      localized((language) => render(estimateText(result), language)),
    ),
    ...assumed('file-system', 'disks:file-system', true, result.fileSystemNote),
    ...assumed(
      'query-cost',
      'cpu',
      !isAsked && !isUncertain && isQueryCostDecisive(result),
      queryCostText(result),
    ),
    ...assumed('price-list', 'cost:list', priceList?.isComplete === false, priceList && result.priceSource),
    ...assumed('if-faster', 'growth:faster', false, result.ifFaster),
  ];
}

/** Names the estimate that is most likely to raise a count. A ✓ that is unlikely names that of its nearest limit. */
function estimateText(result: SizeResult): Wording {
  const doubts = doubtsOf(result);
  const nearest =
    result.outcome.isUnlikely && doubts.find(({ component }) => component === result.curve?.component);
  const doubt = nearest || doubts[0];
  if (doubt === undefined) return '';
  const { component, estimated, key, sentence } = doubt;
  // The count in the sentence holds only for today's hardware and settings.
  const isChanged =
    otherThanNodes(result) && result.needs.some((need) => need.component === component && need.short);
  return isChanged && estimated
    ? message(messages.mayNeedMore, { estimated, key, name: componentNames[component] })
    : sentence;
}

/** Gives the earlier day on which a single order is needed at the high end of the growth. Several orders have a table. */
function fastGrowthText(result: SizeResult) {
  const [only, other] = chosenRemedy(result)?.purchases ?? [];
  const { earliest, neededBy, daysLeft = 0 } = only ?? {};
  const isEarlier = other === undefined && daysLeft > 0 && earliest && neededBy && earliest < neededBy;
  return isEarlier ? message(messages.fast, { day: printDay(earliest) }) : undefined;
}

function queryCostText({ queryCost }: SizeResult) {
  if (queryCost === undefined) return undefined;
  const times = (['tidb', 'tikv'] as const).flatMap((role) => {
    const ms = queryCost.ms[role]?.mid;
    return ms === undefined
      ? []
      : message(messages.time, { ms: printNumber(Number(ms.toPrecision(2))), name: componentNames[role] });
  });
  return paragraph([
    message(messages.queryCost, { times: listOf(times) }),
    queryCost.ifCached ? message(messages.ifCached, { text: queryCost.ifCached }) : '',
  ]);
}
