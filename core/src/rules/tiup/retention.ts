/**
 * Reports Prometheus retention settings that have no effect, because TiUP rejects the value or prefers the size to
 * the time.
 */

import { tr } from '../../base/messages/message';
import { textAt } from '../../base/text/tree/walk';
import { retentionSize, retentionTime, retentionTimeField } from '../../input/formats/tiup/retention';
import { related, removalFix } from '../messages';
import type { Rule } from '../rule';
import { instancesOf, writtenScalarAt } from './instances';

export const retention: Rule = {
  code: 'tiup/retention',
  severity: 'warning',
  title: tr('A retention that TiUP does not take'),
  onFragments: true,
  check: function* (cluster, context) {
    for (const { section, node } of instancesOf(cluster, context)) {
      if (section.component !== 'prometheus') continue;
      const timeField = retentionTimeField((name) => textAt(node, name));
      const time = writtenScalarAt(node, timeField);
      const size = writtenScalarAt(node, 'storage_retention_size');
      // `retentionTime` and `retentionSize` return what TiUP really uses. An invalid time becomes the default, and an
      // invalid size becomes ''.
      if (time !== undefined && retentionTime(time.text) !== time.text.trim()) {
        yield { at: time, template: messages.time, args: { value: time.text } };
      }
      if (size === undefined) continue;
      if (retentionSize(size.text) === '')
        yield { at: size, template: messages.size, args: { value: size.text } };
      else if (time !== undefined) {
        yield {
          at: time,
          severity: 'information',
          template: messages.both,
          fixes: removalFix(node, timeField),
          related: [related(size, tr('The size.'))],
        };
      }
    }
  },
};

const messages = {
  time: tr('TiUP takes only whole days, and keeps 30 days instead of {value}. Write it in days, as 15d.'),
  size: tr(
    'TiUP does not accept {value} as a size, and sets no limit. Write a whole number with a unit, as 50GB.',
  ),
  both: tr('If storage_retention_size is set, the time has no effect: Prometheus gets only the size.'),
};
