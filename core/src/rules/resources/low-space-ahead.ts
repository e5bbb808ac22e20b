import { unhashed } from '../../base/findings/fingerprint';
import { tr } from '../../base/messages/message';
import { monthMs, printDuration, printShare } from '../../base/units/print';
import { diskLimitsOf } from '../../model/disks/account/limits';
import { isAnyDiskFullerThan, monthFilled } from '../../model/disks/fill-date';
import { related } from '../messages';
import type { Rule } from '../rule';
import { sectionKey } from '../settings';
import { clusterSizingOf } from './sized';

/**
 * How far the rule looks ahead. Disks that fill up later need no action yet, so only the editor's lens shows that date.
 */
const monthsAhead = 12;

export const lowSpaceAhead: Rule = {
  code: 'resources/low-space-ahead',
  severity: 'information',
  title: tr('The disks reach PD’s low-space-ratio within a year'),
  check: function* (cluster, context) {
    const sizing = clusterSizingOf(cluster, context);
    if (sizing === undefined) return;
    const { plan, description, maxDiskFill } = sizing;
    const growthAt = plan?.workload.growth?.at;
    if (
      growthAt === undefined ||
      !isAnyDiskFullerThan(description, maxDiskFill, { month: monthsAhead, end: 'mid' })
    )
      return;
    const month = monthFilled(description, maxDiskFill, 'mid');
    // If the disks are already full today, `resources/low-space` reports that.
    if (month === undefined || month === 0) return;
    yield {
      at: sectionKey(cluster, 'tikv'),
      template: tr('The disks reach {share} in about {time}. PD then puts no more replicas on them.'),
      args: {
        time: unhashed(printDuration(month * monthMs)),
        share: printShare(diskLimitsOf(description).lowSpace),
      },
      related: [related(growthAt, tr('The planned growth.'))],
    };
  },
};
