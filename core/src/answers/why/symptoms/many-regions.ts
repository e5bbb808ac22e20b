import { message, tr, verbatim } from '../../../base/messages/message';
import { mib } from '../../../base/units/factors';
import { printBytes, printNumber } from '../../../base/units/print';
import { initialRegionCount } from '../../../engines/placement/store/state';
import { configKey } from '../../../input/schemas/config/catalogue';
import type { Description } from '../../../model/description/describe';
import { meanRegionMib } from '../../diagnosis/store-state';
import { byObstacle, causeOf, neverSeen, symptomOf } from './cause';
import { regionCountOf } from './causes/regions';
import { halted } from './causes/scheduling';

/** Returns the size up to which PD merges Regions. If that is set to 0, it returns the default of PD's version. */
function mergeLimitMib({ view, source }: Description): number {
  return (
    view.config.schedule.maxMergeRegionSizeMib ||
    Number(configKey('pd', 'schedule.max-merge-region-size')?.defaultIn(source.cluster.version.value))
  );
}

/** At least 100 Regions are so small on average that PD would merge them. Source: tikv/pd merge_checker.go. */
export const manySmallRegions = symptomOf({
  what: 'many-regions',
  has: 'more',
  isOfCluster: true,
  fields: ['regionCount', 'regionSizeMib'],
  find: (evidence) => {
    const { up, described } = evidence;
    const size = meanRegionMib(up);
    return regionCountOf(evidence) >= initialRegionCount && size > 0 && size < mergeLimitMib(described)
      ? up.slice(0, 1)
      : [];
  },
  describe: (evidence) =>
    message(tr('The {count} Regions have only {size} on average'), {
      count: printNumber(regionCountOf(evidence)),
      size: printBytes(meanRegionMib(evidence.up) * mib, 'binary'),
    }),
  causes: [
    causeOf({
      id: 'merge-off',
      name: tr('disabled Region merging'),
      needs: ['config'],
      fields: [],
      prove: byObstacle(({ code }) =>
        ['merge-schedule-limit-zero', 'max-merge-region-size-zero'].includes(code),
      ),
    }),
    causeOf({
      id: 'tables-apart',
      name: verbatim('enable-cross-table-merge = false'),
      needs: ['config'],
      fields: [],
      prove: byObstacle(({ code }) => code === 'merge-within-tables'),
    }),
    halted,
    causeOf({
      id: 'merge-waits',
      name: tr('a recent split or restart of PD'),
      isHarmless: true,
      fields: [],
      prove: neverSeen,
      look: [tr('List the stores again after `split-merge-interval`, which is an hour by default.'), 'store'],
    }),
    causeOf({
      id: 'merge-denied',
      name: tr('rules or attributes that keep tables apart'),
      isHarmless: true,
      fields: [],
      prove: neverSeen,
      look: [
        tr('Look for `merge_option=deny` in information_schema.attributes, and for rules with key ranges.'),
        'config placement-rules show',
      ],
    }),
  ],
});
