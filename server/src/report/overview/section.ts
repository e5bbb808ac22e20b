/**
 * Draws the *Overview* tab: one headline, up to five rows of answers, the cluster's drawing, its odd stores, the assumptions and
 * the purchase request.
 */

import { isEnough, lacksCapacity } from '#core/answers';
import { tr, translate } from '#core/base';
import { rankChips } from '#core/generate';
import type { ClusterReport } from '#core/model';
import { chipRows } from '../acts/chips';
import { copyRequestLabel } from '../capacity/plan/part';
import { copyButton } from '../command';
import { tabLink, type View } from '../links';
import { html, type Markup, prose } from '../markup';
import { oddStoresBlock } from '../odd-stores/section';
import { purchaseRequest } from '../purchase-request';
import { verdictHeading } from '../screen/heading';
import { nextStepTask, taskList } from '../screen/tasks';
import { withoutAdvice } from '../sentences';
import { leadOf, type TabHeadlines } from './lead';
import { answerRows } from './rows';

const pendingLabel = tr('What must still be bought');
const remediesLabel = tr('Options and the purchase request');

export function overviewSection(
  cluster: ClusterReport,
  outcomes: TabHeadlines,
  drawing: Markup,
  view: View,
): Markup {
  const { language } = view;
  const { survive, chips = [] } = cluster;
  // Ignore the sizing if the load is unknown, in which case `isEnough` returns undefined.
  const size = cluster.size && isEnough(cluster.size.needs) !== undefined ? cluster.size : undefined;
  const { outcome, reason, button } = leadOf(cluster, outcomes, view);
  // A chip ranks higher if a verdict rests on its assumption, or if sizing advises measuring its value next.
  const rankedChips = rankChips(
    chips,
    [survive, size].flatMap((answer) => answer?.outcome.conditions ?? []),
    size ? ['capacity'] : [],
    size?.measureNext.map(({ key }) => key),
  );
  const copyRequestButton =
    size &&
    // The request for a shortage depends on the chosen remedy, so it is beside the remedies, and so is a pending order.
    (lacksCapacity(size.outcome) || cluster.hasPendingOrder
      ? tabLink(
          'capacity',
          translate(lacksCapacity(size.outcome) ? remediesLabel : pendingLabel, language),
          view,
        )
      : copyButton(purchaseRequest(size, language), translate(copyRequestLabel, language), language));
  return html`<div class="overview">${button && html`<div class="actions">${button}</div>`}${verdictHeading(outcome)}${reason && html`<p class="about">${prose(view.hrefOf ? reason : withoutAdvice(reason))}</p>`}
${cluster.restart && taskList([nextStepTask('restart', cluster.restart, view)], { ...view, id: `${view.id}-restart` })}${answerRows(cluster, outcomes, view)}${drawing}${cluster.why && !view.isProposal ? oddStoresBlock(cluster.why, view) : undefined}${chipRows({ ...view, chips: rankedChips }).shown}${copyRequestButton && !view.isProposal ? html`<p class="acts">${copyRequestButton}</p>` : undefined}</div>`;
}
