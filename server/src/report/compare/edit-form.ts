/**
 * Draws a form of the tab *Design*. The page's script works it:
 * - `data-form` is the kind of form that a button opens, and `data-subject` names its part.
 * - `data-field` is the id of a field, and `data-value` its present value. The option `data-new` shows a text field.
 * - `data-submit` is the id of a button that sends the fields.
 * - `data-confirm` is the button that sends them despite the doubts. It is shown only while a field has one.
 */

import { formatIn, type Language, render, tr } from '#core/base';
import type { EditField, EditForm, EditFormKind } from '#core/generate';
import { controlStyle } from '../form';
import { html, type Markup } from '../markup';

const messages = {
  close: tr('Close'),
  another: tr('a new one'),
  name: tr('Its name'),
  confirm: tr('These addresses are right'),
};

export const editFormStyle = `${controlStyle}
.edit-form { position: relative; display: grid; gap: 8px; margin: 10px 0; padding: 8px 12px 10px; border: 1px solid var(--vscode-contrastBorder, transparent); border-radius: 8px; background: color-mix(in srgb, var(--link) 7%, var(--bg)); font-size: 13px; overflow-wrap: anywhere; }
.edit-form > p:first-child { padding-right: 24px; }
.edit-form > p > b { margin-right: 6px; }
.edit-form > div { display: flex; flex-wrap: wrap; align-items: end; gap: 6px 10px; min-width: 0; }
.edit-form > div:has([role=alert]) { align-items: start; }
.edit-form [data-field] { display: flex; flex-wrap: wrap; align-items: end; gap: 2px 6px; max-width: 100%; }
.edit-form label { max-width: 100%; }
.edit-form label > span { display: block; font-size: 12px; }
.edit-form [role=radiogroup]:not(:has(> :first-child > :checked)) ~ .follows { display: none; }
.edit-form .follows select { width: 130px; }
.edit-form :is(input[type=text], select) { max-width: 100%; }
.edit-form [role=radiogroup] { flex-basis: 100%; align-items: center; column-gap: 14px; }
.edit-form [role=radiogroup] label { display: flex; align-items: center; gap: 6px; min-height: 28px; }
.edit-form [type=radio] { flex: none; margin: 0; }
.edit-form [data-field]:has([data-new]:not(:checked)) > input { display: none; }
.edit-form [role=alert] { flex-basis: 100%; color: var(--red); font-size: 12.5px; }
.edit-form [data-field]:has([role=alert]):not([role]) { width: min-content; min-width: min(260px, 100%); }
.edit-form > .rows { display: grid; grid-template-columns: fit-content(45%) minmax(0, max-content) minmax(0, 1fr); gap: 4px 10px; }
.edit-form > .rows > div[data-field][data-field], .edit-form .rows label { display: grid; grid-template-columns: subgrid; grid-column: 1 / -1; align-items: center; gap: 2px 10px; width: auto; }
.edit-form .rows label > span { font-size: inherit; }
.edit-form .rows p { grid-column: 2 / -1; }
.edit-form .doubt { font-size: 12.5px; }
.edit-form .doubt::before { content: '▲ '; color: var(--yellow); }
.edit-form:not(:has(.doubt)) [data-confirm] { display: none; }
.edit-form :is(.act, .again) { background: var(--bg); }
.edit-form small { color: inherit; font-size: 12px; }
.edit-form [data-close] { position: absolute; top: 5px; right: 6px; width: 24px; height: 24px; font-size: 16px; }
.edit-form[aria-busy=true] { cursor: progress; }
.edit-form[aria-busy=true] .act { opacity: .5; }
.shape [aria-expanded=true] { outline: 2px solid var(--link); outline-offset: 1px; }
.shape .remark[aria-expanded=true] { outline: none; color: var(--link); }`;

/** Returns the attributes of a button that opens a form. */
export function opensForm(kind: EditFormKind, subject = ''): Markup {
  return html`data-form="${kind}" data-subject="${subject}"`;
}

/** Returns the contents of the element `.edit-form`. */
export function drawEditForm(
  { title, question, fields, submits, choices = [], hint, spread, doubtsOf }: EditForm,
  language: Language,
): Markup {
  const buttons = [
    ...submits.map(
      ({ id, label }) =>
        html`<button type="button" class="act" data-submit="${id}">${render(label, language)}</button>`,
    ),
    doubtsOf &&
      html`<button type="button" class="again" data-confirm>${formatIn(language)(messages.confirm)}</button>`,
    ...choices.map(
      (one) =>
        html`<button type="button" class="again" data-edit="${one.edit}">${render(one.title, language)}</button>`,
    ),
  ];
  return html`<p id="edit-form-title"><b>${render(title, language)}</b> ${question && render(question, language)}</p>
<div${spread && html` class="rows"`}>${fields.map((field) => drawField(field, language))}</div><div>${buttons}</div>${hint && html`<small>${render(hint, language)}</small>`}
<button type="button" data-close aria-label="${formatIn(language)(messages.close)}">×</button>`;
}

function drawField(
  { id, label, value, placeholder, options, takesNewName, followsFirstAnswer, width }: EditField,
  language: Language,
): Markup {
  const format = formatIn(language);
  const attributes = html`data-field="${id}" data-value="${value}"${followsFirstAnswer ? html` class="follows"` : undefined}`;
  const hint = placeholder ? render(placeholder, language) : '';
  const textInput = (more: Markup) => html`<input type="text" autocomplete="off" spellcheck="false" ${more}>`;
  const labelled = (control: Markup) =>
    html`<label><span>${label && render(label, language)}</span>${control}</label>`;
  if (options === undefined) {
    const size = width ?? Math.max(5, (value || hint).length);
    return html`<div ${attributes}>${labelled(textInput(html`size="${size}" value="${value}" placeholder="${hint}"`))}</div>`;
  }
  const option = (text: string, more: Markup, isChosen: boolean) =>
    label
      ? html`<option ${more}${isChosen ? html` selected` : undefined}>${text}</option>`
      : html`<label><input type="radio" name="edit-form-${id}" ${more}${isChosen ? html` checked` : undefined}>${text}</label>`;
  const items = [
    label && value === '' ? option(hint, html`value=""`, true) : undefined,
    options.map((one) =>
      option(render(one.label, language), html`value="${one.value}"`, one.value === value),
    ),
    takesNewName ? option(format(messages.another), html`data-new`, options.length === 0) : undefined,
  ];
  const newName = takesNewName
    ? textInput(html`size="10" aria-label="${format(messages.name)}" placeholder="${format(messages.name)}"`)
    : undefined;
  return label
    ? html`<div ${attributes}>${labelled(html`<select>${items}</select>`)}${newName}</div>`
    : html`<div ${attributes} role="radiogroup" aria-labelledby="edit-form-title">${items}${newName}</div>`;
}
