/** Computes the use of the deciding resource over the coming months, with the same model that sizes the orders. */

import type { Unrendered } from '../../base/messages/rendered';
import { judgedUsages, placedUsages } from '../../model/capacity/judge';
import {
  type Deciding,
  decidingOf,
  grows,
  hasUnknownDisks,
  type Judged,
  monthsMost,
  useOf,
} from '../../model/capacity/limit/deciding';
import { toDecidingLimit } from '../../model/capacity/limit/wording';
import type { Description } from '../../model/description/describe';
import type { LimitCurve } from '../../model/results/size-result';
import type { Outlook } from '../../model/sizing/work';
import { guessBehind } from '../objectives/capacity';
import type { Counter } from './count-nodes';
import { dateAfter, monthName } from './dates';
import type { Order } from './order';

export interface CurveOptions {
  readonly horizon: number;

  readonly today?: string | undefined;
  /** True to add later points, for a curve that is drawn behind other curves on their axis. */
  readonly withSequel?: boolean;
}

/** The number of equal steps in a curve. Each step is a whole number of months. */
const steps = 12;

/** Returns the curve, or null if the first limit rests on a guess. A component whose count a formula sets is skipped. */
export function limitCurve(
  cluster: Description,
  counters: readonly Counter[],
  orders: readonly Order[],
  { horizon, today, withSequel }: CurveOptions,
): Unrendered<LimitCurve> | null {
  const { demand } = cluster;
  const orderOf = ({ component }: Counter) => orders.find((order) => order.component === component);
  const counted = counters.filter((counter) => orderOf(counter)?.because !== null);
  // On shared machines several components lack the same cores, and adding nodes of one component is enough.
  const short = counted.filter((counter) => orderOf(counter)?.short);
  if (short.length === 0 && hasUnknownDisks(demand)) return null;
  const asked = short.length > 0 ? short : counted;
  const deciding = decidingOf(
    asked.map((counter) => judgedWith(counter)),
    demand,
  );
  if (deciding === undefined || guessBehind(cluster, deciding.usage) !== undefined) return null;
  const { judged, usage } = deciding;
  const ordered =
    short.length > 0 ? judgedWith(judged, judged.smallest({ month: horizon, end: 'mid' }).counts) : undefined;
  const points = (grows(demand) ? monthsOf(deciding, horizon) : [0]).map((month) => {
    const at = (end: Outlook['end'], nodes = judged) => useOf(nodes, usage, demand, { month, end });
    const mid = at('mid');
    return {
      month,
      date: dateAfter(today, month),
      use: { low: Math.min(mid, at('low')), mid, high: Math.max(mid, at('high')) },
      ...(ordered && { ordered: at('mid', ordered) }),
    };
  });
  const date = dateAfter(today, deciding.month);
  const when = { date, name: monthName({ month: deciding.month ?? 0, date }) };
  const isRepair = usage.resource === 'disk-space' && usage.failure !== undefined && deciding.month !== null;
  const order = isRepair
    ? decidingOf(
        asked.map((counter) => judgedWith(counter, undefined, judgedUsages)),
        demand,
      )
    : deciding;
  const curve = {
    orderMonth: order?.month ?? null,
    ...toDecidingLimit(deciding, points[0]?.use.mid ?? 0, demand, when),
    points,
  };
  if (!withSequel) return curve;
  const sequel = halfYearsAfter(points.at(-1)?.month ?? 0).map((month) => ({
    month,
    use: useOf(judged, usage, demand, { month, end: 'mid' }),
  }));
  return { ...curve, sequel };
}

function halfYearsAfter(last: number): number[] {
  return Array.from({ length: (monthsMost - last) / 6 }, (_, at) => last + 6 * (at + 1));
}

function judgedWith(
  counter: Counter,
  counts = counter.search.today,
  usagesOf = placedUsages,
): Counter & Judged {
  return {
    ...counter,
    usages: (demand, outlook) => counter.search.usages(counts, demand, outlook, usagesOf),
  };
}

/** Returns the curve's months: whole years past the horizon and the limit, plus the months on both sides of the limit. */
function monthsOf({ month }: Deciding, horizon: number): number[] {
  const years = Math.ceil(Math.max(horizon, Math.min(monthsMost, (month ?? 0) * 1.25), 1) / 12);
  const even = Array.from({ length: steps + 1 }, (_, step) => step * years);
  return [...new Set([...even, ...(month ? [month - 1, month] : [])])].sort((a, b) => a - b);
}
