/** Draws the next steps for a cut in the network: what to do now, and what would have helped beforehand. */

import { formatIn, tr } from '#core/base';
import type { NextStep, SimulateResult } from '#core/model';
import { commandBlocks } from '../command';
import type { View } from '../links';
import { html, type Markup, prose } from '../markup';
import { nextSteps } from '../summary';

const messages = {
  now: tr('Now'),
  beforehand: tr('Beforehand'),
  simulate: tr('Simulate that'),
};

export const cutStepsStyle = `
.cut-steps { display: grid; grid-template-columns: auto 1fr; gap: 8px 20px; align-items: baseline; }
.cut-steps dt { color: var(--link); font-weight: 600; }
.cut-steps dd { min-width: 0; margin: 0; }
@media (width <= 480px) { .cut-steps { grid-template-columns: 1fr; gap: 2px; } }`;

/** Returns the steps of a simulation. Those that say when they are due stay in view, in the order of the answer. */
export function simulationSteps(
  steps: readonly NextStep[],
  { now, scenario }: SimulateResult,
  view: View,
): Markup {
  const format = formatIn(view.language);
  const rows = steps.flatMap(({ when, title, unless, commands, edit }) => {
    if (when === undefined) return [];
    const button =
      // A scenario names its own files, so it cannot run on a proposal.
      edit !== undefined && view.hrefOf === undefined && scenario === undefined
        ? html` <button type="button" class="act" data-try-edit="${edit}" data-cluster="${view.cluster}">${format(messages.simulate)}</button>`
        : commandBlocks(commands, view.language);
    return html`<dt>${format(messages[when])}</dt><dd>${prose(title)}${unless && html` ${prose(unless)}`}${button}</dd>`;
  });
  const forCut = rows.length === 0 ? undefined : html`<dl class="next cut-steps">${rows}</dl>`;
  const others = steps.filter(({ when }) => when === undefined);
  // The commands for a simulated failure can wait, unlike those for a real outage.
  const forNodes = nextSteps(others, view, { foldsCommands: now === undefined });
  return steps[0]?.when === undefined ? html`${forNodes}${forCut}` : html`${forCut}${forNodes}`;
}
