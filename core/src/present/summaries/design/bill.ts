/**
 * Builds the parts of a design's summary that go beyond its machines: the other costs, when to buy, and what TiFlash
 * caches.
 */

import { formatIn, type Language, tr } from '../../../base/messages/message';
import { joinList, punctuation } from '../../../base/messages/punctuation';
import { printShare } from '../../../base/units/print';
import type { Design, DesignPurchase } from '../../../model/results/design-result';
import { countedName } from '../../../model/sizing/components';
import { serviceCosts } from '../service-costs';

/** The sentence that says where the prices come from. */
export const priceSourceText = tr('{what} prices: {terms}, {date}, from {source}');

const messages = {
  nodes: tr('{count} {name}'),
  now: tr('Buy {nodes} now.'),
  nothingNow: tr('Buy nothing now.'),
  step: tr('{nodes} before month {month}'),
  later: tr('{now} Add {steps}.'),
  unmeasured: tr('You can also buy in steps without measuring. {steps}'),
  cache: tr(
    'The Compute Nodes can cache {share} of TiFlash’s data. Queries read the rest from S3, which is slower.',
  ),
  hotCache: tr('The Compute Nodes can cache {share} of TiFlash’s data, and {hot} of the hot data.'),
  allCached: tr('The Compute Nodes can cache all of TiFlash’s data.'),
};

/** Returns a sentence for each item of the bill whose cost is uncertain. */
export function costRangeNotes(design: Design, language: Language): string[] {
  return serviceCosts(design, formatIn(language)).flatMap(({ range }) => range || []);
}

/** Returns a sentence on what to buy in which month, or none if everything is bought at once. */
export function purchaseNotes(
  { purchases: [firstPurchase, ...laterPurchases], firstLoad }: Design,
  language: Language,
): string[] {
  if (firstPurchase === undefined || laterPurchases.length === 0) return [];
  const format = formatIn(language);
  const addedNodesText = ({ nodes }: DesignPurchase) =>
    joinList(
      nodes
        .filter((group) => group.added > 0)
        .map(({ component, added: count }) =>
          format(messages.nodes, { count, name: countedName(component, count) }),
        ),
      language,
    );
  const nodes = addedNodesText(firstPurchase);
  const nowTemplate = nodes === '' ? messages.nothingNow : messages.now;
  const steps = laterPurchases.map((purchase) =>
    format(messages.step, { nodes: addedNodesText(purchase), month: purchase.month }),
  );
  const sentences = format(messages.later, {
    now: format(nowTemplate, { nodes }),
    steps: steps.join(punctuation(language).semicolon),
  });
  return [firstLoad ? format(messages.unmeasured, { steps: sentences }) : sentences];
}

/** Returns the sentence on what the Compute Nodes cache, or none without them. */
export function cacheNotes({ computeCache }: Design, language: Language): string[] {
  if (computeCache === undefined) return [];
  const { share, hotShare } = computeCache;
  const template = share >= 1 ? messages.allCached : hotShare === null ? messages.cache : messages.hotCache;
  return [formatIn(language)(template, { share: printShare(share), hot: printShare(hotShare ?? 0) })];
}
