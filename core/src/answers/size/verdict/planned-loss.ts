/** Names the loss that the counts of `size` allow for, and what the loss of a zone would take if the plan asks for less. */

import { type Message, message, tr } from '../../../base/messages/message';
import { listOf, paragraph } from '../../../base/messages/punctuation';
import { isMachineLevel, isZoneLevel } from '../../../input/cluster/level-names';
import { byDefault } from '../../../input/cluster/source';
import { surviveLevel } from '../../../input/cluster/survive-objective';
import { placedFleetOf } from '../../../model/capacity/assumed-domains';
import { repairWayOf } from '../../../model/capacity/losses/repair-way';
import { type Description, describeCluster } from '../../../model/description/describe';
import { domainOf } from '../../../model/description/nodes';
import { levelName, levelWord } from '../../../model/results/names';
import { countedName } from '../../../model/sizing/components';
import { hasWorkload } from '../../../model/sizing/subject';
import { proposedOrdersOf } from '../needs';
import { isEnough, type Order } from '../order';
import { noCountTrouble } from '../out-of-reach';
import { ordersOf } from './accepted-orders';

const messages = {
  loss: tr('The counts allow for the loss of one {lost}.'),
  none: tr('The counts allow for no failure.'),
  zone: tr(
    'To survive the loss of a zone, you need {nodes} on top of those counts. To plan for it, set objectives.survive to {level}.',
  ),
  more: tr('{more} more {name}'),
  noMore: tr('The load after the loss of a zone takes no more nodes.'),
};

/** With fewer zones, no number of nodes keeps a majority of the replicas through the loss of each. */
const leastZones = 3;

export interface PlannedLoss {
  readonly text: Message;
  /** True if the loss of a zone takes more nodes than the counts have. */
  readonly isZoneDearer: boolean;
}

/** Returns the sentences for the `orders` of `horizon` months, or undefined if no failure was judged for them. */
export function plannedLossOf(
  described: Description,
  orders: readonly Order[],
  horizon: number,
): PlannedLoss | undefined {
  const { unit, keys, missingLevel } = placedFleetOf(described).tolerance;
  // An assumption names the loss that stands in for an unknown level.
  if (!hasWorkload(described.demand.subject) || missingLevel !== undefined) return undefined;
  if (unit === 'nothing') return { text: message(messages.none), isZoneDearer: false };
  const level = keys.at(-1) ?? 'host';
  const lost = unit === 'process' ? 'store' : isMachineLevel(level) ? 'machine' : levelName(level);
  const loss = message(messages.loss, { lost });
  const zone = isEnough(orders) === undefined ? undefined : zoneOrdersOf(described, horizon);
  if (zone === undefined) return { text: loss, isZoneDearer: false };
  const nodes = zone.orders.flatMap(({ component, count, present }) => {
    const planned = orders.find((order) => order.component === component)?.count.mid ?? 0;
    const more = count.mid - Math.max(present, planned);
    return more > 0 ? message(messages.more, { more, name: countedName(component, more) }) : [];
  });
  const isZoneDearer = nodes.length > 0;
  const args = { nodes: listOf(nodes), level: zone.level };
  return {
    text: paragraph([loss, message(isZoneDearer ? messages.zone : messages.noMore, args)]),
    isZoneDearer,
  };
}

/** Returns the orders with `objectives.survive` set to the level of the zones, if the plan leaves that key out. */
function zoneOrdersOf({ source: { cluster, plan }, demand, levels, nodes }: Description, horizon: number) {
  const key = levels.find(isZoneLevel);
  if (plan === undefined || key === undefined || demand.subject.plan?.objectives.survive) return undefined;
  const zones = new Set(nodes.flatMap((node) => (node.role === 'tikv' && domainOf(node, key)) || []));
  if (zones.size < leastZones) return undefined;
  const level = levelWord(key);
  const survive = { ...byDefault(level), ...surviveLevel(level) };
  const stricter = describeCluster(cluster, { ...plan, objectives: { ...plan.objectives, survive } });
  if (noCountTrouble(stricter, horizon)) return undefined;
  // Only with `in-place` does the zone change the repairs that must fit, and so the slow verdict on the stores.
  const orderer = repairWayOf(demand.subject) === 'in-place' ? ordersOf : proposedOrdersOf;
  return { level, orders: orderer(stricter, horizon) };
}
