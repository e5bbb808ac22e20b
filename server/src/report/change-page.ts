/**
 * Renders the result of the `change` command as a page with a checkbox for each part of a step. The buttons are
 * `hidden` until an editor, which handles their clicks, shows the page.
 */

import { type Language, punctuation, type Template, tr, translate } from '#core/base';
import type { ChangedLine, ChangeResult, ChangeStep } from '#core/model';
import {
  changeHeadings,
  changeSummary,
  composeScreen,
  listedRisks,
  maxLinksPerStep,
  stepFacts,
} from '#core/present';
import { commandBlocks, setupBlock } from './command';
import { placeLink } from './links';
import { html, type Markup, prose } from './markup';
import { wholePage } from './page';
import { screenHeading, statementList } from './screen/answer';
import { tableBlock } from './screen/values';
import { pageStyle } from './style';

const messages = {
  ...changeHeadings,
  undo: tr('Undo'),
  markdown: tr('Open as Markdown'),
  facts: tr('Time, impact and rollback'),
  snapshotNote: tr('This change plan does not follow later edits. Regionwise runs none of its commands.'),
};

const style = `
main { max-width: 110ch; }
header { display: flex; flex-wrap: wrap; gap: 0 8px; align-items: center; }
h1 { flex: 1 1 14em; }
section { margin-top: 18px; padding-top: 14px; border-top: 1px solid var(--line); }
h2 { font-size: 16px; margin-bottom: 4px; }
ul { padding-left: 20px; list-style: disc; }
ul.diff { margin: 12px 0; padding: 0; list-style: none; font: 13px/1.6 var(--mono); white-space: pre-wrap; }
label { display: flex; gap: 8px; align-items: baseline; margin: 6px 0; cursor: pointer; }
:checked + span { color: var(--faint); text-decoration: line-through; }
.command, .then { margin-left: 28px; }
dl { display: grid; grid-template-columns: auto 1fr; gap: 2px 14px; margin: 6px 0; font-size: 13px; }
dt { color: var(--faint); }
dd { margin: 0; }
details { margin-top: 18px; }
section details { margin: 8px 0 0 28px; border: 0; }
`;

/**
 * Returns the whole page, with the placeholder `{{nonce}}` still to be filled in. `offersUndo` adds a button that
 * undoes the edit that led to this change.
 */
export function changePage(result: ChangeResult, language: Language, offersUndo = false): string {
  const { setup, rollback, refused, steps, assumptions } = result;
  const screen = composeScreen(changeSummary(result, language), language, 'page');
  const { diff, table } = screen;
  const view = { id: 'change', language };
  const title = `${translate(messages.title, language)} · ${result.from} → ${result.to}`;
  const risks = [...(result.warnings ?? []), ...listedRisks(result)];
  const refusals = refused.map(
    ({ subject, reason, instead, lines }) =>
      html`<section><h2>${translate(messages.refused, language)} · ${subject}</h2>${changedLineLinks(lines)}<p>${prose(reason)}</p><p><b>${translate(messages.instead, language)}</b>${punctuation(language).colon}${prose(instead)}</p></section>`,
  );
  const body = html`<main>
<header><h1>${title}</h1>${offersUndo ? html`<button type="button" class="again" data-ask="undo" hidden>${translate(messages.undo, language)}</button>` : undefined}<button type="button" class="again" data-ask="markdown" hidden>${translate(messages.markdown, language)}</button></header>
${screenHeading(screen, view, 2)}
${diff.length === 0 ? undefined : html`<ul class="diff">${diff.map(({ text, status }) => html`<li class="value ${status}">${text}</li>`)}</ul>`}
${table && tableBlock(table, view)}${statementList(screen.also, 'also', view)}
<p class="note">${translate(messages.snapshotNote, language)}</p>
${refusals}
${risks.length === 0 ? undefined : html`<section><h2>${translate(messages.risks, language)}</h2>${bulletList(risks)}</section>`}
${setup.length === 0 ? undefined : html`<section><h2>${translate(messages.setup, language)}</h2>${setupBlock(setup, view)}</section>`}
${steps.map((step) => stepSection(step, rollback.find(({ n: stepNumber }) => stepNumber === step.n)?.commands, language))}
${assumptions.length === 0 ? undefined : html`<details><summary>${translate(messages.assumptions, language)}</summary>${bulletList(assumptions)}</details>`}
</main>`;
  return wholePage(title, language, pageStyle + style, body);
}

function stepSection(step: ChangeStep, rollback: readonly string[] | undefined, language: Language): Markup {
  const checkbox = (label: Template, text = '') =>
    html`<label><input type="checkbox"><span><b>${translate(label, language)}</b>${text && punctuation(language).colon + text}</span></label>`;
  return html`<section><h2>${step.n}. ${step.title}</h2>${changedLineLinks(step.lines)}
${step.before.map((text) => checkbox(messages.before, text))}
${checkbox(messages.run)}${commandBlocks(step.commands, language)}
${checkbox(messages.waitFor, step.waitFor)}
<details><summary>${translate(messages.facts, language)}</summary><dl>${stepFacts(step, language).map(([label, text]) => html`<dt>${label}</dt><dd>${text}</dd>`)}</dl>${commandBlocks(rollback ?? [], language)}</details></section>`;
}

/** Returns links to the first few changed lines of the files. */
function changedLineLinks(lines: readonly ChangedLine[]): Markup {
  const link = ({ path, line }: ChangedLine) => {
    return html`${placeLink(path, { line, character: 0 }, {}, `${path.split('/').at(-1)}:${line + 1}`)} `;
  };
  return html`<p>${lines.slice(0, maxLinksPerStep).map(link)}</p>`;
}

function bulletList(items: readonly string[]): Markup {
  return html`<ul>${items.map((item) => html`<li>${prose(item)}</li>`)}</ul>`;
}
