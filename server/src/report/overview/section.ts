/** This module draws the *Overview* tab: one headline, five rows, the drawing, the assumptions and the purchase request. */

import { isEnough } from '#core/answers';
import { tr, translate } from '#core/base';
import { rankChips } from '#core/generate';
import type { ClusterReport } from '#core/model';
import { chipRows } from '../acts/chips';
import { copyButton } from '../command';
import type { View } from '../links';
import { html, type Markup, prose } from '../markup';
import { purchaseRequest } from '../purchase-request';
import { headline } from '../summary';
import { leadOf, type Outcomes } from './lead';
import { answerRows } from './rows';

const copyRequest = tr('Copy the purchase request');

export function overviewSection(
  cluster: ClusterReport,
  outcomes: Outcomes,
  drawing: Markup,
  view: View,
): Markup {
  const { language } = view;
  const { survive, chips = [] } = cluster;
  const size = cluster.size && isEnough(cluster.size.needs) !== undefined ? cluster.size : undefined;
  const { outcome, reason, button } = leadOf(cluster, outcomes, view);
  const ranked = rankChips(
    chips,
    [survive, size].flatMap((answer) => answer?.outcome.conditions ?? []),
    size ? ['capacity'] : [],
    size?.measureNext.map(({ key }) => key),
  );
  const request =
    size && copyButton(purchaseRequest(size, chips, language), translate(copyRequest, language), language);
  return html`<div class="overview">${button && html`<div class="actions">${button}</div>`}${headline(outcome)}${reason && html`<p class="about">${prose(reason)}</p>`}
${answerRows(cluster, outcomes, view)}${drawing}${chipRows({ ...view, chips: ranked }).shown}${request && html`<p class="acts">${request}</p>`}</div>`;
}
