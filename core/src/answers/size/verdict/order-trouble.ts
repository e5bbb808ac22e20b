/** Gives the mark and the headlines for missing nodes. Assumed hardware and guessed loads prove no failure. */

import { message, tr } from '../../../base/messages/message';
import { placedFleetOf } from '../../../model/capacity/assumed-domains';
import { usagesAllUp } from '../../../model/capacity/judge';
import type { Usage } from '../../../model/capacity/usage';
import type { Description } from '../../../model/description/describe';
import { shortageMark } from '../../../model/results/outcome';
import { type Trouble, trouble } from '../../../model/results/verdict';
import { statedFillOf } from '../../../model/sizing/measured/stated-fill';
import { clauseOf, guessedTrouble } from '../../conditions/guesses';
import { unknownIfGuessed } from '../../objectives/capacity';
import type { ObjectiveJudgement } from '../../objectives/judgement';
import type { Order } from '../order';
import { type OrderWording, shortageHeadlines } from './option-headline';
import { wholeSteps } from './order-headline';

const assumed = { ...tr('{headline} (assumed)'), short: tr('{headline} (assumed)') };
const onAssumedHardware = tr('On the assumed hardware, {claim}');

/**
 * Returns the trouble for nodes that are missing now or within the horizon, or undefined if none are. If the headlines
 * leave out the cause, the reason has it.
 */
export function orderTrouble(
  described: Description,
  needs: readonly Order[],
  wording: OrderWording = { steps: wholeSteps(needs), today: undefined },
): Trouble | undefined {
  const shortNeeds = needs.filter((need) => need.short !== null);
  if (shortNeeds.length === 0) return undefined;
  const shortages = shortNeeds.flatMap(({ short }) => short ?? []);
  const isDue = shortages.some((short) => shortageMark(short) === 'failed');
  const guesses = guessesOf(described);
  const isGuessed = shortNeeds.every(({ component, because }) =>
    guesses.some((guess) => guess.component === component && guess.resource === because),
  );
  // The headline is about the first order, so a guess leads it only if no proved order is due as early.
  // TiDB wins a tie, because its guess is the wider one.
  const [first] = shortages.toSorted(
    (a, b) =>
      Number(!a.guess?.isProbable) - Number(!b.guess?.isProbable) ||
      Math.max(0, a.daysToOrder) - Math.max(0, b.daysToOrder) ||
      Number(Boolean(a.guess)) - Number(Boolean(b.guess)) ||
      Number(a.guess?.load !== 'tidb') - Number(b.guess?.load !== 'tidb'),
  );
  const worded = (namesCause: boolean): Trouble => {
    // An option may end several shortages, so only the first nodes of the order are named with a cause.
    const headlines = shortageHeadlines(shortNeeds, {
      ...wording,
      namesCause,
      ...(namesCause && { option: undefined }),
    });
    if (isGuessed) {
      const isOfHardware = !namesCause && guesses.every(({ missing }) => missing === 'hardware');
      return trouble(
        'unknown',
        ...(isOfHardware ? headlines : []).map((one) => message(onAssumedHardware, { claim: clauseOf(one) })),
        ...headlines.map((headline) => message(assumed, { headline })),
      );
    }
    const order = trouble(isDue ? 'failed' : 'warning', ...headlines);
    return first?.guess && !isDue ? guessedTrouble(described, first.guess, order) : order;
  };
  const whole = worded(true);
  return wording.namesCause === false ? { ...worded(false), reason: whole.headlines[0] } : whole;
}

/** Returns the usages that rest on an assumption, such as an assumed disk size. */
export function guessesOf(described: Description): (Usage & ObjectiveJudgement)[] {
  return usagesAllUp(placedFleetOf(described), described.demand, { month: 0, end: 'mid' }).flatMap(
    (usage) => {
      // A stated fill decides TiKV's disk space, whatever size is guessed for the amount of data.
      const isOutranked = usage.isAssumed && usage.component === 'tikv' && usage.resource === 'disk-space';
      if (isOutranked && statedFillOf(described.demand.subject)) return [];
      const guess = unknownIfGuessed(described, usage);
      return guess === undefined ? [] : [{ ...usage, ...guess }];
    },
  );
}
