/**
 * Draws the form of a live page: a page that the editor updates as the user types. When a value changes, the editor
 * requests a new page and replaces the elements that have a `data-part` attribute.
 */

import type { Language } from '#core/base';
import type { AnswerField } from '#core/generate';
import { layoutPicture, layoutPictureStyle } from './acts/layout-pictures';
import { commandBlock } from './command';
import { html, type Markup, prose } from './markup';

/** The styles of the controls in every form. `data-inputs` marks a form, and `.buttons` is a group of radio buttons. */
export const controlStyle = `
[data-inputs] :is(input[type=text], select, textarea) { height: 28px; padding: 0 7px; font: inherit; border-radius: 4px;
  border: 1px solid var(--vscode-checkbox-border, var(--faint)); background: var(--vscode-input-background, var(--bg)); color: var(--vscode-input-foreground, var(--fg)); }
[data-inputs] [aria-invalid=true]:is(input[type=text], select, textarea) { border-color: var(--red); outline-color: var(--red); }
[data-inputs] input[type=text][readonly] { border-style: dashed; background: none; color: var(--faint); }
[data-inputs] ::placeholder { color: var(--faint); font-style: italic; opacity: .6; }
.buttons { display: inline-flex; flex-wrap: wrap; overflow: hidden; border: 1px solid var(--vscode-checkbox-border, var(--faint)); border-radius: 4px; }
.buttons label { position: relative; padding: 0 10px; font-size: 13px; line-height: 26px; }
.buttons input { appearance: none; position: absolute; inset: 0; width: 100%; height: 100%; margin: 0; outline-offset: -2px; cursor: pointer; }
.buttons label:has(:checked) { background: color-mix(in srgb, var(--link) 16%, var(--bg)); box-shadow: inset 0 -2px var(--link); font-weight: 600; }
`;

/** The styles of a live page (`.live`), which has the form (`.inputs`) beside the result. A stale result is `inert`. */
export const formStyle = `${controlStyle}${layoutPictureStyle}
.live { display: grid; grid-template-columns: 190px minmax(0, 1fr); gap: 0 24px; align-items: start; }
.inputs { display: grid; gap: 7px 14px; align-items: start; margin-top: 24px; font-size: 13px; }
.inputs h2 { grid-column: 1 / -1; margin: 0; font-size: 13px; }
.inputs label { display: block; font-size: 12.5px; }
.inputs :is(input[type=text], select) { width: 100%; margin-top: 2px; }
.inputs .paste { min-width: 0; margin: 0; padding: 0; border: 0; }
.inputs .paste summary { padding: 0; color: var(--link); font-size: 12.5px; font-weight: 400; }
.inputs .paste .command { margin: 4px 0; }
.inputs .paste code { overflow: hidden; white-space: nowrap; text-overflow: ellipsis; }
.inputs .paste textarea { width: 100%; height: 56px; font-size: 11px; resize: vertical; }
.inputs [data-part] { margin-top: 3px; }
.inputs small { display: block; font-size: 12px; line-height: 1.35; }
.inputs .value { font-size: 12px; line-height: 1.35; }
.inputs .switch { display: flex; gap: 8px; align-items: center; min-height: 24px; font-size: 13px; font-weight: 600; cursor: pointer; }
.switch input { appearance: none; flex: none; width: 32px; height: 18px; margin: 0; border: 1px solid var(--faint); border-radius: 9px; cursor: inherit;
  background: radial-gradient(circle, var(--faint) 5.5px, transparent 6.5px) left / 16px no-repeat; }
.switch input:checked { border-color: var(--link); background: radial-gradient(circle, var(--bg) 5.5px, transparent 6.5px) right / 16px no-repeat var(--link); }
.live > div { position: relative; }
.live [role=status] { position: absolute; top: 3px; color: var(--faint); font-size: 12.5px; }
.live [role=status]:has(+ [inert]) { position: sticky; top: 12px; z-index: 1; height: 0; color: var(--fg); font-size: 14px; text-align: center; }
.live [role=status]:has(+ [inert]) span { position: relative; top: 12px; display: inline-block; padding: 8px 16px; border: 1px solid var(--line); border-radius: 8px; background: var(--raised); }
[data-part][inert] { opacity: .3; filter: grayscale(1); }
@media (forced-colors: active) { .switch input { appearance: auto; } }
@media (min-width: 861px) and (min-height: 640px) { .inputs { position: sticky; top: 12px; } }
@media (max-width: 860px) {
  .live { grid-template-columns: minmax(0, 1fr); }
  .inputs { grid-template-columns: repeat(auto-fill, minmax(150px, 1fr)); margin-bottom: 12px; }
}
`;

export interface LiveParts {
  /** The title of the form. */
  readonly title: string;
  readonly fields: readonly AnswerField[];
  readonly language: Language;
  /** The status text that is shown between a change and its answer. */
  readonly busyText: string;
  readonly status?: Markup | undefined;
  /** The new result. If it is undefined, the page keeps the old result and marks it as stale. */
  readonly result: Markup | undefined;
}

/** Returns the form beside its result. */
export function liveParts({ title, fields, language, busyText, status, result }: LiveParts): Markup {
  const isStale = result === undefined;
  return html`<div class="live" data-inputs="${busyText}"><section class="inputs" aria-labelledby="inputs"><h2 id="inputs">${title}</h2>${fields.map((field) => labelledField(field, language))}</section>
<div><p id="status" role="status" data-part="status">${status}</p><div id="result" data-part="result"${isStale ? html` inert` : undefined}>${result}</div></div></div>`;
}

function labelledField(field: AnswerField, language: Language): Markup {
  const [id, noteId] = [fieldId(field), `${fieldId(field)}-note`];
  const note = html`<div id="${noteId}" data-part="note">${fieldNotes([field])}</div>`;
  if (field.kind === 'paste')
    return html`<details class="paste"><summary>${field.title}</summary>${note}${field.commands?.map((command) => commandBlock(command, language))}${fieldControl(field, noteId, field.title)}</details>`;
  if (field.kind === 'pictures')
    return html`<div><label>${field.title}</label>${fieldControl(field, noteId, field.title)}${note}</div>`;
  return field.kind === 'switch'
    ? html`<div><label class="switch">${fieldControl(field, noteId)}${field.title}</label>${note}</div>`
    : html`<div><label for="${id}">${field.title}</label>${fieldControl(field, noteId)}${note}</div>`;
}

export function fieldId({ id }: AnswerField): string {
  return `input-${id}`;
}

/** Returns the problem of a field, unless it only waits for a value. The user has then made no mistake. */
export function errorOf({ problem, isRequired, suggested }: AnswerField): string | undefined {
  return isRequired && suggested.trim() === '' ? undefined : problem;
}

/**
 * Returns the error messages of these fields, or else their hints. A field without a hint shows the detail of its
 * selected choice. A field's `suggested` is its current value.
 */
export function fieldNotes(fields: readonly AnswerField[]): Markup {
  const problems = new Set(fields.flatMap((field) => errorOf(field) ?? []));
  if (problems.size > 0)
    return html`${[...problems].map((text) => html`<p class="value failed">${prose(text)}</p>`)}`;
  const hints = fields.flatMap(
    ({ hint, problem, choices, suggested }) =>
      hint ?? problem ?? ((choices.find(({ value }) => value === suggested) ?? choices[0])?.detail || []),
  );
  return html`<small>${[...new Set(hints)].join(' ')}</small>`;
}

/**
 * Returns the control of a field. `noteId` is the id of its description, and `name` labels a control that has no
 * `<label>`.
 */
export function fieldControl(field: AnswerField, noteId: string, name?: string): Markup {
  const { kind, suggested: value, choices, example, isFixed: isReadOnly } = field;
  const id = fieldId(field);
  const commonAttributes = html`id="${id}" aria-describedby="${noteId}"${name && html` aria-label="${name}"`}`;
  const inputAttributes = html`${commonAttributes} name="${field.id}" aria-invalid="${String(errorOf(field) !== undefined)}"`;
  if (kind === 'switch')
    return html`<input type="checkbox" role="switch" ${inputAttributes}${value && html` checked`}>`;
  if (kind === 'paste')
    return html`<textarea ${inputAttributes} placeholder="${example}" rows="3" wrap="off" spellcheck="false"></textarea>`;
  if (kind === 'text')
    return html`<input type="text" ${inputAttributes} value="${value}"${example && html` placeholder="${example}"`}${isReadOnly ? html` readonly` : undefined} autocomplete="off" spellcheck="false">`;
  const options = choices.map(({ value: choice, label }, index) =>
    kind === 'choice'
      ? html`<option value="${choice}"${choice === value ? html` selected` : undefined}>${label}</option>`
      : html`<label><input type="radio" id="${id}-${index}" name="${field.id}" value="${choice}"${choice === value ? html` checked` : undefined}>${kind === 'pictures' ? layoutPicture(choice) : undefined}${label}</label>`,
  );
  return kind === 'choice'
    ? html`<select ${inputAttributes}>${options}</select>`
    : html`<span class="${kind}" role="radiogroup" ${commonAttributes}>${options}</span>`;
}
