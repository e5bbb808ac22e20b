/** Gives the period that a plan covers: the day on which it is judged, its horizon and its lead time. */

import { type Day, monthDays } from '../../../base/units/day';
import { daySeconds } from '../../../base/units/factors';
import type { Plan } from './plan';

/** The number of months to look ahead if neither a flag nor the plan gives it. */
const defaultHorizon = 12;

/** Converts milliseconds to units of some days, rounded up. The tiny amount keeps a rounding error from adding a unit. */
const roundedUp = (ms: number, unitDays: number) =>
  Math.ceil(ms / (1000 * daySeconds * unitDays) - 1e-9) || 0;

/** Returns a duration in whole months, rounded up. */
export function wholeMonths(ms: number): number {
  return roundedUp(ms, monthDays);
}

/** Returns the number of months for which the nodes must be enough. */
export function horizonOf(plan: Plan | undefined): number {
  const ms = plan?.objectives.horizon?.value.mid;
  return ms === undefined ? defaultHorizon : wholeMonths(ms);
}

/** Returns the whole days from an order until its nodes serve. */
export function leadDaysOf(plan: Plan | undefined): number {
  return roundedUp(plan?.objectives.leadTime?.value.mid ?? 0, 1);
}

const [agedPlans, statedPlans] = [new WeakMap<Plan, Plan>(), new WeakMap<Plan, Plan>()];

/** Returns the plan as it is judged on the day `today`. Only a plan with `asOf` ages. Equal calls give the same object. */
export function planOn(plan: Plan, today: Day): Plan {
  const stated = statedPlanOf(plan);
  if (stated.asOf === undefined || today <= stated.asOf.value) return stated;
  const known = agedPlans.get(stated);
  if (known?.today === today) return known;
  const aged = { ...stated, today };
  agedPlans.set(stated, aged);
  statedPlans.set(aged, stated);
  return aged;
}

/** Returns the plan as it is judged on the day of its figures. */
export function statedPlanOf(plan: Plan): Plan {
  if (plan.today === undefined) return plan;
  const { today: _, ...stated } = plan;
  return statedPlans.get(plan) ?? stated;
}
