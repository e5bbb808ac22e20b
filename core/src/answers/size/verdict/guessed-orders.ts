/** Finds the orders that only a guess makes necessary. Their counts and dates stay, and their marks change. */

import { atLowEnd, guessedLoadIn } from '../../../model/capacity/guesses';
import type { Description } from '../../../model/description/describe';
import { shortageMark } from '../../../model/results/outcome';
import { roleOf } from '../../../model/sizing/components';
import { guessOf } from '../../conditions/guesses';
import { countersOf } from '../count-nodes';
import { firstReasonOf, type Order } from '../order';
import { lacksRoomForRepair } from './losses';

/**
 * Returns the order with `short.guess` if the present nodes are enough at the low end of the guess. A shortage of today
 * is tried for today, and a later one for the `horizon`, which is in months.
 */
export function markedIfGuessed(described: Description, order: Order, horizon: number): Order {
  const { component, short } = order;
  const resource = firstReasonOf(order);
  if (short === null || resource === null || resource === 'failures' || order.costsQuorum) return order;
  const load = guessedLoadIn(described, resource, roleOf(component));
  if (load === undefined) return order;
  const low = atLowEnd(described);
  const month = short.month === 0 ? 0 : horizon;
  const search = countersOf(low, low.demand).find((counter) => counter.component === component)?.search;
  // A repair that only fills one disk is a warning, so it proves no failure.
  const isMild = shortageMark(short) === 'warning';
  const remains =
    search
      ?.lacks(search.today, low.demand, { month, end: 'mid' })
      .some((lack) => lack.component === component && (isMild || !('isFirstTarget' in lack))) ||
    (isMild && component === 'tikv' && lacksRoomForRepair(low, month));
  return remains ? order : { ...order, short: { ...short, guess: guessOf(described, load) } };
}
