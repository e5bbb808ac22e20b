import type { Symptom } from './cause';
import { leastGap } from './cause';
import { leaderRule, leaderScheduler, leadersBySize } from './causes/leaders';
import { balancerOff, halted, hiddenPause, limitZero, storeWeight } from './causes/scheduling';
import { fewLeaders } from './few-leaders';

/** A store has over twice the usual leaders. */
export const manyLeaders: Symptom = {
  what: 'many-leaders',
  has: 'more',
  find: (evidence) => {
    const usual = evidence.median('leaders');
    return evidence.up.filter(({ leaderCount }) => leaderCount > Math.max(2 * usual, usual + leastGap));
  },
  describe: fewLeaders.describe,
  causes: [
    storeWeight('leader'),
    leaderRule,
    leaderScheduler('grant-leader'),
    balancerOff('leader'),
    limitZero('leader'),
    leadersBySize,
    halted,
    hiddenPause('balance-leader'),
  ],
};
