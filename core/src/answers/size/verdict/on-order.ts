/** Says by which day the nodes on order must serve. `size` counts them, but they hold no data yet. */

import { groupBy } from '../../../base/collections/maps';
import { message, tr } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import type { Unrendered } from '../../../base/messages/rendered';
import { addDays, type Day } from '../../../base/units/day';
import { isOnOrder } from '../../../input/cluster/stand-ins';
import type { Description } from '../../../model/description/describe';
import { withoutOrdered } from '../../../model/description/on-order';
import { dueText } from '../../../model/results/size/dates';
import type { OnOrder } from '../../../model/results/size/deadline';
import { componentOf, countedName, instancesOf } from '../../../model/sizing/components';
import { isEnough } from '../order';
import { ordersOf } from './accepted-orders';

const messages = {
  nodes: tr('{more} {name}'),
  due: tr('The files have {nodes} on order, with placeholder addresses. The running nodes need them {due}.'),
  undated: tr(
    'The files have {nodes} on order, with placeholder addresses. This answer counts them, but they do not run yet.',
  ),
  spare: tr(
    'The files have {nodes} on order, with placeholder addresses. The running nodes are enough for now.',
  ),
};

/** The deadline may lie beyond the horizon, so the search looks at least this many months ahead. */
const searchedMonths = 36;

/** Returns the nodes on order, or undefined if there are none. Those that a proposal adds are not ordered yet. */
export function onOrderOf(
  described: Description,
  horizon: number,
  today: Day | undefined,
): Unrendered<OnOrder> | undefined {
  const { instances, proposedMachines, proposed } = described.source.cluster;
  const todays = (proposed?.deployed ?? proposed?.today)?.instances ?? instances;
  const ordered = instances.filter(
    (node) =>
      isOnOrder(node) &&
      !proposedMachines?.has(node.host?.value ?? '') &&
      todays.some(({ id }) => id === node.id),
  );
  const counts = [...groupBy(ordered, componentOf)].flatMap(([component, { length: count }]) =>
    component ? { component, count } : [],
  );
  if (counts.length === 0) return undefined;
  const running = withoutOrdered(described);
  // Without a running store, the files do not say what serves today.
  const runs = instancesOf(running.source.cluster, 'tikv').length > 0;
  const orders = runs ? ordersOf(running, Math.max(horizon, searchedMonths)) : [];
  const ofOrdered = orders.filter((order) => counts.some(({ component }) => component === order.component));
  const daysLeft = Math.min(...ofOrdered.flatMap(({ short }) => short?.daysLeft ?? []));
  const nodes = listOf(
    counts.map(({ component, count }) =>
      message(messages.nodes, { more: count, name: countedName(component, count) }),
    ),
  );
  const isDue = Number.isFinite(daysLeft);
  const isSpare = ofOrdered.length > 0 && isEnough(ofOrdered) === true;
  return {
    nodes: counts,
    neededBy: isDue && today !== undefined ? addDays(today, daysLeft) : null,
    sentence: isDue
      ? message(messages.due, { nodes, due: dueText(daysLeft, today) })
      : message(isSpare ? messages.spare : messages.undated, { nodes }),
  };
}
