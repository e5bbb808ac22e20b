/** Draws the editor's page *Size this cluster…*: a form that edits the plan. */

import { formatIn, type Language, tr } from '#core/base';
import type { AnswerField } from '#core/generate';
import { sizeKeys } from '#core/input';
import { historyOffer, historyOfferStyle } from './acts/history';
import { controlStyle, errorOf, fieldControl, fieldId, fieldNotes } from './form';
import { html, type Markup, prose } from './markup';
import { wholePage } from './page';
import { statusSign } from './screen/heading';
import { pageStyle } from './style';

export const formTitle = tr('Size {name}');

export const eventFormTitle = tr('Event of {name}');

const messages = {
  aboutEvent: tr('An event changes the data or the QPS on known days, such as a sale or a planned delete.'),
  invalidEvent: tr('Correct “{label}”. Until then, the plan file stays as it was.'),
  about: tr('The lenses follow each answer. Leave out what you do not know.'),
  sample: tr('Measure from sample rows…'),
  sampleSteps: tr(
    'Run these commands, or take any SQL dump with the schema and some thousand rows. Then choose the files.',
  ),
  chooseFiles: tr('Choose the files…'),
  copyCommands: tr('Copy commands'),
  more: tr('More: goals, period, prices, other machines, zones and measurements'),
  copy: tr('Copy the SQL'),
  copied: tr('Copied'),
  invalidField: tr('“{label}” cannot be read, so it is not in the plan file.'),
  save: tr('Save plan file'),
};

/**
 * The styles of the form (`.sizing`). A `.field` is a row, which is highlighted if it is `.asked`. `.entry` holds the
 * row's controls, and `.foot` is the bar with the button and the first problem.
 */
const style = `${controlStyle}${historyOfferStyle}
html { scroll-padding: 60px 0 110px; }
main { max-width: 760px; padding: 18px 20px 0; }
h1 { margin: 0; font-size: 20px; }
.sizing > p { margin-bottom: 12px; color: var(--faint); }
.field { display: grid; grid-template-columns: 120px minmax(0, 1fr); gap: 2px 10px; padding: 7px 0; border-top: 1px solid var(--line); }
.field > label { padding-top: 3px; color: var(--faint); }
.field.asked { margin: 0 -10px; padding-inline: 10px; box-shadow: inset 3px 0 var(--focus); }
.field .entry { display: flex; flex-wrap: wrap; align-items: center; gap: 4px 7px; }
.field input[type=text] { width: 96px; }
.field input:is([name="event.from"], [name="event.until"]) { width: 150px; }
.field input:is([name="event.name"], [value^="{"]) { width: 340px; max-width: 100%; }
.field input[value^="{"] { font-size: 11px; }
.field .value { font-size: 12.5px; }
.field .link { margin-left: 4px; }
.sizing details { margin: 0; }
.sizing summary { padding: 8px 0; color: var(--faint); cursor: pointer; }
.sizing details .field { margin-bottom: 0; overflow: visible; grid-template-columns: minmax(0, 2fr) minmax(0, 3fr); }
.sizing details .field input:only-child { width: 190px; max-width: 100%; }
#sample-rows summary { padding: 2px 0; color: var(--link); font-size: 12.5px; font-weight: 400; }
#sample-rows code { display: block; white-space: pre-wrap; overflow-wrap: anywhere; }
.foot { position: sticky; bottom: 0; display: flex; align-items: center; gap: 12px; min-height: 56px; padding: 8px 0; border-top: 1px solid var(--line); background: var(--bg); }
.foot [role=status] { flex: 1; }
.foot [aria-busy] { color: var(--faint); }
.foot p { display: flex; gap: 7px; align-items: baseline; font-weight: 600; }
.foot button { flex: none; padding: 4px 12px; border: 1px solid var(--vscode-contrastBorder, transparent); border-radius: 6px;
  background: var(--vscode-button-background, var(--link)); color: var(--vscode-button-foreground, var(--bg)); }
@media (max-width: 480px) { .field, .sizing details .field { grid-template-columns: minmax(0, 1fr); } }
`;

export interface FormPage {
  readonly title: string;
  readonly fields: readonly AnswerField[];
  /** The plan keys whose rows are highlighted. The first receives the focus. */
  readonly highlightedKeys: readonly string[];
  /** True if the fields are those of one event. */
  readonly isEvent?: boolean;
  readonly offersHistory?: boolean;
  readonly language: Language;
}

/** The fields of one row. A field with `isJoined` shares the row of the previous field. */
type Row = [AnswerField, ...AnswerField[]];

/** Returns the whole page, with `{{nonce}}` still to be filled in. */
export function planFormPage({
  title,
  fields,
  highlightedKeys,
  isEvent,
  offersHistory,
  language,
}: FormPage): string {
  const format = formatIn(language);
  const rows: Row[] = [];
  for (const field of fields) {
    if (field.isJoined) rows.at(-1)?.push(field);
    else rows.push([field]);
  }
  const highlightedFields = highlightedKeys.flatMap((key) => fieldFor(key, fields) ?? []);
  const invalidRow = rows.find((row) => row.some((field) => errorOf(field) !== undefined));
  const request = fields.find(({ problem }) => problem !== undefined)?.problem;
  const isHighlighted = (row: Row) => row.some((field) => highlightedFields.includes(field));
  const drawRow = (row: Row) =>
    rowOf(
      row,
      isHighlighted(row),
      language,
      offersHistory && row[0].id === 'workload.growth' ? historyOffer({ id: 'growth', language }) : undefined,
    );
  // These rows are in the collapsed section *More*.
  const rareRows = rows.filter(([first]) => first.isRare);
  const isMoreOpen = rareRows.some((row) => isHighlighted(row) || row === invalidRow);
  const problem = invalidRow
    ? format(isEvent ? messages.invalidEvent : messages.invalidField, { label: invalidRow[0].title })
    : request;
  const status =
    problem && html`<p>${statusSign(invalidRow ? 'failed' : 'unknown')}<span>${prose(problem)}</span></p>`;
  const focused = isEvent ? fields[0] : highlightedFields[0];
  const more =
    rareRows.length === 0
      ? undefined
      : html`<details id="more"${isMoreOpen ? html` open` : undefined}><summary>${format(messages.more)}</summary>${rareRows.map(drawRow)}</details>`;
  const body = html`<main><div class="sizing" data-inputs=""${focused && html` data-focus="${fieldId(focused)}"`}><h1>${title}</h1><p>${format(isEvent ? messages.aboutEvent : messages.about)}</p>
<div id="fields" data-part="fields">${rows.filter(([first]) => !first.isRare).map(drawRow)}
${more}</div>
<div class="foot"><div id="status" role="status" data-part="status">${status}</div><button type="button" data-ask="save">${format(messages.save)}</button></div></div></main>`;
  return wholePage(title, language, pageStyle + style, body);
}

/**
 * Returns the field for a key of the plan, or else for a parent or child of that key. One field holds both the cores
 * and the memory of a machine, as in `16c 64G`, and its id is the key of the memory.
 */
function fieldFor(key: string, fields: readonly AnswerField[]): AnswerField | undefined {
  const isAmount =
    sizeKeys.includes(key) || (key === 'observed.storeUsed' && !fields.some(({ id }) => id === key));
  const fieldKey = isAmount
    ? 'workload.data'
    : key.replace(/^(workload\.growth)OnDisk$/, '$1').replace(/^(hardware\.\w+)\.cpu$/, '$1.memory');
  return (
    fields.find(({ id }) => id === fieldKey) ??
    fields.find(({ id }) => id.startsWith(`${fieldKey}.`) || fieldKey.startsWith(`${id}.`))
  );
}

/** Returns a row, labelled by its first field. Each further text field has its own title before it. */
function rowOf(row: Row, isHighlighted: boolean, language: Language, below?: Markup): Markup {
  const format = formatIn(language);
  const [first] = row;
  const [id, noteId] = [fieldId(first), `${fieldId(first)}-note`];
  const controls = row.map((field) => {
    const { title, after: textAfter, kind } = field;
    const isText = kind === 'text';
    const ariaLabel = field !== first ? `${first.title}: ${title}` : isText ? undefined : title;
    const titleBefore = field !== first && isText ? html`<span>${title}</span>` : undefined;
    return html`${titleBefore}${fieldControl(field, noteId, ariaLabel)}${textAfter && html`<span>${textAfter}</span>`}`;
  });
  const sql = row.find((field) => field.sql)?.sql;
  const copySqlButton =
    sql &&
    html`<code class="unseen" aria-hidden="true">${sql}</code><button type="button" class="link" title="${sql}" data-copied="${format(messages.copied)}">${format(messages.copy)}</button>`;
  const commands = row.find((field) => field.commands)?.commands?.join('\n');
  const sampling =
    commands &&
    html`<details id="sample-rows"><summary>${format(messages.sample)}</summary><small>${format(messages.sampleSteps)}</small><div><code>${commands}</code><button type="button" class="link" data-copied="${format(messages.copied)}">${format(messages.copyCommands)}</button></div><button type="button" class="link" data-act="${JSON.stringify({ kind: 'sample' })}">${format(messages.chooseFiles)}</button></details>`;
  return html`<div class="field${isHighlighted ? ' asked' : ''}" id="${id}-row"><label${['text', 'switch'].includes(first.kind) ? html` for="${id}"` : undefined}>${first.title}</label><div><div class="entry">${controls}</div><div><span id="${noteId}">${fieldNotes(row)}</span>${copySqlButton}</div>${sampling}${below}</div></div>`;
}
