import { message, tr, trAs } from '../../../base/messages/message';
import { printNumber } from '../../../base/units/print';
import { leastGap, type Symptom, symptomOf } from './cause';
import {
  justRestarted,
  leaderRule,
  leaderScheduler,
  leadersBySize,
  rejectLeader,
  slowStore,
} from './causes/leaders';
import { balancerOff, halted, hiddenPause, limitZero, storeWeight } from './causes/scheduling';
import { holdsLittle } from './few-regions';
import { figures } from './fields';

export const unnamedLeaders = {
  ...trAs('hint', 'leads {count} Regions, and the others about {usual}'),
  short: trAs('hint', 'leads {count} Regions'),
};

export const severalLeaders = {
  words: {
    ...tr('{stores} stores lead {count} Regions each, and the others about {usual}'),
    short: tr('{stores} stores lead {count} Regions each'),
  },
  figure: figures.leaders,
};

/** Words how many leaders a store has, beside the usual number. */
export const describeLeaders: Symptom<'leaderCount'>['describe'] = (evidence, store, name) =>
  message(
    {
      ...tr('Store {name} leads {count} Regions, and the others about {usual}'),
      short: tr('Store {name} leads {count} Regions'),
    },
    {
      name,
      count: printNumber(store.leaderCount),
      usual: printNumber(evidence.median(figures.leaders)),
    },
  );

/** A store has under half the usual leaders. One that also has few Regions cannot lead more, so it is left out. */
export const fewLeaders = symptomOf({
  what: 'few-leaders',
  has: 'less',
  fields: ['leaderCount'],
  find: (evidence) => {
    const usual = evidence.median(figures.leaders);
    return evidence.up.filter(
      (store) => store.leaderCount < Math.min(usual / 2, usual - leastGap) && !holdsLittle(evidence, store),
    );
  },
  describe: describeLeaders,
  several: severalLeaders,
  unnamed: unnamedLeaders,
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
});
