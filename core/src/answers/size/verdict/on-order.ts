/** Says by which day the nodes on order must serve. `size` counts them, but they hold no data yet. */

import { groupBy } from '../../../base/collections/maps';
import { message, tr, verbatim } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import type { Unrendered } from '../../../base/messages/rendered';
import { addDays } from '../../../base/units/day';
import { isOnOrder } from '../../../input/cluster/stand-ins';
import type { Description } from '../../../model/description/describe';
import { withoutOrdered } from '../../../model/description/on-order';
import { type AnswerOutcome, headlineOf } from '../../../model/results/outcome';
import { dueText } from '../../../model/results/size/dates';
import type { OnOrder } from '../../../model/results/size/deadline';
import { componentOf, countedName, instancesOf } from '../../../model/sizing/components';
import { isEnough, type Order } from '../order';
import { ordersOf } from './accepted-orders';
import { orderText } from './order-headline';

const messages = {
  nodes: tr('{more} {name}'),
  newNodes: tr('the {more} new {name}'),
  notEnough: { ...tr('{order}. You need more capacity later'), short: verbatim('{order}') },
  due: tr('The files have {nodes} on order, with placeholder addresses. You need these new nodes {due}.'),
  undated: tr(
    'The files have {nodes} on order, with placeholder addresses. This answer counts them, but they do not run yet.',
  ),
  spare: tr(
    'The files have {nodes} on order, with placeholder addresses. The running nodes are enough for now.',
  ),
};

/** The deadline may lie beyond the horizon, so the search looks at least this many months ahead. */
const searchedMonths = 36;

/** The orders of the files, which count the nodes on order, with their verdict. */
interface Sized {
  readonly described: Description;
  readonly orders: readonly Order[];
  readonly outcome: Unrendered<AnswerOutcome>;
  readonly horizon: number;
  readonly today: string | undefined;
}

/** Returns the counts of the nodes on order, and the orders that the running nodes need of those components. */
function orderedIn({ described, horizon }: Sized) {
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
  return { counts, ofOrdered };
}

/** Returns the nodes on order that are due before the files' own next order, the earliest first. */
function dueFirst(sized: Sized) {
  const { outcome, orders } = sized;
  const isLaterShortage = outcome.decidedBy === 'nodes' && outcome.status === 'warning' && !outcome.guess;
  const { counts = [], ofOrdered = [] } = (isLaterShortage && orderedIn(sized)) || {};
  const nextDay = Math.min(...orders.flatMap(({ short }) => short?.daysToOrder ?? []));
  return counts
    .flatMap(({ component, count }) => {
      const short = ofOrdered.find((order) => order.component === component)?.short;
      const words = { more: count, name: countedName(component, count) };
      return short && !short.guess && Math.max(0, short.daysToOrder) < nextDay
        ? { component, short, words }
        : [];
    })
    .sort((a, b) => a.short.daysToOrder - b.short.daysToOrder);
}

/**
 * Returns the verdict with a headline on the nodes on order, if they are due first. Writing nodes into the files does not
 * buy them, so the date of a later order must not hide theirs. The mark and the conditions stay.
 */
export function withOnOrderFirst(
  outcome: Unrendered<AnswerOutcome>,
  sized: Sized,
): Unrendered<AnswerOutcome> {
  const [first] = dueFirst(sized);
  if (first === undefined) return outcome;
  const order = orderText(message(messages.newNodes, first.words), first.short, sized.today);
  return { ...outcome, ...headlineOf(outcome.status, message(messages.notEnough, { order })) };
}

/** Returns the nodes on order, or undefined if there are none. Those that a proposal adds are not ordered yet. */
export function onOrderOf(sized: Sized): Unrendered<OnOrder> | undefined {
  const ordered = orderedIn(sized);
  if (ordered === undefined) return undefined;
  const { counts, ofOrdered } = ordered;
  const { today } = sized;
  const dayAfter = (days: number) => (today === undefined ? null : addDays(today, days));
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
    neededBy: isDue ? dayAfter(daysLeft) : null,
    dueFirst: dueFirst(sized).map(({ component, short, words }) => ({
      component,
      what: message(messages.nodes, words),
      orderBy: dayAfter(short.daysToOrder),
      neededBy: dayAfter(short.daysLeft),
    })),
    sentence: isDue
      ? message(messages.due, { nodes, due: dueText(daysLeft, today) })
      : message(isSpare ? messages.spare : messages.undated, { nodes }),
  };
}
