import { leastGap, symptomOf } from './cause';
import { leaderRule, leaderScheduler, leadersBySize } from './causes/leaders';
import { balancerOff, halted, hiddenPause, limitZero, storeWeight } from './causes/scheduling';
import { describeLeaders, severalLeaders, unnamedLeaders } from './few-leaders';
import { figures } from './fields';

/** A store has over twice the usual leaders. */
export const manyLeaders = symptomOf({
  what: 'many-leaders',
  has: 'more',
  fields: ['leaderCount'],
  find: (evidence) => {
    const usual = evidence.median(figures.leaders);
    return evidence.up.filter(({ leaderCount }) => leaderCount > Math.max(2 * usual, usual + leastGap));
  },
  describe: describeLeaders,
  several: severalLeaders,
  unnamed: unnamedLeaders,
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
});
