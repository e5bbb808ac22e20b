/** Words what a cluster holds and serves, or that it can take nothing more. */

import { exhaustedText } from '../../../answers/size/holds/wording';
import { formatIn, type Language, tr } from '../../../base/messages/message';
import { punctuation } from '../../../base/messages/punctuation';
import type { QuickSizeResult, SizeResult } from '../../../model/results/size-result';
import { componentNames } from '../../../model/sizing/components';
import type { Section } from '../../summary';
import { namedParts, printBudgetBytes, tightestBudgetOf } from './budgets';

const messages = {
  full: tr('The memory of {scope} is full already. Its largest part: {part}, {bytes} of {total}.'),
  sentence: tr('{due}.'),
  holdings: tr('What the nodes hold and serve'),
};

/** Returns a sentence on the memory or the disks that can take nothing more. It is undefined if there is some room. */
export function noHeadroomText(result: SizeResult, language: Language): string | undefined {
  const { data, qps } = result.headroom;
  const format = formatIn(language);
  const exhausted = [data, qps].find((limit) => limit?.resource === 'memory' && limit.most.mid === 0);
  const budget = exhausted && tightestBudgetOf(result.budgetsToday, 'memory', exhausted.component);
  const [largest] = budget ? namedParts(budget, language).sort((a, b) => b.bytes - a.bytes) : [];
  if (budget?.totalBytes && largest) {
    const total = printBudgetBytes(budget, budget.totalBytes);
    return format(messages.full, { scope: budget.scope, part: largest.label, bytes: largest.text, total });
  }
  return result.holdings === undefined && data?.most.mid === 0 && data.resource === 'disk-space'
    ? format(messages.sentence, { due: exhaustedText(data) })
    : undefined;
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
