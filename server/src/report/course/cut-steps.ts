/** Draws the next steps for a cut in the network: what to do now, and what would have helped beforehand. */

import { formatIn, tr } from '#core/base';
import type { SimulateResult } from '#core/model';
import type { Screen } from '#core/present';
import { commandBlocks } from '../command';
import type { View } from '../links';
import { html, type Markup, prose } from '../markup';
import { stepTasks, taskList } from '../screen/tasks';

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
export function simulationSteps(screen: Screen, { scenario }: SimulateResult, view: View): Markup {
  const format = formatIn(view.language);
  const rows = screen.todo.flatMap(({ text, step }) => {
    const { when, commands = [], edit } = step ?? {};
    if (when === undefined) return [];
    const button =
      // A scenario names its own files, so it cannot run on a proposal.
      edit !== undefined && view.hrefOf === undefined && scenario === undefined
        ? html` <button type="button" class="act" data-try-edit="${edit}" data-cluster="${view.cluster}">${format(messages.simulate)}</button>`
        : commandBlocks(commands, view.language);
    return html`<dt>${format(messages[when])}</dt><dd>${prose(text)}${button}</dd>`;
  });
  const forCut = rows.length === 0 ? undefined : html`<dl class="next cut-steps">${rows}</dl>`;
  const todo = screen.todo.filter(({ step }) => step?.when === undefined);
  const forNodes = todo.length === 0 ? undefined : taskList(stepTasks(todo, view), view);
  return todo[0] === screen.todo[0] ? html`${forNodes}${forCut}` : html`${forCut}${forNodes}`;
}
