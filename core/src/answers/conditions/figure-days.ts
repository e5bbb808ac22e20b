/** Finds the days of the figures that an answer rests on. */

import { addDays } from '../../base/units/day';
import type { Cluster } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import { describeCluster } from '../../model/description/describe';
import type { FigureDays } from '../../model/results/size/figure-days';
import { isExpected } from '../../model/sizing/forecast/forecast';

/** Returns the day of the figures, and the day to which the plan is aged if the amounts have changed since. */
export function figureDaysOf(cluster: Cluster, plan: Plan | undefined): FigureDays {
  const forecast = plan?.asOf && describeCluster(cluster, plan).demand.forecast;
  if (forecast?.today === undefined) return {};
  const asOf = addDays(forecast.today, forecast.data.firstDay);
  return { asOf, ...(asOf < forecast.today && isExpected(forecast) && { expectedOn: forecast.today }) };
}
