/** Draws the bars of the *Capacity* tab, and lists their calculation. */

import { formatIn, type Language, printBytes, printMostBytes, punctuation, tr } from '#core/base';
import type { Budget, QuickSizeResult } from '#core/model';
import {
  budgetScope,
  budgetTitle,
  comparisonSection,
  holdingSection,
  isMainPartKnown,
  namedParts,
  sizeLines,
  tightestBudgetOf,
} from '#core/present';
import { html, type Markup, prose } from '../markup';
import { budgetBar, gauge } from './bars';

const messages = {
  line: tr('{label}: {text}.'),
  disks: tr('All TiKV disks'),
  room: tr('room for data'),
  kept: tr('must stay free'),
};

/** The maximum number of bars beside the main ones. A table elsewhere in the tab lists all budgets. */
const maxOtherBars = 24;

/** Returns two bars: the tightest disk budget and the tightest memory budget of TiKV. */
export function mainBars(budgets: readonly Budget[], language: Language): Markup {
  return html`${mainBudgets(budgets).map((budget) => budgetBar(budget, language))}`;
}

/** Returns the bar of how much the disks can hold, and the main bars. It is undefined if the files state a workload. */
export function roomBars(
  { holdings, holds, dataUnit, budgetsToday }: QuickSizeResult,
  language: Language,
): Markup | undefined {
  const { usedBytes, diskBytes } = (holdings && holds) || {};
  if (!usedBytes || !diskBytes) return undefined;
  const format = formatIn(language);
  const { family } = dataUnit;
  const keptBytes = diskBytes - usedBytes;
  const segments = [
    {
      shade: 'main',
      label: format(messages.room),
      bytes: usedBytes,
      text: printMostBytes(usedBytes, family),
    },
    {
      shade: 'kept',
      label: format(messages.kept),
      bytes: keptBytes,
      text: printBytes(Number(keptBytes.toPrecision(2)), family),
    },
  ] as const;
  return html`<div class="budget"><h4>${format(messages.disks)}<small> · ${printBytes(diskBytes, family)}</small></h4>${gauge(segments, diskBytes, diskBytes, language)}</div>${mainBars(budgetsToday, language)}`;
}

/** Returns the main bars, and then the others. Of those, the ones with a problem come first. */
export function allBars(budgets: readonly Budget[], language: Language): Markup {
  const main = mainBudgets(budgets);
  const others = budgets
    .filter((budget) => isMainPartKnown(budget) && !main.includes(budget))
    .sort((a, b) => Number(a.status === 'ok') - Number(b.status === 'ok'))
    .slice(0, maxOtherBars)
    .map((budget) => budgetBar(budget, language, budgetScope(budget, language)));
  return html`${mainBars(budgets, language)}${others}`;
}

/** Returns the calculation of the main bars, or undefined if there is none. */
export function calculationList(size: QuickSizeResult, language: Language): Markup | undefined {
  const items = calculationTexts(size, language).map((text) => html`<li>${prose(text)}</li>`);
  return items.length === 0 ? undefined : html`<ul class="items">${items}</ul>`;
}

/** Returns the text that explains each main budget, and the figures for storage, S3 and hot data. */
function calculationTexts(size: QuickSizeResult, language: Language): string[] {
  const format = formatIn(language);
  const { storage, s3, hot } = sizeLines(size, language);
  const { comma, remark } = punctuation(language);
  const line = (label: string, text: string) => format(messages.line, { label, text });
  return [
    ...holdingSection(size, language).items,
    ...mainBudgets(size.budgetsToday).map((budget) => {
      const parts = namedParts(budget, language).map(({ label, text }) => `${label} ${text}`);
      return line(`${budgetTitle(budget, language)} · ${budgetScope(budget, language)}`, parts.join(comma));
    }),
    ...[storage, s3, hot].flatMap((figure) =>
      figure ? line(figure.label, figure.text + (figure.note ? remark(figure.note) : '')) : [],
    ),
    ...comparisonSection(size, language).items,
  ];
}

/**
 * Returns TiKV's disk budget and memory budget with the least room. A budget is left out if its largest part is
 * unknown.
 */
function mainBudgets(budgets: readonly Budget[]): Budget[] {
  return (['disk', 'memory'] as const)
    .flatMap((resource) => tightestBudgetOf(budgets, resource, 'tikv') ?? [])
    .filter(isMainPartKnown);
}
