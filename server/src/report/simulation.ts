/** Draws one simulation in the *Failures* tab. */

import { abbreviatedList } from '#core/answers';
import { formatIn, joinList, type Language, printDuration, punctuation, tr, withTerms } from '#core/base';
import { type ClusterReport, instancesIn, type SimulateResult } from '#core/model';
import { type SummaryFigure, simulateSummary } from '#core/present';
import { chipRows } from './acts/chips';
import { withCaveatsFolded } from './caveats';
import { nodeNumbersById } from './choice';
import { timeline } from './course/timeline';
import { mistakeButton } from './findings';
import { type DownPart, editorRequestButton, type View } from './links';
import { html, type Markup, prose } from './markup';
import {
  collapsedSections,
  mergedSections,
  nestedList,
  nextSteps,
  valueMarkup,
  verdictHeading,
} from './summary';

const messages = {
  failure: tr('Failure of {failure}'),
  scenario: tr('Scenario {name}'),
  writes: tr('{time} of writes'),
  down: tr('Simulated as down:'),
  simulated: tr('Simulated: {what}'),
  real: tr('Down in the real cluster: {names}'),
  bringBack: tr('Bring back {domain}'),
};

/** Returns the section of a simulation: its headline with the bad news, its course in time, and the folded details. */
export function simulationSection(result: SimulateResult, cluster: ClusterReport, view: View): Markup {
  const { language } = view;
  const format = formatIn(language);
  const { scenario, failure, events } = result;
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
        : format(messages.failure, { failure: joinList(result.failedNames, language) });
  // `view.down` lists the failed parts. It is set only if the user builds the failure by clicking in the drawing.
  const buttons = [
    view.down && editorRequestButton('save', view),
    (['another', 'compare', 'clear'] as const).map((request) => editorRequestButton(request, view)),
  ];
  const summary = withCaveatsFolded(simulateSummary(result, { language, input: cluster.input }), view);
  const { outcome, explanation, figures, notes, next, sections } = summary;
  const troubles = notes.filter(({ status }) => status === 'failed' || status === 'warning');
  const mistakeNote = notes.find(({ source }) => source && source.path === result.mistake?.path);
  const otherNotes = notes.filter((note) => !troubles.includes(note) && note !== mistakeNote);
  const advice = {
    notes: nestedList(otherNotes, view, 'notes'),
    // The commands for a simulated failure can wait, unlike those for a real outage.
    next: html`${nextSteps(next, view, { foldsCommands: result.now === undefined })}${chipRows(view).shown}`,
  };
  const items = figures.map(({ label, ...value }) => ({
    ...value,
    text: label + punctuation(language).colon + value.text,
  }));
  const assumptions = sections.filter(({ id }) => id === 'assumptions');
  const details = sections
    .filter((section) => !assumptions.includes(section))
    .map((section) => (section.id === 'details' ? { ...section, items } : section));
  const heading =
    view.down === undefined
      ? html`<h3>${format(messages.simulated, { what: title ?? '' })}</h3>`
      : html`<h3 class="unseen">${title}</h3>`;
  return html`<div class="simulation" data-failure="${failure}" data-cluster="${cluster.id}">
<div class="toolbar">${heading}${buttons}</div>${view.down && downPartButtons(view.down, cluster, language)}
${verdictHeading(outcome)}${figureLine(figures, result, language)}${nestedList([...(explanation ? [explanation] : []), ...troubles], view, 'notes')}${mistakeLine(result, cluster, view)}
${timeline(result, cluster, advice, view)}${mergedSections(details, view)}${collapsedSections(assumptions, view)}</div>`;
}

/** Returns the mistake that causes the outage, with a link to its line and the button of its fix. */
function mistakeLine({ mistake }: SimulateResult, cluster: ClusterReport, view: View): Markup | undefined {
  if (mistake === undefined) return undefined;
  return html`<p class="mistake">${valueMarkup({ text: mistake.message, source: mistake }, view)} ${mistakeButton(mistake, cluster, view)}</p>`;
}

/**
 * Returns the figures in one line. The fourth is shown only with a mark. Only the first two keep their notes, but a time
 * always says what it assumes.
 */
function figureLine(
  figures: readonly SummaryFigure[],
  { timeAssumes }: SimulateResult,
  language: Language,
): Markup {
  const { colon, remark } = punctuation(language);
  const parts = figures
    .filter(({ status }, index) => index < 3 || status)
    .map(({ label, text, status, note }, index) => {
      const shownNote =
        index < 2 ? note : timeAssumes && note?.includes(timeAssumes) ? timeAssumes : undefined;
      return html`${index > 0 ? ' · ' : ''}<span class="unit">${label}${colon}</span><span class="value ${status}">${prose(text)}</span>${shownNote && prose(remark(shownNote))}`;
    });
  return html`<p class="figures">${parts}</p>`;
}

/** Returns a button for each part that is down, to bring that part back. The buttons are disabled outside an editor. */
function downPartButtons(
  parts: readonly DownPart[],
  { topology, survive }: ClusterReport,
  language: Language,
): Markup {
  const format = formatIn(language);
  const nodeNumbers = nodeNumbersById(instancesIn(topology));
  const buttons = parts.map(({ path, name: domain, ids }) => {
    const nodes = ids.flatMap((id) => nodeNumbers.get(id) ?? []).join(' ');
    return html` <button type="button" data-part-down="${path}" data-nodes="${nodes}" aria-label="${format(messages.bringBack, { domain })}" disabled>${withTerms(domain, language)}</button>`;
  });
  const reallyDownNote =
    survive?.down &&
    html` <span class="real">${format(messages.real, { names: abbreviatedList(survive.down, 3) })}</span>`;
  return html`<p class="down">${format(messages.down)}${buttons}${reallyDownNote}</p>`;
}
