/** Gives the application's waits on the network, for the first screen of `size` and the lens of TiDB. */

import { message, tr } from '../../../base/messages/message';
import type { Unrendered } from '../../../base/messages/rendered';
import { printWait } from '../../../base/units/print';
import type { Network } from '../../../model/network/network';
import { hasLongLink, isServing, meanWaitsOf } from '../../../model/network/waits';
import type { NetworkWaits } from '../../../model/results/size/network-waits';

const texts = {
  stated: tr('On average, a read waits {read} on the network, and a write {write}.'),
  assumed: tr('With {trip} assumed between sites, a read waits {read} on average, and a write {write}.'),
};

/** Returns the mean waits if a link is long. An ordinary cluster has none, nor has one that serves nothing. */
export function longWaitsOf(network: Network): Unrendered<NetworkWaits> | undefined {
  if (!hasLongLink(network) || !isServing(network)) return undefined;
  const waits = meanWaitsOf(network);
  const [longest] = network.links.all().toSorted((a, b) => b.roundTripMs.mid - a.roundTripMs.mid);
  const args = { read: printWait(waits.readMs), write: printWait(waits.writeMs) };
  const sentence = longest?.isAssumed
    ? message(texts.assumed, { ...args, trip: printWait(longest.roundTripMs.mid) })
    : message(texts.stated, args);
  return { ...waits, sentence };
}
