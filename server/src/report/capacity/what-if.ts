/**
 * This module draws the parts of the *Capacity* tab that react to the controls of *What if*. A report draws them with
 * the values of the files. The request `regionwise/whatIf` draws them with the values that the user tries, and the
 * editor swaps them into the page.
 */

import { lacksCapacity } from '#core/answers';
import { formatIn, type Language, tr, translate } from '#core/base';
import type { CapacityHeadline, ProposalPart, WhatIfResult } from '#core/commands';
import type { WhatIfControl } from '#core/generate';
import type { Budget, QuickSizeResult, SizeResult } from '#core/model';
import { roomSection, type Value } from '#core/present';
import { partChips } from '../compare/tab';
import type { View } from '../links';
import { html, type Markup, prose } from '../markup';
import { reasonBlocks, statusSign, verdictHeading } from '../summary';
import { calculationSection, mainBars } from './budgets';
import { controlButtons, controlPanel } from './controls';
import { limitChartBlock } from './curve';
import { diskContentsBlock } from './disk-contents';
import { memorySizesBlock } from './memory-sizes';
import { remediesPart } from './remedies';
import { rolesTable } from './roles';

const messages = {
  others: tr('Try other values'),
  replace: tr('Replace them instead'),
  refused: tr('These values cannot be tried'),
  error: tr('New error: {message}'),
  warning: tr('New warning: {message}'),
  more: tr('Further new errors and warnings: {count}.'),
};

/** The maximum number of new findings shown. More would push the bars of the budgets off the screen. */
const maxShownFindings = 3;

/**
 * The parts below the controls, from top to bottom. `roles` is the table of components, and `folds` is the collapsed
 * calculation.
 */
const resultNames = ['hardware', 'findings', 'roles', 'bars', 'curve', 'folds'] as const;
type Results = Partial<Record<(typeof resultNames)[number], Markup | undefined>>;

/**
 * Returns the parts for the values in the files. A report saved to disk has no controls, because controls work only in
 * an editor.
 */
export function capacityFrame(
  verdict: CapacityHeadline,
  size: SizeResult,
  notes: readonly Value[],
  view: View,
): Markup {
  const whatIfView = { ...view, id: `${view.id}-what-if` };
  const parts = resultParts(sizingResults(size, null, [], whatIfView), whatIfView);
  // The sizes of memory come first if they explain the limit, and otherwise before the collapsed calculation.
  const at = size.memoryBasis?.readsSetLimit ? 0 : resultNames.indexOf('folds');
  // Without a workload, the limits stand below the table of roles, and follow the controls.
  const limits = size.holdings ? [] : reasonBlocks(roomSection(size, view.language), view);
  const results = html`${parts.slice(0, at)}${memorySizesBlock(size, view)}${parts.slice(at, -1)}<div class="of-today">${limits}</div>${parts.slice(-1)}`;
  const status = html`${statusPart(verdict, whatIfView)}${notes.map(({ text }) => html`<p class="note of-today">${prose(text)}</p>`)}`;
  const contents = diskContentsBlock(size, view);
  const isSavedPage = view.hrefOf !== undefined;
  if (isSavedPage) return html`${status}${contents}${remediesPart(size, whatIfView)}${results}`;
  // With a shortage, the remedies come first and the controls are folded. An editor requests the remedies later.
  const panel = controlsPart([], whatIfView);
  const controls = lacksCapacity(size.outcome)
    ? html`<details id="${whatIfView.id}-others"><summary>${translate(messages.others, view.language)}</summary>${panel}</details>`
    : panel;
  return html`<div class="what-if" id="${whatIfView.id}" data-inputs data-cluster="${view.cluster}"><header>${controlButtons(whatIfView)}${status}</header>${contents}${editsPart([], whatIfView)}${remediesPart(size.saving ? size : undefined, whatIfView)}${controls}${results}</div>`;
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
 */
export function whatIfParts(
  controls: readonly WhatIfControl[],
  result: WhatIfResult | string,
  view: View,
  replacement?: readonly string[],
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
  const { isChanged, before, after, budgets, verdict, notes, inPlace } = result;
  const replaceButton =
    replacement &&
    html`<button type="button" class="act" data-replacement="${JSON.stringify(replacement)}">${translate(messages.replace, language)}</button>`;
  const results = {
    ...sizingResults(after.size, isChanged ? before.size : null, notes, view),
    hardware: inPlace ? html`<p class="acts"><span>${inPlace}</span>${replaceButton}</p>` : undefined,
    findings: newFindings(result, language),
    bars: mainBars(budgets, language),
  };
  return html`${statusPart(verdict, view, isChanged)}${controlsPart(controls, view)}${resultParts(results, view)}`;
}

/** Returns the result parts for a sizing. `filesSize` is the sizing with the values of the files, for comparison. */
function sizingResults(
  size: QuickSizeResult,
  filesSize: QuickSizeResult | null,
  notes: readonly string[],
  view: View,
): Results {
  const folds = calculationSection(size, notes, view);
  return {
    roles: html`${rolesTable(size, view)}${size.holdings && reasonBlocks(roomSection(size, view.language), view)}`,
    bars: mainBars(size.budgetsToday, view.language),
    curve: limitChartBlock(size, filesSize, view.language),
    folds,
  };
}

function statusPart(verdict: CapacityHeadline, { id }: View, isTried = false): Markup {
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
