/** Lists the statements of `size` that show how its main figure comes about, and the figures that its table lacks. */

import { sum } from '../../../base/collections/sum';
import { type Language, localized, type Message, message, tr } from '../../../base/messages/message';
import { listOf, paragraph, punctuation } from '../../../base/messages/punctuation';
import { printNumber, printShare } from '../../../base/units/print';
import { resourceNames } from '../../../model/results/resource';
import { mainFiguresOf, type SizeResult } from '../../../model/results/size-result';
import { componentNames } from '../../../model/sizing/components';
import type { Statement } from '../../summary';
import { durationRemark } from '../durations';
import { statementsOf } from '../parts';
import { isMainPartKnown, usedBytesOf } from './budgets';
import { sentenceOf, why } from './heads';
import { horizonMonthsOf, sizeLines, storageTexts } from './lines';
import { isHoldingHeadline } from './reason';
import { otherThanNodes } from './table';

const labels = {
  durations: tr('Durations'),
  storage: tr('Storage'),
  waits: tr('Network'),
  hot: tr('Hot data'),
  memory: tr('TiKV memory'),
};

const messages = {
  billed: tr('The costs in the table are those of month {month}.'),
  once: tr('The machines cost {cost} {currency} once, which is not in the monthly cost.'),
  uneven: tr(
    'The stores fill unevenly, and the fullest disk decides. On average, the disks are only {mean} full today.',
  ),
  use: tr('{use} of its {resource}'),
  little: tr('{name} uses only {uses} today.'),
  enough: tr(
    'The smaller cluster carries even the high estimate of the load, and survives the same failures.',
  ),
};

/** A reader notices a fullest disk that is this many times as full as the average. */
const unevenFactor = 1.15;

export function evidenceStatements(result: SizeResult, language: Language): Statement[] {
  const { diskContents, holdings = [], needs, outcome } = result;
  const steps =
    otherThanNodes(result)?.reasons ?? needs.flatMap(({ short, basis }) => (short && basis) || []);
  const storage = storageTexts(result);
  // The amount of data is a reason only if the disks decide.
  const isOfDisks = outcome.decidedBy === 'disks' || steps.some(({ resource }) => resource === 'disk-space');
  return [
    ...(isOfDisks
      ? why('storage', 'data', true, storage?.sentence)
      : figure('storage', message(labels.storage), true, storage?.figure)),
    ...why('uneven-disks', 'disks:uneven', isOfDisks || outcome.status === 'ok', unevenDisksText(result)),
    ...steps.flatMap(({ resource, sentence }, at) =>
      why('arithmetic', `count:${resource}-${at}`, true, sentence),
    ),
    ...holdings.flatMap(({ component, of, why: sentences = [] }) =>
      sentences.flatMap((text, at) =>
        why('holding', `headroom:${component}-${of}-${at}`, isHoldingHeadline(result), text),
      ),
    ),
    ...savingStatements(result),
    // If only other files fill the disks, the headline and the table of their parts say so.
    ...why(
      'disk-contents',
      'disks:contents',
      !diskContents?.withoutOtherFiles?.isEnoughToday,
      sentenceOf(diskContents?.seen),
    ),
    ...why('other-files', 'disks:other-files', true, diskContents?.withoutOtherFiles?.sentence),
    ...figureStatements(result, language),
  ];
}

/** The table has the fullest disk. If that is far above the average, the amount of data alone does not explain it. */
function unevenDisksText({ budgetsToday }: SizeResult): Message | undefined {
  const disks = budgetsToday.filter(
    ({ resource, components }) => resource === 'disk' && components.includes('tikv'),
  );
  if (disks.length < 2 || disks.some(({ totalBytes }) => !totalBytes)) return undefined;
  const mean =
    sum(disks.map((one) => one.count * usedBytesOf(one))) /
    sum(disks.map((one) => one.count * (one.totalBytes ?? 0)));
  const fullest = Math.max(...disks.map((one) => usedBytesOf(one) / (one.totalBytes ?? 1)));
  return fullest > unevenFactor * mean
    ? message(messages.uneven, { mean: printShare(mean, 'rough') })
    : undefined;
}

function figure(
  id: string,
  label: Statement['label'],
  isNews: boolean,
  text: Statement['text'] | false | undefined,
) {
  return statementsOf(
    { id, topic: `data:${id}`, part: 'figures', rank: isNews ? 'main' : 'detail', label },
    text,
  );
}

/** Says why fewer nodes would be enough. */
function savingStatements({ saving, uses }: SizeResult): Statement[] {
  if (!saving) return [];
  const sentences = saving.nodes.flatMap(({ component }) => {
    const shares = (['disk-space', 'cpu'] as const).flatMap((resource) => {
      const own = uses.find((one) => one.component === component && one.resource === resource);
      return own
        ? message(messages.use, {
            use: printShare(own.use, 'rough'),
            resource: message(resourceNames[resource]),
          })
        : [];
    });
    return shares.length > 0
      ? message(messages.little, { name: componentNames[component], uses: listOf(shares) })
      : [];
  });
  return why('spare', 'count:spare', true, paragraph([...sentences, message(messages.enough)]));
}

/** Returns the figures that the table lacks. Most only add detail. */
function figureStatements(result: SizeResult, language: Language): Statement[] {
  const { outcome, uses, oneTimeCost, waits, currency = 'USD' } = result;
  const line = (key: 'memory' | 's3' | 'hot') =>
    localized(() => {
      const { text = '', note } = sizeLines(result, language)[key] ?? {};
      return note ? text + punctuation(language).remark(note) : text;
    });
  const asksForBackups =
    mainFiguresOf(result).some(({ name }) => name === 'backup.storage') ||
    uses.some(({ resource }) => resource === 'restore') ||
    outcome.conditions.some(({ what }) => what === 'objectives.restore');
  const grows =
    result.forecast.length > 0 && result.bill.some(({ costPerMonth: { low, high } }) => low < high);
  const hasBucket = result.budgetsToday.some((one) => one.resource === 's3' && isMainPartKnown(one));
  // The caches matter for the answer if the disks cannot read what they miss.
  const lacksReads = Boolean(result.memoryBasis?.readsSetLimit);
  return [
    ...figure('s3', 'S3', true, hasBucket && line('s3')),
    ...figure('hot-data', message(labels.hot), lacksReads, line('hot')),
    ...figure('memory-parts', message(labels.memory), false, line('memory')),
    ...figure('waits', message(labels.waits), true, waits?.sentence),
    ...durationRemark(result.durations, language).flatMap((text) =>
      figure('durations', message(labels.durations), asksForBackups, text),
    ),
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
  ];
}
