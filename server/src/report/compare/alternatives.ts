/** Draws the alternatives of the tab *Design*, each with its name and its buttons. */

import { fnv1a, formatIn, type Language, render, tr, trAs } from '#core/base';
import type { ProposalPart } from '#core/commands';
import { type ProposalDraft, valuesOf } from '../../protocol/draft';
import { maxNameLength } from '../../protocol/what-if';
import type { View } from '../links';
import { html, type Markup, prose } from '../markup';
import { statusSign } from '../screen/heading';
import { opensForm } from './edit-form';
import { withEditsInWords } from './edit-words';

const messages = {
  name: trAs('alternative', 'Name'),
  rule: tr('An alternative needs a name of its own, with at most {count} characters.'),
  reopen: tr('Reopen'),
  apply: tr('Apply'),
  replace: tr('Replace with the proposal'),
  delete: tr('Delete'),
  labelled: tr('{label}: {value}'),
  misfit: tr('“{title}” is left out. {problem}'),
  leftOut: tr('▲ left out: {title}'),
};

export const alternativesStyle = `
.alternative { display: flex; flex-wrap: wrap; align-items: center; gap: 6px; margin: 8px 0 0; font-size: 13px; }
.alternative input { width: 190px; max-width: 100%; padding: 3px 8px; border: 1px solid var(--line); border-radius: 6px; background: var(--bg); color: var(--fg); font: inherit; }
.alternative [aria-disabled=true], .alternative input:valid ~ [role=alert] { display: none; }
.alternative [role=alert] { flex-basis: 100%; }`;

export interface AlternativeRow {
  readonly name: string;
  /** Undefined for a whole copy of the cluster, which has no edits to reopen. */
  readonly draft?: ProposalDraft;
  readonly warnings: readonly string[];
}

/** Returns the sentence that refuses a name. */
export function nameRule(language: Language): string {
  return formatIn(language)(messages.rule, { count: maxNameLength });
}

/** Returns the title of each part of a proposal. A part that does not fit the files is marked. */
export function titlesOf(parts: readonly ProposalPart[], language: Language): string[] {
  return parts.map(({ title, problem }) =>
    problem ? formatIn(language)(messages.leftOut, { title }) : render(title, language),
  );
}

/** Returns a sentence for each part that does not fit the files. */
export function misfitsOf(parts: readonly ProposalPart[], language: Language): string[] {
  return parts.flatMap(({ title, problem }) =>
    problem
      ? formatIn(language)(messages.misfit, {
          title,
          problem: withEditsInWords(render(problem, language), language),
        })
      : [],
  );
}

export function warningLine(sentence: string): Markup {
  return html`<p class="misfit" role="alert">${statusSign('warning')}<span>${prose(sentence)}</span></p>`;
}

/** Returns the rows. `problem` says why the list of alternatives cannot be read. */
export function alternativeRows(
  rows: readonly AlternativeRow[],
  problem: string | undefined,
  view: View,
): Markup {
  const drawn = rows.map(
    (row) => html`<p class="alternative">${controlsOf(row, view)}</p>${row.warnings.map(warningLine)}`,
  );
  return html`${drawn}${problem && warningLine(problem)}`;
}

function controlsOf({ name, draft, warnings }: AlternativeRow, { id, cluster, language }: View): Markup {
  if (draft === undefined) return html`<b>${name}</b>`;
  const format = formatIn(language);
  const labelOf = (key: keyof typeof messages) =>
    format(messages.labelled, { label: format(messages[key]), value: name });
  const button = (key: keyof typeof messages, attributes: Markup) =>
    html`<button type="button" class="again" aria-label="${labelOf(key)}" data-cluster="${cluster}" ${attributes}>${format(messages[key])}</button>`;
  const buttons = [
    button('reopen', html`data-reopen="${JSON.stringify(draft)}"`),
    warnings.length > 0
      ? undefined
      : button(
          'apply',
          html`${opensForm('addresses')} data-act="${JSON.stringify({ kind: 'what-if', wanted: valuesOf(draft) })}"`,
        ),
    button('delete', html`data-act="${JSON.stringify({ kind: 'delete-alternative', name })}"`),
    button('replace', html`data-apply="keep" data-replaces="${name}" aria-disabled="true"`),
  ];
  // The id follows the name, so that a field with typed text is never reused for another alternative.
  return html`<input type="text" id="${id}-name-${fnv1a(name)}" value="${name}" maxlength="${maxNameLength}" aria-label="${labelOf('name')}" data-cluster="${cluster}">${buttons}<span role="alert">${nameRule(language)}</span>`;
}
