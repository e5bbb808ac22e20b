/**
 * Draws the main bars of the *Capacity* tab, which show TiKV's disk and memory budgets. Also draws a collapsed section
 * with their calculation and the other bars.
 */

import { formatIn, type Language, punctuation, tr, translate } from '#core/base';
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
import type { View } from '../links';
import { html, type Markup, prose } from '../markup';
import { collapsedSection } from '../screen/folds';
import { budgetBar } from './bars';

const messages = {
  details: tr('Calculation'),
  line: tr('{label}: {text}.'),
};

/** The maximum number of bars in the collapsed section. A table elsewhere in the tab lists all budgets. */
const maxCollapsedBars = 24;

/** Returns two bars: the tightest disk budget and the tightest memory budget of TiKV. */
export function mainBars(budgets: readonly Budget[], language: Language): Markup {
  return html`${mainBudgets(budgets).map((budget) => budgetBar(budget, language))}`;
}

/**
 * Returns a collapsed section with `notes`, the calculation of the main bars, and the other bars. Bars with a problem
 * come first. The notes are the side effects of writing the *What if* values into the files.
 */
export function calculationSection(
  size: QuickSizeResult,
  notes: readonly string[],
  { id, language }: View,
): Markup | undefined {
  const items = [...notes, ...calculationTexts(size, language)].map((text) => html`<li>${prose(text)}</li>`);
  const budgets = size.budgetsToday;
  const budgetsOfMainBars = mainBudgets(budgets);
  const otherBars = budgets
    .filter((budget) => isMainPartKnown(budget) && !budgetsOfMainBars.includes(budget))
    .sort((a, b) => Number(a.status === 'ok') - Number(b.status === 'ok'))
    .slice(0, maxCollapsedBars)
    .map((budget) => budgetBar(budget, language, budgetScope(budget, language)));
  if (items.length + otherBars.length === 0) return undefined;
  return collapsedSection(
    `${id}-calculation`,
    translate(messages.details, language),
    undefined,
    html`<ul class="items">${items}</ul>${otherBars}`,
  );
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
