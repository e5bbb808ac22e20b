/**
 * This module draws the parts of the *Capacity* tab that react to the controls of *What if*. A report draws them with
 * the values of the files. The request `regionwise/whatIf` draws them with the values that the user tries, and the
 * editor swaps them into the page.
 */

import { formatIn, type Language, punctuation, type Template, tr, translate } from '#core/base';
import type { CapacityHeadline, ProposalPart, WhatIfResult } from '#core/commands';
import type { WhatIfControl } from '#core/generate';
import type { Budget, PurchasePlan, QuickSizeResult, SizeResult } from '#core/model';
import { roomSection } from '#core/present';
import { reviewSlot } from '../../protocol/import';
import { partChips } from '../compare/tab';
import type { View } from '../links';
import { html, type Markup, prose, trusted } from '../markup';
import { reasonBlocks } from '../screen/folds';
import { statusSign, verdictHeading } from '../screen/heading';
import { calculationSection, mainBars } from './budgets';
import { controlButtons, controlPanel } from './controls';
import { diskContentsBlock } from './disk-contents';
import { memoryRowsBlock } from './memory-rows';
import { memorySizesBlock } from './memory-sizes';
import { planPart, reasonsPart } from './plan/part';
import { remediesPart } from './remedies';
import { rolesTable } from './roles';
import { savingPart } from './saving';

const messages = {
  fills: tr('What fills the disks and the memory'),
  others: tr('Try other values'),
  replace: tr('Replace them instead'),
  refused: tr('These values cannot be tried'),
  error: tr('New error: {message}'),
  warning: tr('New warning: {message}'),
  more: tr('Further new errors and warnings: {count}.'),
};

/** The maximum number of new findings shown. More would push the bars of the budgets off the screen. */
const maxShownFindings = 3;

/** The parts that follow the controls. `roles` is the table of components, and `folds` is the collapsed calculation. */
const resultNames = ['hardware', 'findings', 'roles', 'bars', 'folds'] as const;
type Results = Partial<Record<(typeof resultNames)[number], Markup | undefined>>;

/** What the tab says about the files, whatever values are tried. */
export interface FilesContent {
  readonly verdict: CapacityHeadline;
  /** The chips, the main notes and the next steps, which stand below the plan. */
  readonly basis: Markup;
  readonly plan: PurchasePlan | undefined;
  /** The button that writes the advised settings for the memory. */
  readonly memoryFix: Markup | undefined;
}

/**
 * Returns the tab for the values in the files. A report saved to disk has no controls, because controls work only in
 * an editor. An editor requests the plan and the remedies later.
 */
export function capacityFrame(
  size: SizeResult,
  { verdict, basis, plan, memoryFix }: FilesContent,
  tab: View,
): Markup {
  const view = { ...tab, id: `${tab.id}-what-if` };
  const { id, language } = view;
  const results = sizingResults(size, [], view);
  const part = (name: keyof Results) => resultPart(name, results[name], view);
  // The page keeps the answered parts when the report is drawn again, but takes these blocks from the new report.
  const ofFiles = (name: string, content: Markup) =>
    html`<div id="${id}-${name}" data-of-files>${content}</div>`;
  const fold = (name: string, title: Template, isOpen: boolean, body: Markup) =>
    html`<details class="${name}" id="${id}-${name}"${isOpen ? html` open` : undefined}><summary>${translate(title, language)}</summary>${body}</details>`;
  // Large other files are a reason not to buy, so they stand before the plan.
  const contents = diskContentsBlock(size, tab);
  const hasOtherFiles = size.diskContents?.otherFiles === 'large';
  const { sentence, advice } = size.expected ?? {};
  const aged = [advice, sentence].filter(Boolean).join(punctuation(language).sentence);
  // A machine that lacks memory stands before the plan too, and one that has enough among the bars.
  const [machine] = size.memoryByProcess;
  const memory =
    machine &&
    html`<div class="of-today">${memoryRowsBlock(machine, tab, machine.advice ? memoryFix : undefined)}</div>`;
  const lead = ofFiles(
    'lead',
    html`${tab.hrefOf ? undefined : trusted(`${reviewSlot}</div>`)}${aged && html`<p class="note aged of-today">${aged}</p>`}${hasOtherFiles ? contents : undefined}${machine?.advice ? memory : undefined}`,
  );
  // Without a workload, the limits stand below the table of roles, and follow the controls.
  const limits = size.holdings ? [] : reasonBlocks(roomSection(size, language), tab);
  const more = html`${machine?.advice ? undefined : memory}${hasOtherFiles ? undefined : contents}${memorySizesBlock(size, tab)}<div class="of-today">${limits}</div>`;
  // The folds are open if the plan has nothing to show, or if the verdict is about something else than the nodes.
  const hasNoPlan = size.curve === null && size.additions.length === 0;
  const explainsVerdict = size.outcome.status !== 'ok' && size.additions.length === 0;
  const fills = fold(
    'fills',
    messages.fills,
    hasNoPlan || explainsVerdict,
    html`${part('roles')}${part('bars')}${ofFiles('more', more)}${part('folds')}`,
  );
  const status = statusPart(verdict, view);
  const planned = html`${planPart(plan, view)}${savingPart(size.saving, view)}${ofFiles('basis', basis)}`;
  if (tab.hrefOf !== undefined)
    return html`${status}${lead}${planned}${size.remedies.length > 1 ? remediesPart(size, view) : undefined}${reasonsPart(plan, view)}${fills}`;
  const others = fold(
    'others',
    messages.others,
    hasNoPlan,
    html`${controlsPart([], view)}${part('hardware')}${part('findings')}${remediesPart(undefined, view)}`,
  );
  return html`<div class="what-if${hasNoPlan ? '' : ' planned'}" id="${id}" data-inputs data-cluster="${tab.cluster}"><header>${controlButtons(view)}${status}</header>${lead}${editsPart([], view)}${planned}${reasonsPart(undefined, view)}${others}${fills}</div>`;
}

/** Returns the chips of the edits from the tab *Design*, which count here too. */
export function editsPart(parts: readonly ProposalPart[], { id, language }: View): Markup {
  return html`<div class="design-edits" id="${id}-edits" data-part="edits">${partChips(
    parts.filter(({ key }) => typeof key === 'number'),
    language,
  )}</div>`;
}

/** Returns only the bars, which the editor can request before the slower parts are ready. */
export function barsPart(budgets: readonly Budget[], view: View): Markup {
  return resultPart('bars', mainBars(budgets, view.language), view);
}

/**
 * Returns all parts for the tried values. If `result` is a string, it is an error message. The old results then stay,
 * marked as stale. `replacement` has the edits that buy new machines instead of resizing today's.
 * Without `hasHeadline`, the page keeps its headline.
 */
export function whatIfParts(
  controls: readonly WhatIfControl[],
  result: WhatIfResult | string,
  view: View,
  {
    replacement,
    hasHeadline = true,
  }: { replacement?: readonly string[] | undefined; hasHeadline?: boolean } = {},
): Markup {
  const { language } = view;
  if (typeof result === 'string') {
    const refusal = {
      status: 'failed',
      headline: translate(messages.refused, language),
      about: result,
    } as const;
    return html`${statusPart(refusal, view)}${controlsPart(controls, view)}${resultParts(undefined, view)}`;
  }
  const { isChanged, after, budgets, verdict, notes, inPlace } = result;
  const replaceButton =
    replacement &&
    html`<button type="button" class="act" data-replacement="${JSON.stringify(replacement)}">${translate(messages.replace, language)}</button>`;
  const results = {
    ...sizingResults(after.size, notes, view),
    hardware: inPlace ? html`<p class="acts"><span>${inPlace}</span>${replaceButton}</p>` : undefined,
    findings: newFindings(result, language),
    bars: mainBars(budgets, language),
  };
  return html`${hasHeadline ? statusPart(verdict, view, isChanged) : undefined}${controlsPart(controls, view)}${resultParts(results, view)}`;
}

/** Returns the result parts for a sizing. */
function sizingResults(size: QuickSizeResult, notes: readonly string[], view: View): Results {
  const folds = calculationSection(size, notes, view);
  return {
    roles: html`${rolesTable(size, view)}${size.holdings && reasonBlocks(roomSection(size, view.language), view)}`,
    bars: mainBars(size.budgetsToday, view.language),
    folds,
  };
}

export function statusPart(verdict: CapacityHeadline, { id }: View, isTried = false): Markup {
  return html`<div id="${id}-status" role="status" data-part="status">${verdictHeading(verdict)}<p class="about${isTried ? ' tried' : ''}">${prose(verdict.about)}</p></div>`;
}

function controlsPart(controls: readonly WhatIfControl[], view: View): Markup {
  return html`<div id="${view.id}-controls" data-part="controls">${controlPanel(controls, view)}</div>`;
}

/**
 * Returns the result parts. Without `results`, each part is empty and marked `inert`, which tells the page to keep that
 * part's old content.
 */
function resultParts(results: Results | undefined, view: View): Markup[] {
  return resultNames.map((name) => resultPart(name, results?.[name], view, results === undefined));
}

function resultPart(name: keyof Results, content: Markup | undefined, { id }: View, isInert = false): Markup {
  return html`<div class="tried-${name}" id="${id}-${name}" data-part="result"${isInert ? html` inert` : undefined}>${content}</div>`;
}

function newFindings({ findings, caveat }: WhatIfResult, language: Language): Markup {
  const format = formatIn(language);
  const lines = findings
    .slice(0, maxShownFindings)
    .map(({ severity, message }) =>
      severity === 'error'
        ? html`<p>${statusSign('failed')}<span>${prose(format(messages.error, { message }))}</span></p>`
        : html`<p>${statusSign('warning')}<span>${prose(format(messages.warning, { message }))}</span></p>`,
    );
  const hiddenCount = findings.length - lines.length;
  return html`${caveat && html`<p class="note">${prose(caveat)}</p>`}${lines}${hiddenCount > 0 ? html`<p class="note">${format(messages.more, { count: hiddenCount })}</p>` : undefined}`;
}
