import { message, tr, verbatim } from '../../../base/messages/message';
import { mib } from '../../../base/units/factors';
import { printBytes, printNumber } from '../../../base/units/print';
import { defaultConfig } from '../../../engines/placement/model/config';
import { meanRegionMib } from '../../diagnosis/store-state';
import type { Symptom } from './cause';
import { byObstacle, neverSeen } from './cause';
import { halted } from './causes/scheduling';

/** At least 100 Regions are so small on average that PD would merge them. Source: tikv/pd merge_checker.go. */
export const manySmallRegions: Symptom = {
  what: 'many-regions',
  has: 'more',
  isOfCluster: true,
  find: ({ up, cluster }) => {
    const size = meanRegionMib(up);
    return cluster.data.regions >= 100 && size > 0 && size < defaultConfig.schedule.maxMergeRegionSizeMib
      ? up.slice(0, 1)
      : [];
  },
  describe: (evidence) =>
    message(tr('The {count} Regions have only {size} on average'), {
      count: printNumber(evidence.cluster.data.regions),
      size: printBytes(meanRegionMib(evidence.up) * mib, 'binary'),
    }),
  causes: [
    {
      id: 'merge-off',
      name: tr('merging that is switched off'),
      needs: ['config'],
      prove: byObstacle(({ code }) =>
        ['merge-schedule-limit-zero', 'max-merge-region-size-zero'].includes(code),
      ),
    },
    {
      id: 'tables-apart',
      name: verbatim('enable-cross-table-merge = false'),
      needs: ['config'],
      prove: byObstacle(({ code }) => code === 'merge-within-tables'),
    },
    halted,
    {
      id: 'merge-waits',
      name: tr('a recent split or restart of PD'),
      isHarmless: true,
      prove: neverSeen,
      look: [tr('List the stores again after `split-merge-interval`, which is an hour by default.'), 'store'],
    },
    {
      id: 'merge-denied',
      name: tr('rules or attributes that keep tables apart'),
      isHarmless: true,
      prove: neverSeen,
      look: [
        tr('Look for `merge_option=deny` in information_schema.attributes, and for rules with key ranges.'),
        'config placement-rules show',
      ],
    },
  ],
};
