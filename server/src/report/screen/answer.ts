/** Fills a first screen from the statements of a command's summary. */

import { formatIn, punctuation, tr, translate } from '#core/base';
import { assumesId } from '#core/model';
import {
  composeScreen,
  markedText,
  type Screen,
  type ScreenLine,
  type Section,
  type Summary,
  type TitledPart,
} from '#core/present';
import { chipRows } from '../acts/chips';
import type { View } from '../links';
import { html, type Markup } from '../markup';
import { figureRow } from './figures';
import { buttonRow, type FirstScreen, firstScreen } from './first-screen';
import { collapsedSection, collapsedSections, sectionBody } from './folds';
import { verdictHeading } from './heading';
import { stepTasks, taskList, tasksOf } from './tasks';
import { tableBlock, valueMarkup } from './values';

const messages = {
  why: tr('Why'),
  details: tr('Details'),
  assumptions: tr('Assumptions'),
  oneAssumption: tr('1 assumption'),
  countedAssumptions: tr('{count} assumptions'),
};

/** Draws a summary as a first screen. `own` replaces parts of it, and its folds come before the usual ones. */
export function answerScreen(summary: Summary, view: View, own: Partial<FirstScreen> = {}): Markup {
  const screen = composeScreen(summary, view.language, 'page');
  const rest = composeScreen(summary, view.language, 'rest');
  // The table is the picture, unless the caller has one.
  const table = rest.table ?? (own.picture && screen.table);
  return firstScreen({
    heading: screenHeading(screen, view),
    figures: figureRow(screen.keyFigures, view),
    picture: screen.table && tableBlock(screen.table, view, 'answer'),
    tasks: taskList(tasksOf(screen, view), view, titleOf(screen, 'todo')),
    buttons: buttonRow([view.button]),
    ...own,
    folds: [...(own.folds ?? []), ...answerFolds(screen, { ...rest, table }, view)],
  });
}

/** Returns the headline of a screen with its reason. */
export function screenHeading({ outcome, reason }: Screen, view: View, level?: number): Markup {
  const space = punctuation(view.language).sentence;
  const sentences = reason.map(
    (line, index) => html`${index > 0 ? space : ''}${valueMarkup({ ...line, status: undefined }, view)}`,
  );
  const tables = reason.map(({ table }) => table && tableBlock(table, view));
  return html`${verdictHeading(outcome, reason.length === 0 ? undefined : html`${sentences}`, level)}${tables}`;
}

/** Returns the folds for all that a first screen leaves out: *Why*, the details and the assumptions. */
export function answerFolds(screen: Screen, rest: Screen, view: View): (Markup | undefined)[] {
  const { id, language } = view;
  const why = statementList([...screen.why, ...rest.why], 'why', view);
  const details = detailsBody(screen, rest, view);
  return [
    why && collapsedSection(`${id}-why`, translate(messages.why, language), undefined, why),
    details && collapsedSection(`${id}-details`, translate(messages.details, language), undefined, details),
    assumptionsFold(
      [...screen.assumed.filter(({ rank }) => rank !== 'vital'), ...rest.assumed],
      rest.sections.filter(isAssumptions),
      view,
    ),
  ];
}

/** Returns the fold with the buttons that correct an assumption, and the sentences on all assumptions. */
export function assumptionsFold(
  lines: readonly ScreenLine[],
  sections: readonly Section[],
  view: View,
): Markup | undefined {
  const chips = chipRows(view);
  // The buttons show what the verdict assumes. A saved page has no buttons.
  const said = lines.filter(({ id }) => id !== assumesId || chips.shown === undefined);
  const count = said.length + sections.flatMap(({ items = [], table }) => table?.rows ?? items).length;
  if (count + sections.length === 0 && chips.shown === undefined) return undefined;
  const title = [messages.assumptions, messages.oneAssumption][count] ?? messages.countedAssumptions;
  return collapsedSection(
    `${view.id}-assumptions`,
    formatIn(view.language)(title, { count }),
    undefined,
    html`${chips.shown}${chips.folded}${statementList(said, 'assumed', view)}${sections.map((one) => sectionBody(one, view))}`,
  );
}

/** Returns statements as a list, or undefined if there are none. */
export function statementList(
  lines: readonly ScreenLine[],
  part: TitledPart,
  view: View,
): Markup | undefined {
  const item = (line: ScreenLine) =>
    html`<li>${valueMarkup({ ...line, text: markedText(line, part) }, view)}${line.table && tableBlock(line.table, view)}</li>`;
  return lines.length === 0 ? undefined : html`<ul class="notes" data-part="${part}">${lines.map(item)}</ul>`;
}

/** Returns the figures in full, the further actions and problems, and the sections. */
export function detailsBody(screen: Screen, rest: Screen, view: View): Markup | undefined {
  const own = { ...view, id: `${view.id}-details` };
  // A large figure is shorter than its statement, so the statements stand here in full.
  const figures = [...screen.figures, ...rest.figures].map(({ label, ...value }) => ({ label, value }));
  const figureItems = figures.map(
    ({ label, value }) => html`<div><dt>${label}</dt><dd>${valueMarkup(value, view)}</dd></div>`,
  );
  const titled = (part: TitledPart, body: Markup | undefined) =>
    body && html`<h4>${titleOf(rest, part)}</h4>${body}`;
  const parts = [
    figures.length === 0 ? undefined : html`<dl class="facts">${figureItems}</dl>`,
    rest.table && tableBlock(rest.table, view),
    titled('todo', taskList(stepTasks(rest.todo, own), own)),
    titled('also', statementList(rest.also, 'also', view)),
    ...collapsedSections(
      rest.sections.filter((section) => !isAssumptions(section)),
      own,
    ),
  ];
  return parts.some(Boolean) ? html`${parts}` : undefined;
}

function titleOf({ titled }: Screen, part: TitledPart): string | undefined {
  return titled.find((one) => one.part === part)?.title;
}

function isAssumptions({ id }: Section): boolean {
  return id === 'assumptions';
}
