import { message, tr } from '../../../base/messages/message';
import { printNumber } from '../../../base/units/print';
import type { Symptom } from './cause';
import { leastGap } from './cause';
import {
  justRestarted,
  leaderRule,
  leaderScheduler,
  leadersBySize,
  rejectLeader,
  slowStore,
} from './causes/leaders';
import { balancerOff, halted, hiddenPause, limitZero, storeWeight } from './causes/scheduling';
import { fewRegions } from './few-regions';

/** A store has under half the usual leaders. One that also has few Regions cannot lead more, so it is left out. */
export const fewLeaders: Symptom = {
  what: 'few-leaders',
  has: 'less',
  find: (evidence) => {
    const usual = evidence.median('leaders');
    const empty = new Set(fewRegions.find(evidence));
    return evidence.up.filter(
      (store) => store.leaderCount < Math.min(usual / 2, usual - leastGap) && !empty.has(store),
    );
  },
  describe: (evidence, store, name) =>
    message(tr('{name} leads {count} Regions, and the others about {usual}'), {
      name,
      count: printNumber(store.leaderCount),
      usual: printNumber(evidence.median('leaders')),
    }),
  causes: [
    leaderScheduler('evict-leader'),
    leaderRule,
    rejectLeader,
    storeWeight('leader'),
    balancerOff('leader'),
    limitZero('leader'),
    slowStore,
    justRestarted,
    leadersBySize,
    halted,
    hiddenPause('balance-leader'),
  ],
};
