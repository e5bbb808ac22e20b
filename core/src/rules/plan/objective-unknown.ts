/** Reports an objective of the plan that cannot be judged. */

import { tr } from '../../base/messages/message';
import type { Rule } from '../rule';
import { openObjectives } from './judged';

const messages = {
  places: tr('{why}.'),
  bySubnet: tr('{why}. Confirm the zones by subnet under `hosts`.'),
  hardware: tr('{why}. Add it under `hardware`.'),
  workload: tr('{why}. Add it under `workload`.'),
};

export const objectiveUnknown: Rule = {
  code: 'plan/objective-unknown',
  severity: 'information',
  title: tr('An objective of the plan cannot be checked'),
  check: function* (cluster, { plan }) {
    for (const { status, objective, missing, likelyHolds, at, message: why } of openObjectives(
      cluster,
      plan,
    )) {
      // Skip measurements and time objectives, because no entry in a file would settle them.
      if (
        status !== 'unknown' ||
        missing === undefined ||
        missing === 'measurement' ||
        objective === 'p99' ||
        objective === 'rto'
      )
        continue;
      yield { at, template: messages[likelyHolds === undefined ? missing : 'bySubnet'], args: { why } };
    }
  },
};
