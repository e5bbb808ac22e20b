import { message, tr } from '../../../base/messages/message';
import { printNumber } from '../../../base/units/print';
import type { Symptom } from './cause';
import { leastGap } from './cause';
import { leaderRule, leaderScheduler, leadersBySize } from './causes/leaders';
import { balancerOff, halted, hiddenPause, limitZero, storeWeight } from './causes/scheduling';

/** A store has over twice the usual leaders. */
export const manyLeaders: Symptom = {
  what: 'many-leaders',
  has: 'more',
  find: (evidence) => {
    const usual = evidence.median('leaders');
    return evidence.up.filter(({ leaderCount }) => leaderCount > Math.max(2 * usual, usual + leastGap));
  },
  describe: (evidence, store, name) =>
    message(tr('{name} leads {count} Regions, and the others about {usual}'), {
      name,
      count: printNumber(store.leaderCount),
      usual: printNumber(evidence.median('leaders')),
    }),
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
