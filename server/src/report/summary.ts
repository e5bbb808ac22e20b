/** This module draws the summary of any answer in a page. */

import { formatIn, tr, translate } from '#core/base';
import { type Headline, type NextStep, type OutcomeStatus, statusMarks } from '#core/model';
import {
  type ListItem,
  type Section,
  type Summary,
  type SummaryFigure,
  type Table,
  toValue,
} from '#core/present';
import { askStepButton, chipRows } from './acts/chips';
import { commandBlock, commandButton, setupBlock } from './command';
import { placeLink, type View } from './links';
import { html, type Markup, prose } from './markup';

const messages = {
  next: tr('Next'),
  later: tr('Further steps'),
  line: tr('line {line}'),
};

/** Returns the headline, the figures or table, `lead`, the notes, `picture`, the next step, and the collapsed sections. */
export function summaryBlock(summary: Summary, view: View, picture?: Markup, lead?: Markup): Markup {
  const { outcome, subject, figures, table, comparison, notes, next, sections } = summary;
  // Drop the first and last subject, because the page already names the cluster and its file.
  const about = summary.explanation ?? subject.slice(1, -1).join(' · ');
  const chips = chipRows(view);
  return html`${view.button && html`<div class="actions">${view.button}</div>`}${headline(outcome)}${about && html`<p class="about">${prose(about)}</p>`}
${tiles(figures)}${[table, comparison].map((one) => one && tableBlock(one, view, 'answer'))}${lead}${list(notes, view, 'notes')}
${picture}${chips.shown}${nextSteps(next, view)}${sectionFolds(sections, view)}`;
}

/** Returns a collapsed block for each section. The assumptions section also has the chips that did not fit their row. */
export function sectionFolds(sections: readonly Section[], view: View): Markup[] {
  return sections.map((section, at) => {
    const before = sections.slice(0, at).filter(({ id }) => id === section.id).length;
    const more = section.id === 'assumptions' ? chipRows(view).folded : undefined;
    return sectionFold(section, { ...view, id: `${view.id}-${section.id}-${before}` }, more);
  });
}

/** Returns the first line of an answer, as an HTML heading of the given level. */
export function headline({ status, headline: text }: Headline, level = 3): Markup {
  return html`<h${level} class="verdict">${statusSign(status)} <span>${prose(text)}</span></h${level}>`;
}

export function statusSign(status: OutcomeStatus): Markup {
  return html`<span class="sign ${status}">${statusMarks[status]}</span>`;
}

export function tiles(figures: readonly SummaryFigure[]): Markup | undefined {
  const tile = ({ label, text, status, note }: SummaryFigure) =>
    html`<div><dt>${label}</dt><dd class="value ${status}">${prose(text)}</dd>${note && html`<dd>${prose(note)}</dd>`}</div>`;
  return figures.length === 0 ? undefined : html`<dl class="tiles">${figures.map(tile)}</dl>`;
}

/** Returns a table. In an `answer` table each cell names its column, so that a narrow page can stack the cells. */
export function tableBlock({ columns, rows }: Table, view: View, kind?: 'answer'): Markup {
  const align = (at: number) => (columns[at]?.align === 'right' ? html` class="right"` : undefined);
  const cell = (item: ListItem, at: number) =>
    at === 0
      ? html`<th scope="row"${align(at)}>${value(item, view)}</th>`
      : html`<td${align(at)}${kind && html` data-column="${columns[at]?.title}"`}>${value(item, view)}</td>`;
  const heads = columns.map(({ title }, at) => html`<th scope="col"${align(at)}>${title}</th>`);
  return html`<table class="${kind}"><thead><tr>${heads}</tr></thead><tbody>${rows.map((row) => html`<tr>${row.map(cell)}</tr>`)}</tbody></table>`;
}

/** Returns a text in the colour of its status, with its note and the link to its line. */
export function value(item: ListItem, view: View): Markup {
  const { text, status, note, source } = toValue(item);
  const label = source && formatIn(view.language)(messages.line, { line: source.line + 1 });
  const link = source && placeLink(source.path, { line: source.line, character: 0 }, view, label);
  const main = status === undefined ? prose(text) : html`<span class="value ${status}">${prose(text)}</span>`;
  return html`${main}${note && html` <small>${prose(note)}</small>`}${link && html` ${link}`}`;
}

/**
 * Returns a collapsed section, whose content scrolls if it is too wide. An editor uses `id` to keep it open across
 * updates.
 */
export function fold(id: string, title: string, count: number | undefined, body: Markup): Markup {
  return html`<details id="${id}"><summary>${title}${count === undefined ? undefined : html` <small>(${count})</small>`}</summary><div role="group" aria-label="${title}" tabindex="0">${body}</div></details>`;
}

function sectionFold({ title, text, items, table }: Section, view: View, lead?: Markup): Markup {
  const count = /\d/.test(title) ? undefined : (table?.rows ?? items)?.length;
  const body = html`${lead}${text && html`<p>${prose(text)}</p>`}${list(items ?? [], view)}${table && tableBlock(table, view)}`;
  return fold(view.id, title, count, body);
}

function list(items: readonly ListItem[], view: View, kind = 'items'): Markup | undefined {
  const item = (one: ListItem) => html`<li>${value(one, view)}${list(toValue(one).items ?? [], view)}</li>`;
  return items.length === 0 ? undefined : html`<ul class="${kind}">${items.map(item)}</ul>`;
}

/** Returns the first step in a box, and the further steps in a collapsed section. */
export function nextSteps([first, ...later]: readonly NextStep[], view: View): Markup | undefined {
  if (first === undefined) return undefined;
  const { id, language } = view;
  const step = ({ title, setup = [], commands, unless, keys = [] }: NextStep) => {
    const own = view.hrefOf === undefined ? commands.filter((one) => one.startsWith('regionwise ')) : [];
    const others = commands.filter((one) => !own.includes(one));
    return html`<p>${prose(title)}${unless && html` <b>${prose(unless)}</b>`} ${askStepButton(keys, view)}${own.map((one) => commandButton(one, view))}</p>${setupBlock(setup, view)}${others.map((one) => commandBlock(one, language))}`;
  };
  const steps = html`<ol class="steps" start="2">${later.map((one) => html`<li>${step(one)}</li>`)}</ol>`;
  return html`<div class="next"><h4>${translate(messages.next, language)}</h4>${step(first)}</div>${later.length === 0 ? undefined : fold(`${id}-steps`, translate(messages.later, language), later.length, steps)}`;
}
