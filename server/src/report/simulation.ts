/** Draws one simulation in the *Failures* tab. */

import { formatIn, joinList, type Language, printDuration, punctuation, tr } from '#core/base';
import type { ClusterReport, SimulateResult } from '#core/model';
import { composeScreen, type SummaryFigure, simulateSummary } from '#core/present';
import { chipRows } from './acts/chips';
import { simulationSteps } from './course/cut-steps';
import { simulatedLine } from './course/switches';
import { timeline } from './course/timeline';
import { mistakeButton } from './findings';
import { editorRequestButton, type View } from './links';
import { html, type Markup, prose } from './markup';
import {
  collapsedSections,
  foldedRest,
  mergedSections,
  partBlock,
  reasonBlock,
  valueMarkup,
  verdictHeading,
} from './summary';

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
  const advice = {
    notes: screen.why.length > 0 ? partBlock(screen, 'why', view) : undefined,
    next: html`${simulationSteps(screen, result, view)}${partBlock(screen, 'also', view)}${partBlock(screen, 'assumed', view)}${chipRows(view).shown}`,
  };
  const rest = composeScreen(summary, language, 'rest');
  const assumptions = rest.sections.filter(({ id }) => id === 'assumptions');
  const details = rest.sections.filter((section) => !assumptions.includes(section));
  const heading =
    view.down === undefined
      ? html`<h3>${format(messages.simulated, { what: title ?? '' })}</h3>`
      : html`<h3 class="unseen">${title}</h3>`;
  return html`<div class="simulation" data-failure="${failure}" data-cluster="${cluster.id}">
<div class="toolbar">${heading}${buttons}</div>${view.down && simulatedLine(view.down, result, cluster, language)}
${verdictHeading(screen.outcome)}${reasonBlock(screen, view)}${figureLine(screen.figures, language)}${mistakeLine(result, cluster, view)}
${timeline(result, cluster, advice, view)}${foldedRest({ ...summary, sections: () => [] }, view)}${mergedSections(details, view)}${collapsedSections(assumptions, view)}</div>`;
}

/** Returns the mistake that causes the outage, with a link to its line and the button of its fix. */
function mistakeLine({ mistake }: SimulateResult, cluster: ClusterReport, view: View): Markup | undefined {
  if (mistake === undefined) return undefined;
  return html`<p class="mistake">${valueMarkup({ text: mistake.message, source: mistake }, view)} ${mistakeButton(mistake, cluster, view)}</p>`;
}

/** Returns the figures in one line, which leaves the height of the page to the picture. */
function figureLine(figures: readonly SummaryFigure[], language: Language): Markup {
  const { colon, remark } = punctuation(language);
  const parts = figures.map(
    ({ label, text, status, note }, index) =>
      html`${index > 0 ? ' · ' : ''}<span class="unit">${label}${colon}</span><span class="value ${status}">${prose(text)}</span>${note && prose(remark(note))}`,
  );
  return html`<p class="figures">${parts}</p>`;
}
