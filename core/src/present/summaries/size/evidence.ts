import { type Language, localized, message, tr } from '../../../base/messages/message';
import { listOf, paragraph, punctuation } from '../../../base/messages/punctuation';
import { printNumber, printShare } from '../../../base/units/print';
import { chosenRemedy } from '../../../model/results/remedy';
import { resourceNames } from '../../../model/results/resource';
import { mainFiguresOf, type SizeResult } from '../../../model/results/size-result';
import { componentNames } from '../../../model/sizing/components';
import type { Statement } from '../../summary';
import { durationRemark, recoveryText } from '../durations';
import { statementsOf } from '../parts';
import { isMainPartKnown } from './budgets';
import { reason, sentenceOf, why } from './heads';
import { storeDisks } from './key-figures';
import { horizonMonthsOf, sizeLines, storageTexts } from './lines';
import { isHoldingHeadline, isRestoreTimeHeadline } from './reason';
import { meanOfUnevenDisks, otherThanNodes } from './table';

const labels = {
  recovery: tr('Recovery'),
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
    'The stores fill unevenly, and the fullest disk decides. On average, the disks are {mean} full today.',
  ),
  use: tr('{use} of its {resource}'),
  little: tr('{name} uses only {uses} today.'),
  enough: tr(
    'The smaller cluster carries even the high estimate of the load, and survives the same failures.',
  ),
};

export function evidenceStatements(result: SizeResult, language: Language): Statement[] {
  const { diskContents, holdings = [], needs, outcome } = result;
  // A count has the arithmetic of its last delivery only. If the first has another cause, the option has both.
  const option = needs.some(({ short }) => short?.resource) ? chosenRemedy(result) : otherThanNodes(result);
  const steps = option?.reasons ?? needs.flatMap(({ short, basis }) => (short && basis) || []);
  const mean = meanOfUnevenDisks(result);
  const storage = storageTexts(result);
  // The option that resets a setting says what it costs in space.
  const isReset = (key: string) => chosenRemedy(result)?.changes.some((change) => change.key === key);
  // The amount of data is a reason only if the disks decide.
  const isOfDisks = outcome.decidedBy === 'disks' || steps.some(({ resource }) => resource === 'disk-space');
  // The limit stands beside today's fill, or beside the disk to buy. Without a workload, the holdings explain it.
  const { share, usedBytes } = storeDisks(result);
  const showsLimit = isOfDisks && !result.holdings && (share ?? usedBytes) !== undefined;
  return [
    ...(isOfDisks
      ? why('storage', 'data', true, storage?.sentence)
      : figure('storage', message(labels.storage), true, storage?.figure)),
    ...why('disk-limit', 'disks:limit', true, showsLimit ? result.diskLimit?.reason : undefined),
    ...why(
      'uneven-disks',
      'disks:uneven',
      isOfDisks || outcome.status === 'ok',
      mean === undefined ? undefined : message(messages.uneven, { mean: printShare(mean, 'rough') }),
    ),
    // Below a headline on memory, a lack of nodes is one of the other problems, unless the nodes are for memory.
    ...steps.flatMap(({ resource, sentence }, at) =>
      why(
        'arithmetic',
        `count:${resource}-${at}`,
        outcome.decidedBy !== 'memory' || resource === 'memory',
        sentence,
      ),
    ),
    ...(diskContents?.settings ?? []).flatMap(({ key, sentence }, at) =>
      why('disk-setting', `settings:${at}`, !isReset(key), sentence),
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
  const restore = outcome.conditions.find(({ what }) => what === 'objectives.restore');
  const asksForBackups =
    mainFiguresOf(result).some(({ name }) => name === 'backup.storage') ||
    uses.some(({ resource }) => resource === 'restore') ||
    restore !== undefined;
  const recovery =
    asksForBackups && recoveryText(result.durations, restore !== undefined && restore.status !== 'ok');
  const grows =
    result.forecast.length > 0 && result.bill.some(({ costPerMonth: { low, high } }) => low < high);
  const hasBucket = result.budgetsToday.some((one) => one.resource === 's3' && isMainPartKnown(one));
  return [
    ...figure('s3', 'S3', true, hasBucket && line('s3')),
    ...figure('hot-data', message(labels.hot), false, line('hot')),
    ...figure('memory-parts', message(labels.memory), false, line('memory')),
    ...figure('waits', message(labels.waits), true, waits?.sentence),
    ...(isRestoreTimeHeadline(result)
      ? reason('recovery', 'data:recovery', true, recovery)
      : figure('recovery', message(labels.recovery), true, recovery)),
    ...durationRemark(result.durations, language).flatMap((text) =>
      figure('durations', message(labels.durations), false, text),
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
