import { message, tr, trAs } from '../../../base/messages/message';
import { printNumber } from '../../../base/units/print';
import { symptomOf } from './cause';
import { repairCauses } from './causes/repairs';
import { figures } from './fields';

/** A store is Offline, and still has replicas. */
export const notLeaving = symptomOf({
  what: 'not-leaving',
  has: 'more',
  fields: ['regionCount'],
  find: ({ tikv }) =>
    tikv.flatMap(({ state, store }) => (state === 'Offline' && store.regionCount > 0 ? store : [])),
  describe: (_, store, name) =>
    message(tr('Store {name} is leaving, but still has {count} Regions'), {
      name,
      count: printNumber(store.regionCount),
    }),
  several: {
    words: tr('{stores} stores are leaving, but still have {count} Regions each'),
    figure: figures.regions,
  },
  unnamed: trAs('hint', 'is leaving, but still has {count} Regions'),
  causes: repairCauses,
});
