/**
 * Says what can be had with exactly two cities or data centres, where no majority survives the loss of either.
 * Sources: TiDB documentation, dr-solution-introduction and two-data-centers-in-one-city-deployment.
 */

import { type Message, message, tr } from '../../../base/messages/message';
import { domainsOf, spreadLevel } from '../arrangements';
import type { Wish } from '../wish';

const layouts = [
  tr(
    'One is a standby cluster through TiCDC. No write waits for the other site, but a failover can lose the last seconds of writes. TiDB’s documentation expects under 10 s of lost writes and under 5 min of downtime, if a round trip is under 100 ms. Regionwise does not model a standby. Design each cluster with `survive: host`.',
  ),
  tr(
    'The other is one cluster with DR auto-sync. Every write waits for the other site, so a round trip should be under 1.5 ms. Losing the primary site stops service until you recover it by hand, and loses writes only if replication had turned asynchronous. Losing the other site pauses writes for a minute or more. `design` does not write this layout, but `simulate` can test it.',
  ),
];

/** Returns a note on each layout for two sites, if the plan has exactly two on the level that it must survive. */
export function twoSiteNotes(wish: Wish): Message[] {
  const level = spreadLevel(wish);
  const hasTwo = (level === 'zone' || level === 'region') && domainsOf(wish, level).length === 2;
  return hasTwo ? layouts.map((layout) => message(layout)) : [];
}
