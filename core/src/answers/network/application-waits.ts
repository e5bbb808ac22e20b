/** Collects and words the application's waits on the network, for `compare` and `design`. */

import { formatIn, type Language, render, tr } from '../../base/messages/message';
import { printWait } from '../../base/units/print';
import type { Description } from '../../model/description/describe';
import { assumedRoundTrips } from '../../model/network/assumptions';
import { differsNoticeably, hasLongLink, isLong, isServing, meanWaitsOf } from '../../model/network/waits';
import type { ApplicationWaits } from '../../model/results/network/application-waits';
import { worstSiteLoss } from './site-loss';

const messages = {
  mean: tr('On average, a write waits {write} on the network, and a read {read}.'),
  meanFrom: tr('On average, a write from {site} waits {write} on the network, and a read {read}.'),
  afterLoss: tr('While site {site} is down, a write waits {write}.'),
};

/** Returns the mean waits in ms. The loss of a site is worked out only if the sites are far apart. */
export function applicationWaitsOf(described: Description, language: Language): ApplicationWaits {
  const { network } = described;
  if (!isServing(network)) return { waits: null };
  const waits = meanWaitsOf(network);
  if (!hasLongLink(network)) return { waits };
  const [first, second] = network.application.places;
  const loss = worstSiteLoss(described);
  const isLonger = loss && loss.writeMs > waits.writeMs && differsNoticeably(loss.writeMs, waits.writeMs);
  const [assumed] = network.links.all().some((link) => link.isAssumed && isLong(link))
    ? assumedRoundTrips(network)
    : [];
  return {
    waits,
    distantSites: {
      ...(first && !second && { from: first.site.name }),
      ...(isLonger && { afterLoss: { ...loss, site: loss.site.name } }),
      ...(assumed && { assumes: render(assumed, language) }),
    },
  };
}

/** Returns the sentences on a cluster whose sites are far apart, and none for another. */
export function waitSentences({ waits, distantSites }: ApplicationWaits, language: Language): string[] {
  if (!waits || !distantSites) return [];
  const format = formatIn(language);
  const { from, afterLoss, assumes } = distantSites;
  const args = { write: printWait(waits.writeMs), read: printWait(waits.readMs), site: from ?? '' };
  return [
    format(from === undefined ? messages.mean : messages.meanFrom, args),
    afterLoss && format(messages.afterLoss, { site: afterLoss.site, write: printWait(afterLoss.writeMs) }),
    assumes,
  ].flatMap((text) => text || []);
}
