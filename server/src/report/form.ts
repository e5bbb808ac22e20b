/** The controls of a live page. An editor has the page drawn anew for their values, and swaps its `data-part` elements. */

import type { AnswerField } from '#core/generate';
import { html, type Markup, prose } from './markup';

export const formStyle = `
.live { display: grid; grid-template-columns: 190px minmax(0, 1fr); gap: 0 24px; align-items: start; }
.inputs { display: grid; gap: 7px 14px; align-items: start; margin-top: 24px; font-size: 13px; }
.inputs h2 { grid-column: 1 / -1; margin: 0; font-size: 13px; }
.inputs label { display: block; font-size: 12.5px; }
.inputs :is(input[type=text], select) { width: 100%; height: 28px; margin-top: 2px; padding: 0 7px; font: inherit; border-radius: 4px;
  border: 1px solid var(--vscode-checkbox-border, var(--faint)); background: var(--vscode-input-background, var(--bg)); color: var(--vscode-input-foreground, var(--fg)); }
.inputs [aria-invalid=true]:is(input[type=text], select) { border-color: var(--red); outline-color: var(--red); }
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
  /** Of the form. */
  readonly title: string;
  readonly fields: readonly AnswerField[];
  /** The status from a change until its answer. */
  readonly busy: string;
  readonly status?: Markup | undefined;
  /** Without one, the result on show stays, marked as stale. */
  readonly result: Markup | undefined;
}

/** The form beside its result. */
export function liveParts({ title, fields, busy, status, result }: LiveParts): Markup {
  const isStale = result === undefined;
  return html`<div class="live" data-inputs="${busy}"><section class="inputs" aria-labelledby="inputs"><h2 id="inputs">${title}</h2>${fields.map(field)}</section>
<div><p id="status" role="status" data-part="status">${status}</p><div id="result" data-part="result"${isStale ? html` inert` : undefined}>${result}</div></div></div>`;
}

function field({
  id: name,
  title: label,
  kind,
  suggested: value,
  choices,
  hint,
  problem,
}: AnswerField): Markup {
  const id = `input-${name}`;
  const own = html`id="${id}" name="${name}" aria-invalid="${String(problem !== undefined)}" aria-describedby="${id}-note"`;
  const text =
    problem === undefined
      ? html`<small>${hint}</small>`
      : html`<p class="value failed">${prose(problem)}</p>`;
  const note = html`<div id="${id}-note" data-part="note">${text}</div>`;
  if (kind === 'switch')
    return html`<div><label class="switch"><input type="checkbox" role="switch" ${own}${value && html` checked`}>${label}</label>${note}</div>`;
  const options = choices.map(
    (one) =>
      html`<option value="${one.value}"${one.value === value ? html` selected` : undefined}>${one.label}</option>`,
  );
  const control =
    kind === 'choice'
      ? html`<select ${own}>${options}</select>`
      : html`<input type="text" ${own} value="${value}" autocomplete="off" spellcheck="false">`;
  return html`<div><label for="${id}">${label}</label>${control}${note}</div>`;
}
