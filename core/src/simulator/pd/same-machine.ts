/**
 * Detects Regions that have several copies on one machine after a repair. If that machine fails, those copies are lost
 * together.
 */

import { type Message, message, tr } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import type { Region } from '../../engines/placement/model/region';
import type { Description } from '../../model/description/describe';

const template = tr('After that, {share} of the Regions have two replicas on one machine.');

/** Returns true if a Region has several voters on one machine. A learner beside a voter does not endanger the quorum. */
export function sharesMachine({ storeById }: Description, { peers }: Region): boolean {
  const machines: (string | undefined)[] = [];
  for (const { storeId, role } of peers)
    if (role !== 'learner') machines.push(storeById.get(storeId)?.node.machine);
  return machines.some((machine, index) => machines.indexOf(machine) < index);
}

/**
 * Returns the increase in the share of Regions with several copies on one machine. `before` and `after` must list the
 * same Regions in the same order.
 */
export function sameMachineShare(
  described: Description,
  before: readonly Region[],
  after: readonly Region[],
): number {
  const { stores } = described;
  const isShared = (region: Region) => sharesMachine(described, region);
  if (new Set(stores.map(({ node }) => node.machine)).size === stores.length) return 0;
  const [sharedBefore, sharedAfter] = [before.map(isShared), after.map(isShared)];
  // The Regions whose copies have come together on one machine, and those whose copies have been separated.
  const joined = sharedAfter.filter((together, index) => together && !sharedBefore[index]).length;
  const parted = sharedBefore.filter((together, index) => together && !sharedAfter[index]).length;
  // If some Regions already had several copies on one machine, the rules allow it. Balancing then brings copies
  // together and apart at random, so a difference of up to three standard deviations is ignored (McNemar's test).
  const noise = sharedBefore.includes(true) ? 3 * Math.sqrt(joined + parted) : 0;
  return joined - parted > noise ? (joined - parted) / before.length : 0;
}

/** Returns a message about the share, or an empty list if the share is 0. */
export function sameMachineMessage(share: number): readonly Message[] {
  return share > 0 ? [message(template, { share: printShare(share) })] : [];
}
