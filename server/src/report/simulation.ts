/** Draws one simulation in the *Failures* tab. */

import { formatIn, joinList, printDuration, tr } from '#core/base';
import type { ClusterReport, SimulateResult } from '#core/model';
import { composeScreen, simulateSummary } from '#core/present';
import { simulationSteps } from './course/cut-steps';
import { simulatedLine } from './course/switches';
import { timeline } from './course/timeline';
import { mistakeButton } from './findings';
import { editorRequestButton, type View } from './links';
import { html, type Markup } from './markup';
import { answerFolds, screenHeading } from './screen/answer';
import { figureRow } from './screen/figures';
import { valueMarkup } from './screen/values';

const messages = {
  failure: tr('Failure of {failure}'),
  scenario: tr('Scenario {name}'),
  writes: tr('{time} of writes'),
  simulated: tr('Simulated: {what}'),
};

/** Returns the section of a simulation: its headline with the bad news, its course in time, and the folded details. */
export function simulationSection(result: SimulateResult, cluster: ClusterReport, view: View): Markup {
  const { language } = view;
  const format = formatIn(language);
  const { scenario, failure, events, cut } = result;
  const scenarioName = scenario?.split('/').at(-1);
  // The title names the scenario, or else the failure. Without either, it gives the duration of the writes, or the
  // name of the first event.
  const title =
    scenarioName !== undefined
      ? format(messages.scenario, { name: scenarioName })
      : failure === ''
        ? result.writes === undefined
          ? events[0]?.name
          : format(messages.writes, { time: printDuration(result.horizonMs) })
        : (cut?.title ?? format(messages.failure, { failure: joinList(result.failedNames, language) }));
  // `view.down` lists the failed parts. It is set only if the user builds the failure by clicking in the drawing.
  const buttons = [
    view.down && editorRequestButton('save', view),
    (['another', 'compare', 'clear'] as const).map((request) => editorRequestButton(request, view)),
  ];
  const summary = simulateSummary(result, { language, input: cluster.input });
  const whole = composeScreen(summary, language, 'page');
  // The mistake has a line of its own, with the button of its fix.
  const screen = { ...whole, why: whole.why.filter(({ id }) => id !== 'mistake') };
  const advice = { notes: undefined, next: html`${simulationSteps(screen, result, view)}` };
  const rest = composeScreen(summary, language, 'rest');
  const heading =
    view.down === undefined
      ? html`<h3>${format(messages.simulated, { what: title ?? '' })}</h3>`
      : html`<h3 class="unseen">${title}</h3>`;
  return html`<div class="simulation" data-failure="${failure}" data-cluster="${cluster.id}">
<div class="toolbar">${heading}${buttons}</div>${view.down && simulatedLine(view.down, result, cluster, language)}
${screenHeading(screen, view)}${figureRow(screen.keyFigures, view)}${mistakeLine(result, cluster, view)}
${timeline(result, cluster, advice, view)}${answerFolds(screen, rest, view)}</div>`;
}

/** Returns the mistake that causes the outage, with a link to its line and the button of its fix. */
function mistakeLine({ mistake }: SimulateResult, cluster: ClusterReport, view: View): Markup | undefined {
  if (mistake === undefined) return undefined;
  return html`<p class="mistake">${valueMarkup({ text: mistake.message, source: mistake }, view)} ${mistakeButton(mistake, cluster, view)}</p>`;
}
