/** Which budgets get a bar, and where. */

import { formatIn, type Language, tr, translate } from '#core/base';
import type { Budget, SizeGlance } from '#core/model';
import { isSized, type SummaryFigure, sizeLines, tightest } from '#core/present';
import type { View } from '../links';
import { html, type Markup } from '../markup';
import { fold } from '../summary';
import { budgetBar } from './bars';

const messages = {
  others: tr('Other disks and machines'),
  line: tr('{label}: {text}.'),
  sentence: tr('{text}.'),
};

/** More bars than this push the curve out of sight. The fold has at most `foldedMost`, and the table of parts all. */
const [barsMost, foldedMost] = [4, 24];

export interface Bars {
  /** The disk and the memory of TiKV. */
  readonly main: Markup;
  /** S3, and what is tight. */
  readonly more: Markup;
  readonly folded: Markup | undefined;
}

/** `tag` stands beside each title. */
export function budgetBars(size: SizeGlance, { id, language }: View, tag?: Markup): Bars {
  const notes = notesOf(size, language);
  const bar = (budget: Budget) => budgetBar(size, budget, notes.get(budget) ?? [], language, tag);
  const isTight = ({ status }: Budget) => status === 'failed' || status === 'warning';
  const sized = size.budgetsToday.filter(isSized);
  const main = [...notes.keys()].filter((budget) => budget !== undefined).filter(isSized);
  const more = [...sized.filter(({ resource }) => resource === 's3').slice(0, 1), ...sized.filter(isTight)];
  const shown = [...new Set([...main, ...more])].slice(0, barsMost);
  const rest = sized.filter((budget) => !shown.includes(budget)).slice(0, foldedMost);
  return {
    main: html`${main.map(bar)}`,
    more: html`${shown.slice(main.length).map(bar)}`,
    folded:
      rest.length === 0
        ? undefined
        : fold(`${id}-others`, translate(messages.others, language), rest.length, html`${rest.map(bar)}`),
  };
}

/** The budgets that are always in view, with what the terminal says of them below its table. */
function notesOf(size: SizeGlance, language: Language): Map<Budget | undefined, string[]> {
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
  ]);
}
