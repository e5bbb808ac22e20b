/**
 * This module draws the bars of TiKV's disk and memory, and a collapsed section with their derivation and the other
 * bars.
 */

import { formatIn, type Language, punctuation, tr, translate } from '#core/base';
import type { Budget, QuickSizeResult } from '#core/model';
import {
  budgetScope,
  budgetTitle,
  isSized,
  namedParts,
  type SummaryFigure,
  sizeLines,
  tightest,
} from '#core/present';
import type { View } from '../links';
import { html, type Markup, prose } from '../markup';
import { fold } from '../summary';
import { budgetBar } from './bars';

const messages = {
  details: tr('Calculation'),
  line: tr('{label}: {text}.'),
  sentence: tr('{text}.'),
};

/** The maximum number of bars in the collapsed section. The table of parts lists all budgets. */
const foldedMost = 24;

/** Returns the bars of the TiKV disk and of the TiKV machine that have the least room. */
export function mainBars(budgets: readonly Budget[], language: Language): Markup {
  return html`${mainBudgets(budgets).map((budget) => budgetBar(budget, language))}`;
}

/** Returns a collapsed section with the side effects of *Apply*, the derivation of the main bars, and the other bars. */
export function detailsFold(
  size: QuickSizeResult | null,
  notes: readonly string[],
  { id, language }: View,
): Markup | undefined {
  const items = [...notes, ...(size ? derivations(size, language) : [])].map(
    (text) => html`<li>${prose(text)}</li>`,
  );
  const budgets = size?.budgetsToday ?? [];
  const main = mainBudgets(budgets);
  const others = budgets
    .filter((budget) => isSized(budget) && !main.includes(budget))
    .sort((a, b) => Number(a.status === 'ok') - Number(b.status === 'ok'))
    .slice(0, foldedMost)
    .map((budget) => budgetBar(budget, language, budgetScope(budget, language)));
  if (items.length + others.length === 0) return undefined;
  return fold(
    `${id}-calculation`,
    translate(messages.details, language),
    undefined,
    html`<ul class="items">${items}</ul>${others}`,
  );
}

function derivations(size: QuickSizeResult, language: Language): string[] {
  const format = formatIn(language);
  const main = mainBudgets(size.budgetsToday);
  const { storage, s3, hot, memory } = sizeLines(size, language);
  const line = (label: string, text: string) => format(messages.line, { label, text });
  const note = (of?: SummaryFigure) =>
    of?.note
      ? [format(messages.sentence, { text: of.note.replace(/^./, (first) => first.toUpperCase()) })]
      : [];
  return [
    ...main.map((budget) => {
      const parts = namedParts(budget, language).map(({ label, text }) => `${label} ${text}`);
      const title = `${budgetTitle(budget, language)} · ${budgetScope(budget, language)}`;
      return [
        line(title, parts.join(punctuation(language).comma)),
        ...(budget.resource === 'memory' ? note(memory) : []),
      ];
    }),
    ...[storage, s3, hot].flatMap((one) => (one ? [[line(one.label, one.text), ...note(one)]] : [])),
  ].map((sentences) => sentences.join(punctuation(language).sentence));
}

function mainBudgets(budgets: readonly Budget[]): Budget[] {
  return (['disk', 'memory'] as const)
    .flatMap((what) => tightest(budgets, what, 'tikv') ?? [])
    .filter(isSized);
}
