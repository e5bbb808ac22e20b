/** Lists everything that `size` says in words. */

import { capacityConditions } from '../../../answers/size/outcome';
import { priceAfterOrder } from '../../../answers/size/prices/bill';
import {
  formatIn,
  type Language,
  localized,
  message,
  tr,
  type Wording,
} from '../../../base/messages/message';
import { paragraph, punctuation } from '../../../base/messages/punctuation';
import { printNumber } from '../../../base/units/print';
import { mainFiguresOf, type SizeResult } from '../../../model/results/size-result';
import { type Part, remarksOf, type Topic } from '../../../model/results/statements/remark';
import type { Statement } from '../../summary';
import { durationRemark } from '../durations';
import { memoryRowsSection } from '../memory/rows';
import { memorySizesSections } from '../memory/sizes';
import { repairStatements, type SummaryOptions, statementsOf } from '../parts';
import { isMainPartKnown } from '../size-budgets';
import { noHeadroomText } from '../size-headroom';
import { horizonMonthsOf, isQueryCostDecisive, sizeLines, storageSentence } from '../size-lines';
import { otherThanNodes } from '../size-table';
import { actionStatements, doubtsOf } from './actions';
import { limitStatements } from './limits';
import { firstShortages, reasonStatements } from './reason';

const messages = {
  sentence: tr('{due}.'),
  figure: tr('{label}: {text}.'),
  queryCost: tr('The CPU time of a query is {text}.'),
  ifCached: tr('It would be {text}.'),
  billed: tr('The costs in the table are those of month {month}.'),
  ordered: tr('With the new nodes, the bill is {cost} {currency} a month.'),
  changed: tr('With this change, the bill is {cost} {currency} a month.'),
  once: tr('The machines cost {cost} {currency} once, which is not in the monthly cost.'),
};

type Text = Wording | false | null | undefined;

/** Returns a function that makes the statements of one part. They are `main` if `isNews`. */
const inPart =
  (part: Part) =>
  (id: string, topic: Topic, isNews: boolean, ...texts: Text[]) =>
    statementsOf({ id, topic, part, rank: isNews ? 'main' : 'detail' }, ...texts);
const [why, also, assumed] = [inPart('why'), inPart('also'), inPart('assumed')];

export function sizeStatements(result: SizeResult, options: SummaryOptions): Statement[] {
  const { language } = options;
  const { outcome, expected, onOrder, waits, queryCost, diskContents, laterOrder, additions } = result;
  const isShort = result.needs.some(({ short }) => short);
  const [doubt] = doubtsOf(result);
  return [
    ...reasonStatements(result),
    ...why('storage', 'data', true, storageSentence(result)),
    ...arithmeticStatements(result),
    ...holdingStatements(result),
    ...memoryStatements(result, language),
    ...why(
      'disk-contents',
      'disks:contents',
      true,
      diskContents?.seen && message(messages.sentence, { due: diskContents.seen }),
    ),
    ...why('other-files', 'disks:other-files', true, diskContents?.withoutOtherFiles?.sentence),
    ...limitStatements(result),
    ...figureStatements(result, language),
    ...actionStatements(result, options),
    ...conditionStatements(result),
    ...remarksOf(result),
    ...(diskContents?.settings ?? []).flatMap(({ sentence }, at) =>
      also('disk-setting', `settings:${at}`, true, sentence),
    ),
    // A repair across zones qualifies a tick, but changes no order.
    ...repairStatements(result, additions.length > 0 ? 'detail' : 'main'),
    ...also('outage-room', 'disks:outage', !isShort, result.outageRoom?.sentence),
    ...also('no-headroom', 'headroom:none', true, noHeadroomText(result, language)),
    ...also('later-order', 'date:later', true, laterOrder),
    ...also('waits', 'waits', true, waits?.sentence),
    ...also('latency', 'objectives.p99', true, result.latency),
    ...statementsOf(
      { id: 'on-order', topic: 'count:on-order', part: 'assumed', rank: 'vital' },
      onOrder?.sentence,
    ),
    ...assumed(
      'expected',
      'date:figures',
      true,
      expected && paragraph([expected.sentence ?? '', expected.advice ?? '']),
    ),
    ...assumed('file-system', 'disks:file-system', true, result.fileSystemNote),
    // These sentences also ask for the measurement that would settle the guess.
    ...assumed('query-doubt', 'cpu', true, queryCost?.doubt),
    ...assumed(
      'estimate',
      doubt?.key.startsWith('observed.') && doubt.key.endsWith('Cpu') ? 'cpu' : 'count',
      outcome.guess === undefined,
      doubt?.sentence,
    ),
    ...assumed(
      'query-cost',
      'cpu',
      isQueryCostDecisive(result),
      queryCost &&
        paragraph([
          message(messages.queryCost, { text: queryCost.text }),
          queryCost.ifCached ? message(messages.ifCached, { text: queryCost.ifCached }) : '',
        ]),
    ),
  ];
}

/** Returns how the count of each short component comes about. */
function arithmeticStatements(result: SizeResult): Statement[] {
  const steps =
    otherThanNodes(result)?.reasons ?? result.needs.flatMap(({ short, basis }) => (short && basis) || []);
  return steps.flatMap(({ resource, sentence }, at) =>
    why('arithmetic', `count:${resource}-${at}`, true, sentence),
  );
}

/** Returns what limits the data and the QPS of a cluster without a workload. */
function holdingStatements({ holdings = [] }: SizeResult): Statement[] {
  return holdings.flatMap(({ component, of, why: sentences = [] }) =>
    sentences.flatMap((text, at) => why('holding', `headroom:${component}-${of}-${at}`, true, text)),
  );
}

/** A machine that lacks memory gets the table of its processes. If the headline is about something else, it is a problem of its own. */
function memoryStatements(result: SizeResult, language: Language): Statement[] {
  const isHeadline = result.outcome.decidedBy === 'memory';
  const machines = result.memoryByProcess.filter(({ advice }) => advice);
  const [sizes] = result.memoryBasis?.readsSetLimit ? memorySizesSections(result, language) : [];
  // The option already names the settings.
  const hasSettings = result.remedies.some(({ settings }) => settings);
  return [
    ...machines.flatMap((machine, at): Statement[] => [
      {
        id: 'memory-rows',
        topic: at === 0 ? 'memory' : `memory:${machine.scope}`,
        part: isHeadline ? 'why' : 'also',
        rank: at === 0 ? 'main' : 'detail',
        status: isHeadline ? undefined : machine.status,
        text:
          isHeadline && machine.status === 'warning'
            ? message(processes)
            : message(messages.sentence, { due: machine.title }),
        table: () => memoryRowsSection(machine, language).table ?? { columns: [], rows: [] },
      },
      ...statementsOf(
        {
          id: 'memory-advice',
          topic: `memory:${machine.scope}`,
          part: 'todo',
          rank: at === 0 ? 'main' : 'detail',
        },
        !hasSettings && machine.advice,
      ),
    ]),
    ...result.memoryUse.flatMap(({ sentence, details }, at) =>
      why('memory-use', `memory:measured-${at}`, true, paragraph([sentence, ...details])),
    ),
    ...(sizes
      ? why('memory-sizes', 'memory:sizes', true, message(moreMemory)).map((one) => ({
          ...one,
          table: () => sizes.table ?? { columns: [], rows: [] },
        }))
      : []),
  ];
}

const processes = tr('Each process may take this much memory:');
const moreMemory = tr('The disks have to read what the block cache misses, so TiKV’s memory matters:');

/** Returns the figures that the table lacks. Most only add detail. */
function figureStatements(result: SizeResult, language: Language): Statement[] {
  const { outcome, uses, oneTimeCost, currency = 'USD' } = result;
  const line = (key: 'memory' | 's3' | 'hot') =>
    localized(() => {
      const { label, text, note } = sizeLines(result, language)[key] ?? {};
      const whole = note ? text + punctuation(language).remark(note) : text;
      return label && whole ? formatIn(language)(messages.figure, { label, text: whole }) : '';
    });
  const figures = mainFiguresOf(result);
  const asksForBackups =
    figures.some(({ name }) => name === 'backup.storage') ||
    uses.some(({ resource }) => resource === 'restore') ||
    outcome.conditions.some(({ what }) => what === 'objectives.restore');
  const grows =
    result.forecast.length > 0 && result.bill.some(({ costPerMonth: { low, high } }) => low < high);
  const costAfterOrder = priceAfterOrder(result);
  return [
    ...why(
      's3',
      'data:s3',
      true,
      result.budgetsToday.some((one) => one.resource === 's3' && isMainPartKnown(one)) && line('s3'),
    ),
    ...why(
      'hot-data',
      'memory:hot',
      true,
      figures.some(({ name }) => name.endsWith('acheShare')) && line('hot'),
    ),
    ...why('memory-parts', 'memory:tikv', false, line('memory')),
    ...why('durations', 'objectives.restore', asksForBackups, ...durationRemark(result.durations, language)),
    ...why(
      'billed-month',
      'cost:month',
      false,
      grows && message(messages.billed, { month: horizonMonthsOf(result) }),
    ),
    ...why(
      'one-time',
      'cost:once',
      true,
      oneTimeCost ? message(messages.once, { cost: printNumber(oneTimeCost), currency }) : undefined,
    ),
    ...why(
      'bill-after',
      'cost:after',
      true,
      costAfterOrder !== undefined &&
        message(otherThanNodes(result) ? messages.changed : messages.ordered, {
          cost: printNumber(costAfterOrder),
          currency,
        }),
    ),
  ];
}

/** Returns the problems that the headline does not name. A shortage of nodes explains the other conditions of capacity. */
function conditionStatements(result: SizeResult): Statement[] {
  const { conditions, decidedBy } = result.outcome;
  const isShort = result.needs.some(({ short }) => short);
  const isOrderInHeadline = firstShortages(result).length > 0;
  return conditions.flatMap(({ what, status, reason }) => {
    const isHeadline =
      what === 'nodes' ? isOrderInHeadline || what === decidedBy : what === decidedBy && !isOrderInHeadline;
    if (status === 'ok' || reason === undefined || isHeadline) return [];
    const isExplained =
      isShort && what !== 'nodes' && (capacityConditions.includes(what) || what === 'objectives.survive');
    const isNews = !isExplained && (status !== 'unknown' || what === 'tiflash-load' || what === decidedBy);
    return statementsOf(
      { id: 'condition', topic: what, part: 'also', rank: isNews ? 'main' : 'detail', status },
      message(messages.sentence, { due: reason }),
    );
  });
}
