/**
 * Draws the tab *Design*, in which the user reshapes a cluster. A report has only its frame. The request
 * `regionwise/whatIf` draws the parts, and the editor swaps them into the page.
 */

import { formatIn, type Language, render, tr } from '#core/base';
import type { ProposalPart } from '#core/commands';
import { type ComparedOption, statusMarks } from '#core/model';
import {
  changeText,
  compareSummary,
  compareWaits,
  composeScreen,
  type FollowedRequest,
  type ScreenLine,
} from '#core/present';
import type { View } from '../links';
import { html, type Markup, prose } from '../markup';
import { statementList } from '../screen/answer';
import { buttonRow, firstScreen } from '../screen/first-screen';
import { collapsedSection } from '../screen/folds';
import { taskList } from '../screen/tasks';
import { alternativeRows, misfitsOf, warningLine } from './alternatives';
import type { DesignTab } from './design-tab';
import { opensForm } from './edit-form';
import { withEditsInWords } from './edit-words';
import { editablePicture } from './editable-picture';
import { optionFigures, optionHeading, todaysHeading } from './lead';
import { toolbar } from './menus';
import { followedHops, leaderPlaces, linkTraffic } from './network';
import { optionsTable, withColouredMarks } from './table';
import { designTasks } from './tasks';

const messages = {
  apply: tr('Apply'),
  keep: tr('Keep as an alternative'),
  keepHint: tr('Keep a proposal as an alternative, to compare it with the next one.'),
  page: tr('Save as page…'),
  fail: tr('Try failures'),
  undo: tr('Undo'),
  redo: tr('Redo'),
  discard: tr('Discard'),
  takeBack: tr('Take back: {title}'),
  full: tr('Today and the proposal in full'),
  fullToday: tr('Today in full'),
  waits: tr('Waits at each site'),
  steps: tr('{count} steps to get there'),
  oneStep: tr('1 step to get there'),
  way: tr('How to get there'),
  changePlan: tr('Open the change plan'),
  alternatives: tr('Alternatives'),
};

/** The parts that an answer replaces, with their kinds. One of the kind `result` or `status` fades while it waits. */
const partKinds = {
  tools: 'tools',
  status: 'status',
  figures: 'result',
  drawing: 'drawing',
  tasks: 'result',
  table: 'table',
  waits: 'waits',
  hops: 'hops',
  steps: 'steps',
  alternatives: 'alternatives',
};

type PartName = keyof typeof partKinds;

function part(name: PartName, content: Markup | undefined, { id }: View): Markup {
  return html`<div id="${id}-${name}" data-part="${partKinds[name]}"${name === 'status' ? html` role="status"` : undefined}>${content}</div>`;
}

/** Returns a button that acts on the whole proposal. The page's script gives it its action, and enables it. */
function proposalButton(
  kind: string,
  text: string,
  { id, cluster }: View,
  attributes = html`class="act"`,
): Markup {
  return html`<button type="button" ${attributes} id="${id}-${kind}-button" data-apply="${kind}" data-cluster="${cluster}" aria-disabled="true">${text}</button>`;
}

/** Returns the frame of the tab. */
export function designFrame(clusterView: View): Markup {
  const view = { ...clusterView, id: `${clusterView.id}-form` };
  const format = formatIn(view.language);
  const empty = (name: PartName) => part(name, undefined, view);
  const step = (direction: number, text: string) =>
    html`<button type="button" data-history="${direction}" aria-disabled="true">${text}</button>`;
  const screen = firstScreen({
    controls: html`${empty('tools')}<span class="history">${step(1, format(messages.redo))}${step(-1, format(messages.undo))}</span>`,
    heading: empty('status'),
    figures: empty('figures'),
    picture: empty('drawing'),
    tasks: empty('tasks'),
    buttons: buttonRow([
      proposalButton(
        'what-if',
        format(messages.apply),
        view,
        html`class="act apply" ${opensForm('addresses')}`,
      ),
      html`<button type="button" class="act" data-version="proposal" data-cluster="${view.cluster}" aria-disabled="true">${format(messages.fail)}</button>`,
      html`<button type="button" class="act" id="${view.id}-discard" data-reset aria-disabled="true">${format(messages.discard)}</button>`,
    ]),
    folds: (['table', 'waits', 'steps', 'alternatives'] as const).map(empty),
  });
  return html`<div class="what-if reshape" id="${view.id}" data-inputs data-tab="design" data-cluster="${view.cluster}">${screen}</div>`;
}

export function designParts(tab: DesignTab, view: View): Markup | undefined {
  const { result, hasProposal, sheet, choices, parts, subtitles, alternatives, shortened } = tab;
  const { id, language } = view;
  const format = formatIn(language);
  const [today] = result.options;
  const shown = hasProposal ? result.options.at(-1) : today;
  if (today === undefined || shown === undefined) return undefined;
  const said = sortedStatements(tab, language);
  const fold = (name: PartName, title: string, body: Markup, count?: number) =>
    collapsedSection(`${id}-${name}-fold`, title, count, body);
  const acts = (button: Markup) => html`<p class="acts">${button}</p>`;
  const { rows, problem } = alternatives;
  const contents = {
    tools: html`${toolbar(choices, tab.todaysChoices, view)}${shortened && html`<span hidden data-shortened="${JSON.stringify(shortened)}"></span>`}`,
    status: hasProposal ? optionHeading(result, view) : todaysHeading(result, today, view),
    figures: optionFigures(today, shown, view),
    drawing: editablePicture(sheet, choices, tab.toPlace, view),
    tasks: taskList(designTasks(tab, shown, said.problems, view), view),
    table: fold(
      'table',
      format(hasProposal ? messages.full : messages.fullToday),
      html`${editChips(parts, language)}${optionsTable(result, language, { subtitles })}${statementList(said.others, 'also', view)}${acts(proposalButton('page', format(messages.page), view))}`,
    ),
    waits: waitsFold(tab, view),
    steps: hasProposal ? stepsFold(shown, said.steps, view) : undefined,
    alternatives: fold(
      'alternatives',
      format(messages.alternatives),
      html`<p>${format(messages.keepHint)}</p>${alternativeRows(rows, problem, view)}${acts(proposalButton('keep', format(messages.keep), view))}`,
      rows.length || undefined,
    ),
  };
  return html`${Object.entries(contents).map(([name, content]) => part(name as PartName, content, view))}`;
}

/** Returns only the part that the switches of *Follow one write* change. */
export function hopsPart(followed: FollowedRequest | undefined, view: View): Markup {
  return part('hops', followed && followedHops(followed, view), view);
}

/** These statements lead to a command, or stand in the fold on the waits. */
const replacedIds = ['write', 'plan', 'settle', 'hold-back', 'round-trip', 'waits'];

/** Sorts the statements into the proposal's problems, what belongs to its steps, and the others. */
function sortedStatements({ result, hasProposal, next }: DesignTab, language: Language) {
  const summary = compareSummary(result, language);
  const linesOf = (extent: 'page' | 'rest') => {
    const { why, todo, also, assumed } = composeScreen(summary, language, extent);
    return [...also, ...todo, ...why, ...assumed].filter(({ id }) => !replacedIds.includes(id));
  };
  const first = linesOf('page');
  const isCured = ({ edit }: ScreenLine) => next.some((one) => one.edit === edit);
  // The verdicts of today and of the alternatives belong to the table.
  const isProblem = (line: ScreenLine) =>
    isCured(line) ||
    (line.id !== 'trouble' &&
      line.id !== 'change-risk' &&
      (line.status !== undefined || line.id.startsWith('caveat-')));
  const problems = hasProposal ? first.filter(isProblem) : [];
  const folded = [...first, ...linesOf('rest')]
    .filter((line) => !problems.includes(line))
    .map((line) => ({ ...line, text: withEditsInWords(line.text, language) }));
  const isStep = ({ id }: ScreenLine) =>
    hasProposal && /^(?:note-(?!assumption)|change-risk|no-change)/.test(id);
  return { problems, steps: folded.filter(isStep), others: folded.filter((line) => !isStep(line)) };
}

function waitsFold(
  { result, hasProposal, network, followed, isQuick }: DesignTab,
  view: View,
): Markup | undefined {
  if (network === undefined && followed === undefined) return undefined;
  const { id, language } = view;
  const [measure] = hasProposal ? compareWaits(result, language) : [];
  return collapsedSection(
    `${id}-waits-fold`,
    formatIn(language)(messages.waits),
    undefined,
    html`${network && leaderPlaces(network, isQuick, view)}${measure && html`<p>${prose(measure)}</p>`}${hopsPart(followed, view)}${network && linkTraffic(network, view)}`,
  );
}

function stepsFold({ change }: ComparedOption, notes: readonly ScreenLine[], view: View): Markup {
  const format = formatIn(view.language);
  const count = change?.ok ? change.steps : 0;
  const title = format([messages.way, messages.oneStep][count] ?? messages.steps, { count });
  const button = proposalButton('steps', format(messages.changePlan), view);
  const plan = change
    ? html`<p class="acts"><span>${withColouredMarks(`${statusMarks[change.outcome.status]} ${changeText(change, view.language)}`)}</span>${button}</p>`
    : undefined;
  return collapsedSection(
    `${view.id}-steps-fold`,
    title,
    undefined,
    html`${plan}${statementList(notes, 'also', view)}`,
  );
}

/** Returns a chip for each part of the proposal, which takes it back. */
function editChips(parts: readonly ProposalPart[], language: Language): Markup | undefined {
  const chips = parts.map(({ key, title, problem }) => {
    const text = render(title, language);
    return html`<button type="button" class="edit${problem && ' misfit'}" data-drop="${key}" aria-label="${formatIn(language)(messages.takeBack, { title: text })}">${text}</button>`;
  });
  return chips.length > 0 ? html`<p class="edits">${chips}</p>` : undefined;
}

/** Returns the chips for another tab. An edit that does not fit says why. */
export function partChips(parts: readonly ProposalPart[], language: Language): Markup {
  return html`${editChips(parts, language)}${misfitsOf(parts, language).map(warningLine)}`;
}
