/**
 * This module draws the parts of the *Capacity* tab that react to the controls of *What if* at once. The request
 * `regionwise/whatIf` draws them with the values that the user tries, and the editor swaps them into the page.
 */

import { formatIn, tr, translate } from '#core/base';
import type { ProposalPart, WhatIfResult } from '#core/commands';
import type { WhatIfControl } from '#core/generate';
import type { Budget } from '#core/model';
import { partChips } from '../compare/tab';
import type { View } from '../links';
import { html, type Markup, prose } from '../markup';
import { taskList } from '../screen/tasks';
import { mainBars } from './budgets';
import { controlPanel } from './controls';
import { figuresPart, nodeFigures, statusPart } from './heading';
import { remediesPart } from './plan/options';

const messages = {
  replace: tr('Replace them instead'),
  refused: tr('These values cannot be tried'),
  error: tr('New error: {message}'),
  warning: tr('New warning: {message}'),
  more: tr('Further new errors and warnings: {count}.'),
};

/** The maximum number of new findings shown. More would push the bars of the budgets off the screen. */
const maxShownFindings = 3;

/** `bars` stand in the place of the picture. Below another picture, `fold-bars` show the same beside the controls. */
const resultNames = ['figures', 'bars', 'fold-bars', 'hardware', 'findings'] as const;
type ResultName = (typeof resultNames)[number];

/** Returns the content of the fold *What if…*, whose parts an editor asks for. */
export function whatIfBody(view: View): Markup {
  const parts = (['hardware', 'findings', 'fold-bars'] as const).map((name) =>
    resultPart(name, undefined, view),
  );
  return html`${controlsPart([], view)}${remediesPart(undefined, view)}${parts}`;
}

/** Returns the chips of the edits from the tab *Design*, which count here too. */
export function editsPart(parts: readonly ProposalPart[], { id, language }: View): Markup {
  return html`<div class="design-edits" id="${id}-edits" data-part="edits">${partChips(
    parts.filter(({ key }) => typeof key === 'number'),
    language,
  )}</div>`;
}

export function barsPart(name: 'bars' | 'fold-bars', budgets: readonly Budget[], view: View): Markup {
  return resultPart(name, mainBars(budgets, view.language), view);
}

/** Returns only the bars, which the editor can request before the slower parts are ready. */
export function barsParts(budgets: readonly Budget[], view: View): Markup {
  return html`${barsPart('bars', budgets, view)}${barsPart('fold-bars', budgets, view)}`;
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
    // An `inert` part tells the page to keep its old content.
    const kept = resultNames.map((name) => resultPart(name, undefined, view, true));
    return html`${statusPart(refusal, view, 'tried')}${controlsPart(controls, view)}${kept}`;
  }
  const { isChanged, after, budgets, verdict, inPlace } = result;
  const origin = isChanged ? 'tried' : 'interim';
  const replaceButton =
    replacement &&
    html`<button type="button" class="act" data-replacement="${JSON.stringify(replacement)}">${translate(messages.replace, language)}</button>`;
  const hardware = inPlace ? html`<p class="acts"><span>${inPlace}</span>${replaceButton}</p>` : undefined;
  return html`${[
    hasHeadline ? statusPart(verdict, view, origin) : undefined,
    figuresPart(nodeFigures(after.size, language), view, origin),
    controlsPart(controls, view),
    resultPart('hardware', hardware, view),
    resultPart('findings', sideEffects(result, view), view),
    barsParts(budgets, view),
  ]}`;
}

function controlsPart(controls: readonly WhatIfControl[], view: View): Markup {
  return html`<div id="${view.id}-controls" data-part="controls">${controlPanel(controls, view)}</div>`;
}

function resultPart(name: ResultName, content: Markup | undefined, { id }: View, isInert = false): Markup {
  return html`<div class="tried-${name}" id="${id}-${name}" data-part="result"${isInert ? html` inert` : undefined}>${content}</div>`;
}

/** Returns the new findings, and the notes on what else the tried values change. */
function sideEffects({ findings, caveat, notes }: WhatIfResult, view: View): Markup {
  const format = formatIn(view.language);
  const tasks = findings.slice(0, maxShownFindings).map(({ severity, code, message }) => ({
    id: code,
    sign: severity === 'error' ? ('failed' as const) : ('warning' as const),
    text: prose(format(severity === 'error' ? messages.error : messages.warning, { message })),
  }));
  const count = findings.length - tasks.length;
  const items = [count > 0 && format(messages.more, { count }), caveat, ...notes].flatMap((text) =>
    text ? html`<li>${prose(text)}</li>` : [],
  );
  return html`${taskList(tasks, view)}${items.length > 0 ? html`<ul class="notes">${items}</ul>` : undefined}`;
}
