import { message, tr, trAs } from '../../../base/messages/message';
import { printNumber } from '../../../base/units/print';
import { symptomOf } from './cause';
import { repairCauses } from './causes/repairs';
import { figures } from './fields';

/** A store is Down, and still has replicas. */
export const notRepaired = symptomOf({
  what: 'not-repaired',
  has: 'more',
  fields: ['regionCount'],
  find: ({ tikv }) =>
    tikv.flatMap(({ state, store }) => (state === 'Down' && store.regionCount > 0 ? store : [])),
  describe: (_, store, name) =>
    message(tr('Store {name} is down, and still has {count} Regions'), {
      name,
      count: printNumber(store.regionCount),
    }),
  several: {
    words: tr('{stores} stores are down, and still have {count} Regions each'),
    figure: figures.regions,
  },
  unnamed: trAs('hint', 'is down, and still has {count} Regions'),
  causes: repairCauses,
});
