/** This module draws the *Failures* tab, which shows either a simulation or what the cluster survives. */

import { tr, translate } from '#core/base';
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

const otherFailuresTitle = tr('Other failures');
const ratesLabel = tr('Estimate the outage of a year…');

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
  const [firstRun] = simulations;
  if (firstRun === undefined) {
    if (summary === undefined) return verdictHeading(fallbackHeadline);
    const lacksYear = summary.table !== undefined && (survive?.yearly?.outageMs ?? null) === null;
    const ratesButton = lacksYear
      ? actionButton({ kind: 'ask', keys: ['failures'] }, translate(ratesLabel, language), view)
      : undefined;
    const answer = answerScreen(summary, failuresView(cluster, view), {
      picture: html`${drawPresentState()}<p class="acts">${editorRequestButton('scenarios', view)}${ratesButton}</p>`,
    });
    return html`<div class="survival">${answer}</div>`;
  }
  const runSections = simulations.map((run, index) =>
    simulationSection(run, cluster, failuresView(cluster, { ...view, id: `${id}-run-${index + 1}` }, run)),
  );
  const otherFailuresSection =
    summary?.table &&
    collapsedSection(
      `${id}-others`,
      translate(otherFailuresTitle, language),
      undefined,
      tableBlock(summary.table, view, 'answer'),
    );
  return html`${comparedRun && comparisonSection([firstRun, comparedRun], view)}${runSections}${otherFailuresSection}`;
}
