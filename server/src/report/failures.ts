/** This module draws the *Failures* tab, which shows either a simulation or what the cluster survives. */

import { tr, translate } from '#core/base';
import type { ClusterReport, Headline } from '#core/model';
import { surviveSummary } from '#core/present';
import { failuresView } from './acts/views';
import { withCaveatsFolded } from './caveats';
import { comparisonSection } from './comparison';
import { askButton, type View } from './links';
import { html, type Markup } from './markup';
import { simulationSection } from './simulation';
import { fold, headline, summaryBlock, tableBlock } from './summary';

const otherFailures = tr('Other failures');

/** Returns the tab. `outcome` is its headline if the cluster has no answer, and `draw` draws the cluster's present state. */
export function failuresSection(
  cluster: ClusterReport,
  outcome: Headline,
  view: View,
  draw: () => Markup,
): Markup {
  const { id, language } = view;
  const { survive, simulations = [], compared, input } = cluster;
  const summary = survive && surviveSummary(survive, { language, input });
  const [first] = simulations;
  if (first === undefined) {
    if (summary === undefined) return headline(outcome);
    const answer = summaryBlock(withCaveatsFolded(summary, view), failuresView(cluster, view), draw());
    return html`<div class="survival"><div class="actions">${askButton('scenarios', language)}</div>${answer}</div>`;
  }
  const runs = simulations.map((run, at) =>
    simulationSection(run, cluster, failuresView(cluster, { ...view, id: `${id}-run-${at + 1}` }, run)),
  );
  const others =
    summary?.table &&
    fold(
      `${id}-others`,
      translate(otherFailures, language),
      undefined,
      tableBlock(summary.table, view, 'answer'),
    );
  return html`${compared && comparisonSection([first, compared], view)}${runs}${others}`;
}
