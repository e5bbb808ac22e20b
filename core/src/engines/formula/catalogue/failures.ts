/**
 * Defines the formulas for failure rates. The input `failures_of_all` is the sum of the yearly failure rates of all
 * machines, disks and failure domains ("places"), and `repair_time` is how long one failure lasts.
 */
import { tr } from '../../../base/messages/message';
import { derivedSource, type Formula } from '../formula';

export const failureFormulas: readonly Formula[] = [
  {
    name: 'failures_per_year',
    unit: '/year',
    expression: 'failures_of_all',
    title: tr('Expected failures'),
    explanation: tr(
      'The total for all machines, disks and failure domains, from their failure rates in the plan file.',
    ),
    source: derivedSource,
  },
  {
    name: 'failures_overlapping',
    unit: '/year',
    expression: 'failures_of_all * failures_of_all * repair_time',
    title: tr('Failures during the repair of another'),
    explanation: tr('How often two are down at once, if failures are independent.'),
    source: derivedSource,
  },
];
