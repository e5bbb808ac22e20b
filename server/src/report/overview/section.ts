/** Draws the *Overview* tab: the worst verdict, the main figures, the cluster and everything that is to be done. */

import { translate } from '#core/base';
import { rankChips } from '#core/generate';
import type { ClusterReport } from '#core/model';
import { composeScreen, overviewSummary } from '#core/present';
import { findingsFold } from '../findings';
import type { View } from '../links';
import type { Markup } from '../markup';
import { oddStoresBlock, whyTitle } from '../odd-stores/section';
import { assumptionsFold, screenHeading } from '../screen/answer';
import { figureRow } from '../screen/figures';
import { firstScreen } from '../screen/first-screen';
import { collapsedSection } from '../screen/folds';
import { taskList } from '../screen/tasks';
import { billFold } from './bill';
import { detailsFold } from './details';
import { overviewTasks } from './tasks';

/** Returns the tab. With `opensFindings`, the fold of the findings is open. */
export function overviewSection(cluster: ClusterReport, picture: Markup, view: View): Markup {
  const { id, language } = view;
  const { survive, size, why, chips = [] } = cluster;
  const screen = composeScreen(overviewSummary(cluster, language), language, 'page');
  // A chip ranks higher if a verdict rests on its assumption, or if sizing advises measuring its value next.
  const own = {
    ...view,
    chips: rankChips(
      chips,
      [survive, size].flatMap((answer) => answer?.outcome.conditions ?? []),
      size?.holdings ? [] : ['capacity'],
      size?.measureNext.map(({ key }) => key),
    ),
  };
  const assumptions = survive && [{ id: 'assumptions', title: '', items: survive.assumptions }];
  return firstScreen({
    heading: screenHeading(screen, view),
    figures: figureRow(screen.keyFigures, view),
    picture,
    tasks: taskList(overviewTasks(screen, cluster, own), view),
    folds: [
      findingsFold([cluster.file, ...cluster.otherFiles], view),
      why && !view.isProposal
        ? collapsedSection(
            `${id}-stores`,
            translate(whyTitle, language),
            undefined,
            oddStoresBlock(why, view),
          )
        : undefined,
      size && billFold(size, view),
      detailsFold(cluster, view),
      assumptionsFold([], assumptions ?? [], own),
    ],
  });
}
