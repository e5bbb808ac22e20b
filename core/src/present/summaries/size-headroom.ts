/** Builds the sentence on the maximum data and QPS that a cluster can take, for the terminal and the report. */

import { namesOf } from '../../answers/size/holds/arithmetic';
import { exhaustedText } from '../../answers/size/holds/wording';
import { formatIn, type Language, message, tr } from '../../base/messages/message';
import { joinList, punctuation } from '../../base/messages/punctuation';
import { printMostShare, printNumber } from '../../base/units/print';
import type { QuickSizeResult, SizeResult } from '../../model/results/size-result';
import { componentNames } from '../../model/sizing/components';
import { dataRange, isRough } from '../../model/sizing/data-unit';
import type { Section, Value } from '../summary';
import { namedParts, printBudgetBytes, tightestBudgetOf } from './size-budgets';

const messages = {
  takes: tr('The nodes can take {limits}.'),
  data: tr('{most} ({name}’s {resource})'),
  qps: tr('{most} QPS ({name}’s {resource})'),
  full: tr('The memory of {scope} is full already. Its largest part: {part}, {bytes} of {total}.'),
  sentence: tr('{due}.'),
  holdings: tr('What the nodes hold and serve'),
  about: tr('about {value}'),
  disks: tr('{most} (TiKV’s disk space, at {fill} full)'),
};

/** Returns a note with the maximum data and QPS, each with its limiting resource. Empty if neither is known. */
export function headroomNotes(result: SizeResult, language: Language): Value[] {
  const {
    headroom: { data, qps },
    dataUnit,
    budgetsToday,
    holdings,
  } = result;
  const format = formatIn(language);
  const exhausted = [data, qps].find((limit) => limit?.resource === 'memory' && limit.most.mid === 0);
  const budget = exhausted && tightestBudgetOf(budgetsToday, 'memory', exhausted.component);
  const [largest] = budget ? namedParts(budget, language).sort((a, b) => b.bytes - a.bytes) : [];
  if (budget?.totalBytes && largest) {
    const total = printBudgetBytes(budget, budget.totalBytes);
    return [
      {
        text: format(messages.full, { scope: budget.scope, part: largest.label, bytes: largest.text, total }),
      },
    ];
  }
  // Without a workload, the table has these limits.
  if (holdings !== undefined) return [];
  if (data?.most.mid === 0 && data.resource === 'disk-space')
    return [{ text: format(messages.sentence, { due: exhaustedText(data) }) }];
  const limitTexts: string[] = [];
  if (data !== null && data.most.mid > 0) {
    const fill = data.component === 'tikv' && data.resource === 'disk-space' ? data.fill : undefined;
    const most = dataRange(data.most, dataUnit);
    limitTexts.push(
      fill === undefined
        ? format(messages.data, { most, ...namesOf(data) })
        : format(messages.disks, { most, fill: printMostShare(fill) }),
    );
  }
  if (qps !== null && qps.most.mid > 0) {
    const value = printNumber(Number(qps.most.mid.toPrecision(2)));
    const most = isRough(qps.most) ? message(messages.about, { value }) : value;
    limitTexts.push(format(messages.qps, { most, ...namesOf(qps) }));
  }
  // Whoever has to order nodes does not act on what else today’s nodes could take.
  const isDetail = result.additions.length > 0;
  return limitTexts.length === 0
    ? []
    : [{ text: format(messages.takes, { limits: joinList(limitTexts, language) }), isDetail }];
}

/** Returns the arithmetic of what each component holds or serves. It has no items if the files state a workload. */
export function holdingSection(
  { holdings = [] }: QuickSizeResult,
  language: Language,
): Section & { items: string[] } {
  const { colon, stop, sentence } = punctuation(language);
  const items = holdings.map(({ component, titles: [title], arithmetic }) =>
    [`${componentNames[component]}${colon}${title?.replace(/(?<![?？])$/, stop)}`, ...arithmetic].join(
      sentence,
    ),
  );
  return { id: 'holdings', title: formatIn(language)(messages.holdings), items };
}
