/** Draws the fold of *Overview* that has every verdict, and the instances as a text version of the picture. */

import { isEnough, lacksCapacity } from '#core/answers';
import { tr, translate } from '#core/base';
import { type ClusterReport, instancesIn, type SizeResult, type TopologyNode } from '#core/model';
import { copyRequestLabel } from '../capacity/plan/parts';
import { copyButton } from '../command';
import { actionButton, placeLink, tabLink, type View } from '../links';
import { html, type Markup, prose } from '../markup';
import { purchaseRequest } from '../purchase-request';
import { instanceRoleName } from '../role-names';
import { collapsedSection, rowsContent } from '../screen/folds';
import { statusSign } from '../screen/heading';

const messages = {
  details: tr('Details'),
  instance: tr('Instance'),
  role: tr('Role'),
  location: tr('Location'),
  prices: tr('Add prices…'),
  pending: tr('What must still be bought'),
};

export function detailsFold(cluster: ClusterReport, view: View): Markup {
  const { id, language } = view;
  const { path, topology, survive, size, objectives = [] } = cluster;
  const goals = objectives
    .filter(({ key }) => key !== 'survive')
    .map((one) => ({ ...one, headline: one.sentence }));
  const verdicts = [survive?.outcome, size?.outcome, ...goals].map(
    (one) => one && html`<li>${statusSign(one.status)} ${prose(one.headline)}</li>`,
  );
  const heads = [messages.instance, messages.role, messages.location].map(
    (head) => html`<th scope="col">${translate(head, language)}</th>`,
  );
  const buttons =
    size && !view.isProposal ? html`<p class="acts">${purchaseButtons(size, cluster, view)}</p>` : undefined;
  const table = rowsContent(
    `${id}-details`,
    instancesIn(topology).length,
    view,
    () => html`<table><thead><tr>${heads}</tr></thead><tbody>${instanceRows(topology, view)}</tbody></table>`,
  );
  const body = html`<ul class="verdicts">${verdicts}</ul>${buttons}<p>${placeLink(path, { line: 0, character: 0 }, view, path)}</p>${table}`;
  return collapsedSection(`${id}-details`, translate(messages.details, language), undefined, body);
}

function purchaseButtons(
  size: SizeResult,
  { hasPendingOrder }: ClusterReport,
  view: View,
): (Markup | undefined)[] {
  const { language } = view;
  const hasPrices = size.costPerMonth !== null || size.oneTimeCost !== undefined;
  // The request for a shortage depends on the chosen option, so it is beside the options, and so is a pending order.
  const hasRequest = isEnough(size.needs) !== undefined && !lacksCapacity(size.outcome) && !hasPendingOrder;
  return [
    hasPrices
      ? undefined
      : actionButton({ kind: 'ask', keys: ['prices'] }, translate(messages.prices, language), view),
    hasPendingOrder ? tabLink('capacity', translate(messages.pending, language), view) : undefined,
    hasRequest
      ? copyButton(purchaseRequest(size, language), translate(copyRequestLabel, language), language)
      : undefined,
  ];
}

/**
 * Returns a row for each instance below a node of the location tree. `parentLocation` is the location of the
 * enclosing node.
 */
function instanceRows(node: TopologyNode, view: View, parentLocation = ''): Markup[] {
  const location = node.kind === 'label' ? (node.domains[0] ?? parentLocation) : parentLocation;
  return [
    ...node.instances.map(
      (instance) =>
        html`<tr><th scope="row">${placeLink(instance.path, instance.at, view, instance.id)}</th><td>${instanceRoleName(instance)}</td><td>${location}</td></tr>`,
    ),
    ...node.children.flatMap((child) => instanceRows(child, view, location)),
  ];
}
