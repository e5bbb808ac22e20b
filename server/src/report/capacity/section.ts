/** The tab of the capacity: what fills the disks and the memory, the limit that decides, and the nodes to have. */

import { formatIn, type Language, type Template } from '#core/base';
import type { Budget, SizeResult } from '#core/model';
import { isSized, type SummaryFigure, sizeLines, sizeSummary, tightest } from '#core/present';
import type { View } from '../links';
import { html, type Markup } from '../markup';
import { fold, summaryBlock, tableBlock } from '../summary';
import { budgetBar } from './bars';
import { limitPicture } from './curve';

const messages = {
  others: { en: 'Other disks and machines', 'zh-cn': '其他磁盘与机器' },
  line: { en: '{label}: {text}.', 'zh-cn': '{label}：{text}。' },
  sentence: { en: '{text}.', 'zh-cn': '{text}。' },
} satisfies Record<string, Template>;

/** More bars than this push the curve out of sight. The fold has at most `foldedMost`, and the table of parts all. */
const [barsMost, foldedMost] = [4, 24];

export function capacitySection(size: SizeResult, input: readonly string[], view: View): Markup {
  const { id, language } = view;
  const { table, ...summary } = sizeSummary(size, { language, input });
  const notes = notesOf(size, language);
  const bar = (budget: Budget) => budgetBar(size, budget, notes.get(budget) ?? [], language);
  const isTight = ({ status }: Budget) => status === 'failed' || status === 'warning';
  const sized = size.budgetsToday.filter(isSized);
  const shown = [...new Set([...notes.keys(), ...sized.filter(isTight)])]
    .filter((budget) => budget !== undefined)
    .filter(isSized)
    .slice(0, barsMost);
  const rest = sized.filter((budget) => !shown.includes(budget)).slice(0, foldedMost);
  const others =
    rest.length === 0
      ? undefined
      : fold(`${id}-bars`, messages.others[language], rest.length, html`${rest.map(bar)}`);
  const lead = html`${shown.map(bar)}${others}${limitPicture(size, language)}`;
  const picture = html`${table && tableBlock(table, view, 'answer')}`;
  return html`<div class="capacity">${summaryBlock({ ...summary, figures: [] }, view, picture, lead)}</div>`;
}

/** The budgets that are always in view, with what the terminal says of them below its table. */
function notesOf(size: SizeResult, language: Language): Map<Budget | undefined, string[]> {
  const format = formatIn(language);
  const { budgetsToday } = size;
  const { storage, memory, hot } = sizeLines(size, language);
  const whole = (line?: SummaryFigure) =>
    line ? [format(messages.line, { label: line.label, text: line.text })] : [];
  const rule = (line?: SummaryFigure) =>
    line?.note
      ? [format(messages.sentence, { text: line.note.replace(/^./, (first) => first.toUpperCase()) })]
      : [];
  return new Map([
    [tightest(budgetsToday, 'disk', 'tikv'), [...whole(storage), ...rule(storage)]],
    [tightest(budgetsToday, 'memory', 'tikv'), [...rule(memory), ...whole(hot)]],
    [budgetsToday.find(({ resource }) => resource === 's3'), []],
  ]);
}
