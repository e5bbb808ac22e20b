/** This module draws the *Failures* tab, which shows either a simulation or what the cluster survives. */

import { formatIn, tr } from '#core/base';
import type { ClusterReport, Headline } from '#core/model';
import { surviveSummary } from '#core/present';
import { failuresView } from './acts/views';
import { comparisonSection } from './comparison';
import { actionButton, editorRequestButton, type View } from './links';
import { html, type Markup } from './markup';
import { answerScreen } from './screen/answer';
import { collapsedSection } from './screen/folds';
import { verdictHeading } from './screen/heading';
import { tableBlock } from './screen/values';
import { simulationSection } from './simulation';

const messages = {
  levels: tr('Every kind of failure'),
  others: tr('Other failures'),
  none: tr('Nothing is simulated.'),
  rates: tr('Estimate a year’s outage…'),
};

/**
 * Returns the tab. `fallbackHeadline` is shown if the cluster has no answer, and `drawPresentState` draws the cluster
 * without a simulated failure.
 */
export function failuresSection(
  cluster: ClusterReport,
  fallbackHeadline: Headline,
  view: View,
  drawPresentState: () => Markup,
): Markup {
  const { id, language } = view;
  const { survive, simulations = [], compared: comparedRun, input } = cluster;
  const summary = survive && surviveSummary(survive, { language, input, downtime: cluster.downtime });
  const format = formatIn(language);
  const [firstRun] = simulations;
  const levels =
    summary?.table &&
    collapsedSection(
      `${id}-others`,
      format(firstRun ? messages.others : messages.levels),
      undefined,
      tableBlock(summary.table, view, 'answer'),
    );
  if (firstRun === undefined) {
    if (summary === undefined) return verdictHeading(fallbackHeadline);
    const lacksYear = summary.table !== undefined && (survive?.yearly?.outageMs ?? null) === null;
    const ratesButton = lacksYear
      ? actionButton({ kind: 'ask', keys: ['failures'] }, format(messages.rates), view, 'again')
      : undefined;
    // The line of controls keeps the picture where a simulation has it.
    const controls = html`<p class="run">${format(messages.none)}</p>${editorRequestButton('scenarios', view)}${editorRequestButton('maintenance', view)}<span class="run-acts">${ratesButton}</span>`;
    const answer = answerScreen({ ...summary, table: undefined }, failuresView(cluster, view), {
      controls: view.hrefOf === undefined ? controls : undefined,
      picture: drawPresentState(),
      folds: [levels],
    });
    return html`<div class="survival">${answer}</div>`;
  }
  const runSections = simulations.map((run, index) =>
    simulationSection(
      run,
      cluster,
      failuresView(cluster, { ...view, id: `${id}-run-${index + 1}` }, run),
      index === 0 ? levels : undefined,
    ),
  );
  return html`${comparedRun && comparisonSection([firstRun, comparedRun], view)}${runSections}`;
}
