/** Draws one simulation in the *Failures* tab. */

import { type ClusterReport, colourOf, type SimulateResult } from '#core/model';
import { composeScreen, simulateSummary } from '#core/present';
import { simulationControls } from './course/switches';
import { simulationTasks } from './course/tasks';
import { timeline } from './course/timeline';
import type { View } from './links';
import { html, type Markup } from './markup';
import { answerFolds, screenHeading } from './screen/answer';
import { figureRow } from './screen/figures';
import { firstScreen } from './screen/first-screen';

/** Returns the first screen of a simulation. `otherFailures` is the fold on what else the cluster survives. */
export function simulationSection(
  result: SimulateResult,
  cluster: ClusterReport,
  view: View,
  otherFailures?: Markup,
): Markup {
  const { language } = view;
  const summary = simulateSummary(result, { language, input: cluster.input });
  const { tasks, screen, rest } = simulationTasks(
    { screen: composeScreen(summary, language, 'page'), rest: composeScreen(summary, language, 'rest') },
    result,
    cluster,
    view,
  );
  const { attributes, picture, folds } = timeline(result, cluster, view);
  const [why, ...lastFolds] = answerFolds(screen, rest, view);
  const body = firstScreen({
    controls: simulationControls(result, cluster, view),
    heading: screenHeading(screen, view),
    figures: figureRow(screen.keyFigures, view),
    picture,
    tasks,
    folds: [why, ...folds, otherFailures, ...lastFolds],
  });
  return html`<div class="simulation" data-failure="${result.failure}" data-cluster="${cluster.id}" data-colour="${colourOf(result)}"><div ${attributes}>${body}</div></div>`;
}
