/** Builds the line on the maximum data and QPS that a cluster can take, for the terminal and the report. */

import { namesOf } from '../../answers/size/holds/arithmetic';
import { exhaustedText } from '../../answers/size/holds/wording';
import { formatIn, type Language, message, tr } from '../../base/messages/message';
import { joinList, punctuation } from '../../base/messages/punctuation';
import { printMostShare, printNumber } from '../../base/units/print';
import type { QuickSizeResult, SizeResult } from '../../model/results/size-result';
import { componentNames } from '../../model/sizing/components';
import { dataRange, isRough } from '../../model/sizing/data-unit';
import type { Section, SummaryFigure, Value } from '../summary';
import { namedParts, printBudgetBytes, tightestBudgetOf } from './size-budgets';

const messages = {
  takes: tr('Can take'),
  data: tr('{most} ({name}’s {resource})'),
  qps: tr('{most} QPS ({name}’s {resource})'),
  full: tr('The memory of {scope} is full already. Its largest part: {part}, {bytes} of {total}.'),
  sentence: tr('{due}.'),
  holdings: tr('What the nodes hold and serve'),
  about: tr('about {value}'),
  disks: tr('{most} (disks {fill} full)'),
};

/** Returns a note on the memory or the disks that can take nothing more. Empty if there is some room. */
export function noHeadroomNotes(result: SizeResult, language: Language): Value[] {
  const { data, qps } = result.headroom;
  const format = formatIn(language);
  const exhausted = [data, qps].find((limit) => limit?.resource === 'memory' && limit.most.mid === 0);
  const budget = exhausted && tightestBudgetOf(result.budgetsToday, 'memory', exhausted.component);
  const [largest] = budget ? namedParts(budget, language).sort((a, b) => b.bytes - a.bytes) : [];
  if (budget?.totalBytes && largest) {
    const total = printBudgetBytes(budget, budget.totalBytes);
    return [
      {
        text: format(messages.full, { scope: budget.scope, part: largest.label, bytes: largest.text, total }),
      },
    ];
  }
  return result.holdings === undefined && data?.most.mid === 0 && data.resource === 'disk-space'
    ? [{ text: format(messages.sentence, { due: exhaustedText(data) }) }]
    : [];
}

/** Returns true if the user has a shortage to end or nodes to give back, and so does not act on the headroom. */
export function isHeadroomDetail({ additions, remedies, saving }: SizeResult): boolean {
  return additions.length > 0 || remedies.length > 0 || Boolean(saving);
}

/** Returns the line with the maximum data and QPS, each with its limiting resource. Empty if neither is known. */
export function headroomLine(result: SizeResult, language: Language): SummaryFigure[] {
  // Without a workload, the table has these limits.
  if (result.holdings !== undefined || noHeadroomNotes(result, language).length > 0) return [];
  const {
    headroom: { data, qps },
    dataUnit,
  } = result;
  const format = formatIn(language);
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
  const isDetail = isHeadroomDetail(result);
  return limitTexts.length === 0
    ? []
    : [{ label: format(messages.takes), text: joinList(limitTexts, language), isDetail }];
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
