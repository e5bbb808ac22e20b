/**
 * Computes the utilisation curve of the *deciding* resource, the one that reaches its limit first. The curve covers the
 * coming months, and uses the same model as the orders.
 */

import { remembered } from '../../base/collections/remembered';
import type { Unrendered } from '../../base/messages/rendered';
import { mapInSteps, type Steps } from '../../base/steps';
import { diskPartsReader } from '../../model/budgets/disk/instance-parts';
import { usesOf } from '../../model/budgets/uses';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import type { Shortfall } from '../../model/capacity/judge';
import {
  type FirstReachedLimit,
  firstReachedLimitOf,
  hasGrowth,
  hasUnknownDisks,
  highestUseOf,
  type JudgedComponent,
  maxLimitSearchMonths,
} from '../../model/capacity/limit/deciding';
import { hasUnequalDisks } from '../../model/capacity/limit/tikv-disks';
import { toDecidingLimit } from '../../model/capacity/limit/wording';
import { repairingInPlace } from '../../model/capacity/losses/repair-way';
import { isBeyond } from '../../model/capacity/usage';
import type { Description } from '../../model/description/describe';
import { storeDisks } from '../../model/disks/account/store-disks';
import { fullestInService } from '../../model/disks/fills';
import type { Resource } from '../../model/results/resource';
import { dateAfter } from '../../model/results/size/dates';
import type { LimitCurve } from '../../model/results/size-result';
import { lazyInterval } from '../../model/sizing/intervals';
import type { Outlook } from '../../model/sizing/work';
import { needsSampleOf } from '../judge/losses';
import { unknownIfGuessed } from '../objectives/capacity';
import { countersOf, type NodeCounter } from './count-nodes';
import { proposedOrdersOf } from './needs';
import type { Order } from './order';
import { orderedCountsOf, ordersOf } from './verdict/accepted-orders';

export interface CurveOptions {
  readonly horizon: number;

  readonly today?: string | undefined;
}

/** The number of equal steps in a curve. With 12 steps, a curve of n years has steps of n months. */
const stepCount = 12;

type Curve = Unrendered<LimitCurve> | null;

/** The search for remedies and the answer itself both ask for today's curve. */
const knownCurves = remembered((_: Description) => new Map<string, Curve>());

/** Returns the curve, or null if no limit is found or the first limit rests on a guess. */
export function* limitCurve(described: Description, options: CurveOptions): Steps<Curve> {
  const [known, key] = [knownCurves(described), `${options.horizon} ${options.today}`];
  if (!known.has(key)) known.set(key, yield* tracingCurve(described, options));
  return known.get(key) ?? null;
}

function* tracingCurve(described: Description, { horizon, today }: CurveOptions): Steps<Curve> {
  const { demand } = described;
  const [counters, orders] = [countersOf(described, demand), ordersOf(described, horizon)];
  const orderOf = ({ component }: NodeCounter) => orders.find((order) => order.component === component);
  // Skip the components whose load is unknown. Their orders give no reason for the count, so `because` is null.
  // It is also null if no count is enough, but such a component does reach a limit.
  const searchedCounters = counters.filter(
    (counter) =>
      orderOf(counter)?.because !== null || !counter.smallest({ month: horizon, end: 'mid' }).isAccepted,
  );
  // If some components have too few nodes by the middle estimates, consider only those. The others may look overloaded
  // merely because they share machines with them.
  const shortCounters = searchedCounters.filter((counter) =>
    proposedOrdersOf(described, horizon).some(
      ({ component, short }) => component === counter.component && short,
    ),
  );
  if (shortCounters.length === 0 && hasUnknownDisks(demand)) return null;
  const candidates = shortCounters.length > 0 ? shortCounters : searchedCounters;
  const deciding = firstReachedLimitOf(
    candidates.map((counter) => ({ ...withUsages(counter), cause: causeOf(orderOf(counter)) })),
    demand,
  );
  if (deciding === undefined || unknownIfGuessed(described, deciding.usage) !== undefined) return null;
  // `judged` is the candidate that reaches its limit first, with today's node counts.
  const { judged: presentNodes, usage } = deciding;
  const nodesAfterOrder =
    orderOf(presentNodes)?.short &&
    withUsages(presentNodes, orderedCountsOf(described, presentNodes, horizon));
  // The judge expects PD to balance the stores. But no failure makes a disk emptier than a dump shows it.
  const { component, resource, limit } = usage;
  const fullest = resource === 'disk-space' ? fullestInService(described, component) : undefined;
  const leastUse = fullest
    ? fullest.use + (usage.failure ? repairShareOf(described, fullest.scope) : 0)
    : unevenFillOf(described, usage);
  const presentUse = (outlook: Outlook) =>
    Math.max(leastUse, highestUseOf(presentNodes, usage, demand, outlook).use);
  const months = hasGrowth(demand) ? monthsOf(deciding, horizon) : [0];
  const points = yield* mapInSteps(months, function* (month) {
    yield;
    return {
      month,
      date: dateAfter(today, month),
      use: lazyInterval((end) => presentUse({ month, end })),
      ...(nodesAfterOrder && {
        ordered: highestUseOf(nodesAfterOrder, usage, demand, { month, end: 'mid' }).use,
      }),
    };
  });
  const worstToday = highestUseOf(presentNodes, usage, demand, { month: 0, end: 'mid' });
  const useToday = Math.max(leastUse, worstToday.use);
  const isFullAlready = useToday === leastUse && isBeyond(leastUse, limit);
  const reached = isFullAlready
    ? {
        ...deciding,
        month: 0,
        daysLeft: Math.min(0, deciding.daysLeft ?? 0),
        usage: { ...usage, failure: undefined },
      }
    : { ...deciding, usage: { ...usage, failure: worstToday.failure } };
  return {
    ...toDecidingLimit(reached, useToday, demand, today),
    points,
  };
}

/** Returns the resource for which the first nodes of an order are bought. */
function causeOf(order: Order | undefined): Resource | undefined {
  if (!order?.short || order.because === 'failures') return undefined;
  return order.short.resource ?? order.because ?? undefined;
}

/** Returns today's fill of the fullest of unequal disks, for a limit with all nodes up. The judge may only have their mean. */
function unevenFillOf(described: Description, { component, resource, failure }: Shortfall): number {
  if (resource !== 'disk-space' || failure !== undefined || !hasUnequalDisks(placedFleetOf(described)))
    return 0;
  const uses = usesOf(described, 0, needsSampleOf(described));
  return uses.find((one) => one.component === component && one.resource === resource)?.use ?? 0;
}

/** Returns the share of its disk that a repair adds to a store that compresses worse. The judge knows all other stores. */
function repairShareOf(described: Description, id: string): number {
  const disk = storeDisks(described).get(id);
  const store = described.demand.subject.cluster.instances.find((instance) => instance.id === id);
  if (!disk?.compressesWorse || store === undefined) return 0;
  const repair = diskPartsReader(repairingInPlace(described), 0)(store).find(({ name }) => name === 'repair');
  return (repair?.bytes.mid ?? 0) / disk.sizeBytes;
}

/** Returns a counter together with a function that gives the usages for these machine counts, by default today's. */
function withUsages(counter: NodeCounter, counts = counter.search.today): NodeCounter & JudgedComponent {
  return {
    ...counter,
    usages: (...question) => counter.search.usages(counts, ...question),
  };
}

/**
 * Returns the months of the curve's points. They are evenly spaced over enough whole years to cover the horizon and
 * the month of the limit. The month of the limit and the month before it are added.
 */
function monthsOf({ month }: FirstReachedLimit, horizon: number): number[] {
  const years = Math.ceil(Math.max(horizon, Math.min(maxLimitSearchMonths, (month ?? 0) * 1.25), 1) / 12);
  const evenMonths = Array.from({ length: stepCount + 1 }, (_, step) => step * years);
  return [...new Set([...evenMonths, ...(month ? [month - 1, month] : [])])].sort((a, b) => a - b);
}
