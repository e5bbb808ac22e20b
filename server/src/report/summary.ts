/**
 * This module draws the summary of any answer in a page: its verdict, figures, tables, notes, next steps and
 * collapsed sections.
 */

import { formatIn, tr, translate } from '#core/base';
import { assumesId, type Headline, type NextStep, type OutcomeStatus, statusMarks } from '#core/model';
import {
  composeScreen,
  type Line,
  type ListItem,
  markedText,
  type Screen,
  type Section,
  type Summary,
  type SummaryFigure,
  stepNumbers,
  type Table,
  type TitledPart,
  toValue,
} from '#core/present';
import { askStepButton, chipRows } from './acts/chips';
import { commandBlocks, commandButton, setupBlock } from './command';
import { placeLink, type View } from './links';
import { html, type Markup, prose } from './markup';

const messages = {
  next: tr('To do'),
  rest: tr('More about this answer'),
  later: tr('Further steps'),
  line: tr('line {line}'),
};

/** The caller's markup: `aboveWhy` follows the figures, and `picture` stands above the actions. */
interface Extras {
  readonly aboveWhy?: Markup | undefined;
  readonly picture?: Markup | undefined;
}

/** Draws the first screen of a summary, and folds the rest below it. */
export function summaryBlock(whole: Summary, view: View, { aboveWhy, picture }: Extras = {}): Markup {
  const summary = withChipsFolded(whole, view);
  const screen = composeScreen(summary, view.language, 'page');
  const { outcome, figures, table } = screen;
  return html`${view.button && html`<div class="actions">${view.button}</div>`}${verdictHeading(outcome)}${reasonBlock(screen, view)}
${tiles(figures)}${table && tableBlock(table, view, 'answer')}${aboveWhy}${partBlock(screen, 'why', view)}
${picture}${partBlock(screen, 'todo', view)}${partBlock(screen, 'also', view)}${partBlock(screen, 'assumed', view)}${chipRows(view).shown}${foldedRest(summary, view)}`;
}

/** Folds the verdict's assumptions, because the chips show them. A page that is saved as a file has no chips. */
function withChipsFolded(summary: Summary, { hrefOf }: View): Summary {
  if (hrefOf !== undefined) return summary;
  const statements = summary.statements.map((one) =>
    one.id === assumesId ? { ...one, rank: 'detail' as const } : one,
  );
  return { ...summary, statements };
}

/** Returns the sentences below a headline. */
export function reasonBlock({ reason }: Screen, view: View): Markup[] {
  return reason.map(
    (line) =>
      html`<p class="about">${valueMarkup({ ...line, status: undefined }, view)}</p>${lineTable(line, view)}`,
  );
}

/** Returns one part of a screen under its title, or undefined if it is empty. */
export function partBlock(screen: Screen, part: TitledPart, view: View): Markup | undefined {
  const title = screen.titled.find((one) => one.part === part)?.title;
  if (title === undefined) return undefined;
  const lines = screen[part];
  if (part !== 'todo') {
    const items = lines.map(
      (line) =>
        html`<li>${valueMarkup({ ...line, text: markedText(line, part) }, view)}${lineTable(line, view)}</li>`,
    );
    return html`<div class="part" data-part="${part}"><h4>${title}</h4><ul class="notes">${items}</ul></div>`;
  }
  const numbers = stepNumbers(lines);
  const items = lines.map((line, index) => {
    const { text, shell } = stepMarkup({ title: line.text, commands: [], ...line.step }, view);
    const number = numbers[index];
    return html`<li${number === undefined ? html` class="bare"` : html` value="${number}"`}>${text}${lineTable(line, view)}${shell}</li>`;
  });
  return html`<div class="next" data-part="todo"><h4>${title}</h4><ol class="steps">${items}</ol></div>`;
}

function lineTable({ table }: Line, view: View): Markup | undefined {
  return table && tableBlock(table, view);
}

/** Returns what a first screen leaves out: one fold for the further statements, and one for each section. */
export function foldedRest(summary: Summary, view: View): Markup {
  const rest = composeScreen(summary, view.language, 'rest');
  const statements = restBlock(rest, view);
  return html`${statements && collapsedSection(`${view.id}-rest`, translate(messages.rest, view.language), undefined, statements)}${collapsedSections(rest.sections, view)}`;
}

/** Returns the figures, the table and the statements of a screen without its headline, or undefined if it has none. */
export function restBlock(rest: Screen, view: View): Markup | undefined {
  const { figures, table, titled } = rest;
  if (figures.length + titled.length === 0 && table === undefined) return undefined;
  const own = { ...view, id: `${view.id}-rest` };
  return html`${tiles(figures)}${table && tableBlock(table, view)}${titled.map(({ part }) => partBlock(rest, part, own))}`;
}

/**
 * Returns a collapsed block for each section. The section of the assumptions also gets the chips that did not fit
 * into the visible row of chips.
 */
export function collapsedSections(sections: readonly Section[], view: View): Markup[] {
  return sections.map((section, index) => {
    // Sections may share an id, so this count makes the element's id unique.
    const sameIdCount = sections.slice(0, index).filter(({ id }) => id === section.id).length;
    const remainingChips = section.id === 'assumptions' ? chipRows(view).folded : undefined;
    return collapsedSummarySection(
      section,
      { ...view, id: `${view.id}-${section.id}-${sameIdCount}` },
      remainingChips,
    );
  });
}

/** Returns the sections that explain a headline. They are not collapsed. */
export function reasonBlocks(reasons: readonly Section[], view: View): Markup[] {
  return reasons.map(
    ({ title, text = '', items = [], table }) =>
      html`<div class="reason"><p><b>${title}</b><br>${text}</p>${table && tableBlock(table, view)}${items.map((item) => html`<p>${valueMarkup(item, view)}</p>`)}</div>`,
  );
}

/** Returns the first line of an answer, as an HTML heading of the given level. */
export function verdictHeading({ status, headline }: Headline, level = 3): Markup {
  return html`<h${level} class="verdict">${statusSign(status)} <span>${prose(headline)}</span></h${level}>`;
}

export function statusSign(status: OutcomeStatus): Markup {
  return html`<span class="sign ${status}">${statusMarks[status]}</span>`;
}

/** Returns the figures as a row of boxes, or undefined if there are none. */
function tiles(figures: readonly SummaryFigure[]): Markup | undefined {
  const tile = ({ label, text, status, note }: SummaryFigure) =>
    html`<div><dt>${label}</dt><dd class="value ${status}">${prose(text)}</dd>${note && html`<dd>${prose(note)}</dd>`}</div>`;
  return figures.length === 0 ? undefined : html`<dl class="tiles">${figures.map(tile)}</dl>`;
}

/**
 * Returns a table. `kind` is `answer` for the main table of an answer. Each cell then names its column, so that a
 * narrow page can stack the cells.
 */
export function tableBlock(table: Table, view: View, kind?: 'answer'): Markup {
  const isShown = (_: unknown, index: number) => !table.columns[index]?.isForFlag;
  const columns = table.columns.filter(isShown);
  const rows = table.rows.map((row) => row.filter(isShown));
  const align = (index: number) => (columns[index]?.align === 'right' ? html` class="right"` : undefined);
  const cell = (item: ListItem, index: number) =>
    index === 0
      ? html`<th scope="row"${align(index)}>${valueMarkup(item, view)}</th>`
      : html`<td${align(index)}${kind && html` data-column="${columns[index]?.title}"`}>${valueMarkup(item, view)}</td>`;
  const headerCells = columns.map(({ title }, index) =>
    // A screen reader would announce an empty header.
    title === '' ? html`<td></td>` : html`<th scope="col"${align(index)}>${title}</th>`,
  );
  return html`<table class="${kind}"><thead><tr>${headerCells}</tr></thead><tbody>${rows.map((row) => html`<tr>${row.map(cell)}</tr>`)}</tbody></table>`;
}

/** Returns a text in the colour of its status, with its note and the link to its line. */
export function valueMarkup(item: ListItem, view: View): Markup {
  const { text, status, note, source, bar, isStrong } = toValue(item);
  const label = source && formatIn(view.language)(messages.line, { line: source.line + 1 });
  const link = source && placeLink(source.path, { line: source.line, character: 0 }, view, label);
  const main = status === undefined ? prose(text) : html`<span class="value ${status}">${prose(text)}</span>`;
  const drawnBar =
    bar === undefined
      ? undefined
      : html`<svg class="share-bar" aria-hidden="true"><rect width="${Math.round(bar * 100)}%" height="100%"></rect></svg>`;
  return html`${isStrong ? html`<b>${main}</b>` : main}${drawnBar}${note && html` <small>${prose(note)}</small>`}${link && html` ${link}`}`;
}

/**
 * Returns a collapsed section, whose content scrolls if it is too wide. An editor uses `id` to keep it open across
 * updates.
 */
export function collapsedSection(id: string, title: string, count: number | undefined, body: Markup): Markup {
  return html`<details id="${id}"><summary>${title}${count === undefined ? undefined : html` <small>(${count})</small>`}</summary><div role="group" aria-label="${title}" tabindex="0">${body}</div></details>`;
}

function collapsedSummarySection(section: Section, view: View, beforeText?: Markup): Markup {
  const { title, items, table } = section;
  // Show the number of rows or items, unless the title has a digit and so already states a count.
  const count = /\d/.test(title) ? undefined : (table?.rows ?? items)?.length;
  return collapsedSection(view.id, title, count, html`${beforeText}${sectionBody(section, view)}`);
}

function sectionBody({ text, items, table }: Section, view: View): Markup {
  return html`${text && html`<p>${prose(text)}</p>`}${nestedList(items ?? [], view)}${table && tableBlock(table, view)}`;
}

/** Returns one collapsed block for several sections. The first gives its title, and the others get headings. */
export function mergedSections([first, ...others]: readonly Section[], view: View): Markup | undefined {
  if (first === undefined) return undefined;
  const parts = others.map(
    (section) =>
      html`<div data-section="${section.id}"><h4>${section.title}</h4>${sectionBody(section, view)}</div>`,
  );
  return collapsedSection(
    `${view.id}-${first.id}`,
    first.title,
    undefined,
    html`${sectionBody(first, view)}${parts}`,
  );
}

export function nestedList(items: readonly ListItem[], view: View, cssClass = 'items'): Markup | undefined {
  const itemMarkup = (item: ListItem) =>
    html`<li>${valueMarkup(item, view)}${nestedList(toValue(item).items ?? [], view)}</li>`;
  return items.length === 0 ? undefined : html`<ul class="${cssClass}">${items.map(itemMarkup)}</ul>`;
}

/** Returns the first step in a box, and the further steps in a collapsed section. */
export function nextSteps([first, ...laterSteps]: readonly NextStep[], view: View): Markup | undefined {
  if (first === undefined) return undefined;
  const { id, language } = view;
  const { text, shell } = stepMarkup(first, view);
  const box = (content: Markup) =>
    html`<div class="next"><h4>${translate(messages.next, language)}</h4>${content}</div>`;
  const items = laterSteps
    .map((one) => stepMarkup(one, view))
    .map((one) => html`<li>${one.text}${one.shell}</li>`);
  const list = items.length === 0 ? undefined : html`<ol class="steps" start="2">${items}</ol>`;
  return html`${box(html`${text}${shell}`)}${list && collapsedSection(`${id}-steps`, translate(messages.later, language), items.length, list)}`;
}

/** Returns the sentence of a step with its buttons, and its shell commands. `keys` are the plan keys to fill in. */
function stepMarkup({ title, setup = [], commands, unless: exception, keys = [] }: NextStep, view: View) {
  // In an editor, where `hrefOf` is undefined, buttons replace the `regionwise` commands. It cannot ask a PD.
  const buttonCommands =
    view.hrefOf === undefined ? commands.filter((command) => /^regionwise (?!why --pd)/.test(command)) : [];
  const shellCommands = commands.filter((command) => !buttonCommands.includes(command));
  const text = html`<p>${prose(title)}${exception && html` <b>${prose(exception)}</b>`} ${askStepButton(keys, view)}${buttonCommands.map((one) => (one.startsWith('regionwise import') ? undefined : commandButton(one, view)))}</p>`;
  const shell = [setupBlock(setup, view) ?? [], commandBlocks(shellCommands, view.language)].flat();
  return { text, shell };
}
