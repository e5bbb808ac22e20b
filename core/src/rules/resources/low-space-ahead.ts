import { unhashed } from '../../base/findings/fingerprint';
import { tr } from '../../base/messages/message';
import { monthMs, printDuration, printShare } from '../../base/units/print';
import { isFilled, monthFilled } from '../../model/capacity/disk-fill';
import { related } from '../messages';
import type { Rule } from '../rule';
import { sectionKey } from '../settings';
import { sizedOf } from './sized';

/** The months that the rule looks ahead. Disks are ordered within a year, and the lens shows later dates. */
const monthsAhead = 12;

export const lowSpaceAhead: Rule = {
  code: 'resources/low-space-ahead',
  severity: 'information',
  title: tr('The disks reach PD’s line within a year'),
  check: function* (cluster, context) {
    const sized = sizedOf(cluster, context);
    if (sized === undefined) return;
    const { plan, described, fillMax } = sized;
    const growth = plan?.workload.growth?.at;
    if (growth === undefined || !isFilled(described, fillMax, { month: monthsAhead, end: 'mid' })) return;
    const month = monthFilled(described, fillMax, 'mid');
    if (month === undefined || month === 0) return;
    yield {
      at: sectionKey(cluster, 'tikv'),
      template: tr('The disks reach {share} in about {time}. PD then puts no more copies on them.'),
      args: {
        time: unhashed(printDuration(month * monthMs)),
        share: printShare(cluster.replication.lowSpaceRatio.value),
      },
      related: [related(growth, tr('The planned growth.'))],
    };
  },
};
