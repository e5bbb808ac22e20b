/** Gives the period of an answer about capacity, and the deadlines in it. */

import type { Day } from '../../../base/units/day';
import { horizonOf, leadDaysOf } from '../../../input/formats/plan/period';
import type { Description } from '../../../model/description/describe';
import type { Shortage } from '../../../model/results/need';
import type { Deadline } from '../../../model/results/size/deadline';
import type { Demand } from '../../../model/sizing/demand';
import { daysLeftUntil } from '../../../model/sizing/forecast/deadline';
import { dayOfFigures, isExpected } from '../../../model/sizing/forecast/forecast';

export interface PeriodOptions {
  /** The number of months to look ahead. The default is `objectives.horizon`, or else 12. */
  readonly horizon?: number | undefined;
  /** Today's date, such as `2027-06-30`. Without it and without `asOf`, the answer has no dates. */
  readonly today?: Day | undefined;
}

/** Returns the horizon and the day that is month 0. With `asOf`, that is the day on which the plan is judged. */
export function periodOf(
  { demand }: Description,
  options: PeriodOptions = {},
): { readonly horizon: number; readonly today: Day | undefined } {
  return {
    horizon: options.horizon ?? horizonOf(demand.subject.plan),
    today: demand.forecast.today ?? options.today,
  };
}

/** Returns the months for which the nodes of a cluster must be enough, unless a flag says otherwise. */
export function plannedMonths({ demand }: Description): number {
  return horizonOf(demand.subject.plan);
}

/** Returns the deadline whose last good day is `daysLeft` after today. */
export function deadlineIn(daysLeft: number, { subject }: Demand): Deadline {
  return { daysLeft, daysToOrder: daysLeft - leadDaysOf(subject.plan) };
}

/** Returns the time of a shortage. `month` is the first whole month in which `isShort` is true. */
export function shortageTime(
  isShort: (month: number) => boolean,
  month: number,
  demand: Demand,
): Pick<Shortage, 'month' | 'isExpected' | keyof Deadline> {
  const { forecast } = demand;
  const wasEnough = month === 0 && isExpected(forecast) && !isShort(dayOfFigures);
  return {
    month,
    ...deadlineIn(daysLeftUntil(isShort, month, forecast), demand),
    ...(wasEnough && { isExpected: true }),
  };
}
