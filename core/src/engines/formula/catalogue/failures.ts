/** Defines the formulas for failure rates. */
import { tr } from '../../../base/messages/message';
import { derived, type Formula } from '../formula';

export const failures: readonly Formula[] = [
  {
    name: 'failures_per_year',
    unit: '/year',
    expression: 'failures_of_all',
    title: tr('Expected failures'),
    explanation: tr('Of all machines, disks and places together, as the plan rates one of each.'),
    source: derived,
  },
  {
    name: 'failures_overlapping',
    unit: '/year',
    expression: 'failures_of_all * failures_of_all * repair_time',
    title: tr('Failures during the repair of another'),
    explanation: tr('So often two are down at once, if they do not depend on one another.'),
    source: derived,
  },
];
