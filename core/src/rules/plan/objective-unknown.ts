/** Reports an objective of the plan that cannot be judged. */

import { tr } from '../../base/messages/message';
import { unmetObjectives } from '../judged-objectives';
import type { Rule } from '../rule';

/** The advice for each kind of missing input. `places` is for unknown locations of machines. */
const messages = {
  places: tr('{why}.'),
  bySubnet: tr('{why}. Confirm the zones by subnet under `hosts`.'),
  hardware: tr('{why}. Add it under `hardware`.'),
  workload: tr('{why}. Add it under `workload`.'),
};

export const objectiveUnknown: Rule = {
  code: 'plan/objective-unknown',
  severity: 'information',
  title: tr('An objective of the plan file cannot be checked'),
  usesSample: true,
  check: function* (cluster, { plan }) {
    for (const { status, objective, missing, likelyHolds, at, message: why } of unmetObjectives(
      cluster,
      plan,
    )) {
      // Skip the objectives that the user cannot settle by editing a file: `p99`, `rto`, and those that need a
      // measurement.
      if (
        status !== 'unknown' ||
        missing === undefined ||
        missing === 'measurement' ||
        objective === 'p99' ||
        objective === 'rto'
      )
        continue;
      // `likelyHolds` is set if the zones were guessed from the subnets of the addresses.
      const advice = likelyHolds === undefined ? missing : 'bySubnet';
      yield { at, template: messages[advice], args: { why } };
    }
  },
};
