/** Converts the breaches of one failure to their form in the result of `survive`. */

import type { Description } from '../../model/description/describe';
import { type AfterLoss, type Breach, type breachesOf, worstBreachFirst } from '../conditions/breaches';
import { likelyOutcomeOf } from '../conditions/likely';
import type { LossEffect } from './matrix';

const toResult = ({ what, status, cause, why }: Breach) => ({ what, status, cause, reason: why });

/** Returns the breaches that `findBreaches` finds, worst first, and the likely one if zones are guessed. */
export function marksOf(
  described: Description,
  after: AfterLoss,
  findBreaches: typeof breachesOf,
): Pick<LossEffect, 'breaches' | 'likely'> {
  const likely = after.likely && likelyOutcomeOf(described, [after]);
  return {
    breaches: findBreaches(described, after).sort(worstBreachFirst).map(toResult),
    ...(likely && { likely: likely.breach ? [toResult(likely.breach)] : [] }),
  };
}
