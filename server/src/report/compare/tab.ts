/**
 * Draws the tab *Design*, in which the user reshapes a cluster. A report has only its frame. The request
 * `regionwise/whatIf` draws the parts, and the editor swaps them into the page.
 */

import { formatIn, type Language, render, tr } from '#core/base';
import type { NetworkSheet, ProposalPart } from '#core/commands';
import type { EditChoice, ReshapeChoices } from '#core/generate';
import type { CompareResult, OptionSheet } from '#core/model';
import { compareCost, compareReason, compareWaits, type FollowedRequest } from '#core/present';
import type { View } from '../links';
import { html, type Markup, prose } from '../markup';
import { collapsedSection } from '../screen/folds';
import { verdictHeading } from '../screen/heading';
import { type AlternativeRow, alternativeRows, misfitsOf, warningLine } from './alternatives';
import { opensForm } from './edit-form';
import { withEditsInWords } from './edit-words';
import { editablePicture } from './editable-picture';
import { toolbar } from './menus';
import { followedHops, leaderPlaces, linkTraffic } from './network';
import { troubleLines } from './remarks';
import { optionsTable, withColouredMarks } from './table';

const messages = {
  apply: tr('Apply'),
  keep: tr('Keep as an alternative'),
  page: tr('Save as page…'),
  fail: tr('Try failures'),
  undo: tr('Undo'),
  redo: tr('Redo'),
  discard: tr('Discard'),
  start: tr('Reshape the cluster here. No file changes until you apply the proposal.'),
  unchanged: tr('No file has changed yet.'),
  notes: tr('Notes on the edits'),
  takeBack: tr('Take back: {title}'),
};

const partNames = [
  'status',
  'tools',
  'drawing',
  'leaders',
  'hops',
  'traffic',
  'edits',
  'table',
  'alternatives',
  'notes',
] as const;

function part(name: (typeof partNames)[number], content: Markup | undefined, { id }: View): Markup {
  // A part of the kind `result` or `status` fades while it waits for its answer.
  const kind = name === 'status' ? name : ['leaders', 'table', 'notes'].includes(name) ? 'result' : name;
  return html`<div id="${id}-${name}" data-part="${kind}"${name === 'status' ? html` role="status"` : undefined}>${content}</div>`;
}

/** Returns the frame of the tab. The page's script gives its buttons their actions. */
export function designFrame(clusterView: View): Markup {
  const view = { ...clusterView, id: `${clusterView.id}-form` };
  const format = formatIn(view.language);
  const button = (kind: string, text: string, attributes = html`class="act"`) =>
    html`<button type="button" ${attributes} id="${view.id}-${kind}" data-apply="${kind}" data-cluster="${view.cluster}" aria-disabled="true">${text}</button>`;
  const fail = html`<button type="button" class="act" data-version="proposal" data-cluster="${view.cluster}" aria-disabled="true">${format(messages.fail)}</button>`;
  const step = (direction: number, text: string) =>
    html`<button type="button" class="again" data-history="${direction}" aria-disabled="true">${text}</button>`;
  const history = html`<span class="history">${step(-1, format(messages.undo))}${step(1, format(messages.redo))}</span>`;
  const buttons = html`<p class="acts">${button('what-if', format(messages.apply), html`class="act apply" ${opensForm('addresses')}`)}${fail}${button('keep', format(messages.keep))}${button('page', format(messages.page))}<button type="button" class="again" id="${view.id}-discard" data-reset aria-disabled="true">${format(messages.discard)}</button>${history}</p>`;
  return html`<div class="what-if reshape" id="${view.id}" data-inputs data-tab="design" data-cluster="${view.cluster}">${partNames.map((name) => html`${name === 'notes' ? buttons : undefined}${part(name, undefined, view)}`)}</div>`;
}

export interface DesignTab {
  readonly result: CompareResult;
  /** The drawing and the choices of the proposal, or of today's cluster while there is none. */
  readonly sheet: OptionSheet;
  readonly network: NetworkSheet | undefined;
  readonly followed: FollowedRequest | undefined;
  /** True if the figures of `network` that take time are still to come. */
  readonly isQuick: boolean;
  readonly choices: ReshapeChoices;
  readonly todaysChoices: ReshapeChoices;
  /** The addresses of the machines for which a drag only records the zone. */
  readonly toPlace: ReadonlySet<string>;
  /** The edits that the caveats recommend. */
  readonly next: readonly EditChoice[];
  readonly parts: readonly ProposalPart[];
  readonly alternatives: { readonly rows: readonly AlternativeRow[]; readonly problem: string | undefined };
  /** Set if some edits cancel each other. The page then takes the shorter list. */
  readonly shortened: Readonly<Record<'from' | 'to', readonly string[]>> | undefined;
  readonly subtitles: readonly (string | undefined)[];
}

export function designParts(
  {
    result,
    sheet,
    network,
    followed,
    isQuick,
    choices,
    todaysChoices,
    toPlace,
    next,
    parts,
    subtitles,
    alternatives,
    shortened,
  }: DesignTab,
  view: View,
): Markup {
  const { language } = view;
  const format = formatIn(language);
  const hasProposal = result.options.at(-1)?.edits !== undefined;
  const caveats = result.options.at(-1)?.caveats ?? [];
  const about = hasProposal
    ? [
        ...compareReason(result),
        ...compareWaits(result, language),
        ...caveats.map((text) => withEditsInWords(text, language)),
        ...compareCost(result, language),
        format(messages.unchanged),
      ]
    : [format(messages.start)];
  const isPending = result.options.some((option) => option.isPending);
  const heading = isPending
    ? html`<h3 class="verdict pending">${result.outcome.headline}</h3>`
    : verdictHeading(result.outcome);
  const stepsButton = (text: Markup) =>
    html`<button type="button" class="link" data-apply="steps" data-cluster="${view.cluster}">${text} ›</button>`;
  const nextButtons = next.map(
    ({ edit, title }) =>
      html` <button type="button" class="again" data-edit="${edit}">${render(title, language)}</button>`,
  );
  const contents = {
    status: html`${heading}<p class="about">${prose(about.filter(Boolean).join(' '))}${nextButtons}</p>`,
    tools: toolbar(choices, todaysChoices, view),
    drawing: editablePicture(sheet, choices, toPlace, view),
    edits: html`${partChips(parts, language)}${shortened && html`<span hidden data-shortened="${JSON.stringify(shortened)}"></span>`}`,
    leaders: network && leaderPlaces(network, isQuick, view),
    hops: followed && followedHops(followed, view),
    traffic: network && linkTraffic(network, view),
    alternatives: alternativeRows(alternatives.rows, alternatives.problem, view),
    table: optionsTable(result, language, { subtitles, stepsButton }),
    notes: result.options.length === 1 ? undefined : noteLists(result, view),
  };
  return html`${partNames.map((name) => part(name, contents[name], view))}`;
}

/** Returns only the part that the switches of *Follow one write* change. */
export function hopsPart(followed: FollowedRequest | undefined, view: View): Markup {
  return part('hops', followed && followedHops(followed, view), view);
}

/** Returns the notes below the table. The verdicts of the options stay in view, and the rest is folded. */
function noteLists(result: CompareResult, { id, language }: View): Markup {
  const listOf = (texts: readonly string[]) =>
    html`<ul class="notes">${texts.map((text) => html`<li>${withColouredMarks(withEditsInWords(text, language))}</li>`)}</ul>`;
  const { expected, options } = result;
  const folded = [
    ...[expected?.sentence ?? [], expected?.advice ?? []].flat(),
    ...new Set(options.flatMap(({ notes = [] }) => notes)),
  ];
  const title = formatIn(language)(messages.notes);
  return html`${listOf(troubleLines(result, language))}${folded.length > 0 ? collapsedSection(`${id}-folded-notes`, title, folded.length, listOf(folded)) : undefined}`;
}

/** Returns a chip for each part of the proposal, which takes it back. An edit that does not fit says why. */
export function partChips(parts: readonly ProposalPart[], language: Language): Markup {
  const format = formatIn(language);
  const chips = parts.map(({ key, title, problem }) => {
    const text = render(title, language);
    return html`<button type="button" class="edit${problem && ' misfit'}" data-drop="${key}" aria-label="${format(messages.takeBack, { title: text })}">${text}</button>`;
  });
  const problems = misfitsOf(parts, language).map(warningLine);
  return html`${chips.length > 0 ? html`<p class="edits">${chips}</p>` : undefined}${problems}`;
}
