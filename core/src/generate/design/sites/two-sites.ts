/**
 * Says what can be had with exactly two cities or data centres, where no majority survives the loss of either.
 * Sources: TiDB documentation, dr-solution-introduction and two-data-centers-in-one-city-deployment.
 */

import { type Message, message, tr } from '../../../base/messages/message';

const texts = [
  tr('With only {one} and {other}, two layouts keep a live copy of the data. Both need a failover by hand.'),
  tr(
    'A standby cluster through TiCDC: no write waits for the other site. A failover can lose the last seconds of writes. TiDB’s documentation gives under 10 s of data and under 5 min of downtime, for a round trip under 100 ms. Regionwise does not model a standby. With `survive: host`, it designs each of the two clusters.',
  ),
  tr(
    'DR auto-sync, one cluster at both sites: every write waits for the other site, so it is made for a round trip under 1.5 ms. If the primary site is lost, service stops until you recover PD and TiKV by hand. No confirmed write is lost, unless replication had turned asynchronous. If the other site is lost, writes pause for a minute or more. `design` does not write this layout, but `check` and `simulate` know it.',
  ),
];

/** Returns the notes for a plan whose sites make these failure domains, or none unless there are two. */
export function twoSiteNotes(domains: readonly string[]): Message[] {
  const [one, other, third] = domains;
  if (one === undefined || other === undefined || third !== undefined) return [];
  return texts.map((text) => message(text, { one, other }));
}
