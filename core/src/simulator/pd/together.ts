/** Detects Regions that a repair leaves with several copies on one machine, which the next failure would lose together. */

import { type Message, message, tr } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import type { Region } from '../../engines/placement/model/region';
import type { Description } from '../../model/description/describe';

const messages = tr('After that, {share} of the Regions have two copies on one machine.');

/** Returns the increase in the share of Regions with several copies on one machine. Both lists must have the same order. */
export function togetherShare(
  { stores, storeById }: Description,
  before: readonly Region[],
  after: readonly Region[],
): number {
  const isTogether = ({ peers }: Region) => {
    const machines = peers.map(({ storeId }) => storeById.get(storeId)?.node.machine);
    return new Set(machines).size < machines.length;
  };
  if (new Set(stores.map(({ node }) => node.machine)).size === stores.length) return 0;
  const [was, is] = [before.map(isTogether), after.map(isTogether)];
  const joined = is.filter((together, at) => together && !was[at]).length;
  const parted = was.filter((together, at) => together && !is[at]).length;
  // If the rules allow it, balancing joins and separates copies by chance. Ignore up to three standard deviations
  // (McNemar's test).
  const chance = was.includes(true) ? 3 * Math.sqrt(joined + parted) : 0;
  return joined - parted > chance ? (joined - parted) / before.length : 0;
}

/** Returns a message about the share, or an empty list if the share is 0. */
export function togetherMessage(share: number): readonly Message[] {
  return share > 0 ? [message(messages, { share: printShare(share) })] : [];
}
