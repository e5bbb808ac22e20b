/** Tells from a dump of the stores that PD has already rebuilt the replicas of a full zone in other zones. */

import { groupBy } from '../../../base/collections/maps';
import { remembered } from '../../../base/collections/remembered';
import { sum } from '../../../base/collections/sum';
import { type Message, message, tr } from '../../../base/messages/message';
import { printShare } from '../../../base/units/print';
import type { Description } from '../../description/describe';
import { zoneLevelOf } from '../../description/failures/zones';
import { domainOf, type Node } from '../../description/nodes';
import { diskLimitsOf, imbalance, takesNoReplicas } from '../../disks/account/limits';
import { levelName } from '../../results/names';
import { copyRulesOf, onlyRuleOf } from '../copy-rules';

const messages = {
  headline: {
    ...tr('{zone} is full, so {share} of the Regions have two replicas in one {level}'),
    short: tr('Add a store in {zone}'),
  },
  advice: tr(
    '{zone} is full, so PD has put two replicas of {share} of the Regions in one {level}. The full disks go on filling. Add a store in {zone}, not in another {level}.',
  ),
};

export interface OverflowedZone {
  /** The stores of the zone, also those that are down. */
  readonly nodes: readonly Node[];
  readonly headline: Message;
  readonly advice: Message;
}

/** The counts of a dump include the replicas in transit, so a surplus below this share of the Regions proves nothing. */
const leastShare = 0.02;

/**
 * Returns the zone whose disks are full, if other zones have more replicas than there are Regions. The counts prove that
 * only where each zone should have exactly one replica.
 */
export const overflowedZoneOf = remembered((described: Description): OverflowedZone | undefined => {
  const level = described.dumps.includes('store') ? zoneLevelOf(described) : undefined;
  if (level === undefined) return undefined;
  const stores = described.stores.filter(({ node, state }) => node.role === 'tikv' && state !== 'Tombstone');
  const zones = [...groupBy(stores, ({ node }) => domainOf(node, level))];
  if (onlyRuleOf(copyRulesOf(described))?.count !== zones.length) return undefined;
  const heldBy = (some: typeof stores) =>
    sum(some.map(({ store }) => store.regionCount)) / described.data.regions;
  const share = sum(zones.map(([, some]) => Math.max(0, heldBy(some) - 1)));
  const fullFrom = diskLimitsOf(described).ratio - imbalance;
  const [zone, members = []] =
    zones.find(([, some]) => {
      const up = some.filter(({ state }) => state === 'Up');
      return (
        heldBy(some) < 1 - leastShare &&
        up.length > 0 &&
        up.every(({ store }) => takesNoReplicas(described, store, fullFrom))
      );
    }) ?? [];
  if (zone === undefined || share < leastShare) return undefined;
  const args = { zone, level: levelName(level), share: printShare(share, 'rough') };
  return {
    nodes: members.map(({ node }) => node),
    headline: message(messages.headline, args),
    advice: message(messages.advice, args),
  };
});
