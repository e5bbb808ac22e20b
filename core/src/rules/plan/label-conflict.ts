/** Reports a machine for which the plan and an instance's own labels give different locations. */

import { tr } from '../../base/messages/message';
import { statedLabels } from '../../input/formats/operator/domains';
import { related } from '../messages';
import type { Rule } from '../rule';

const messages = {
  conflict: tr(
    'The plan gives {host} the {key} {planned}, but {instance} has the label {key}={own}. The answers go by that label. Correct the one that is wrong.',
  ),
  own: tr('The label of {instance}'),
};

export const labelConflict: Rule = {
  code: 'plan/label-conflict',
  severity: 'error',
  title: tr('The plan contradicts the labels of an instance'),
  check: function* ({ instances }, { plan }) {
    const reported = new Set<unknown>();
    for (const { id, host, labels, plannedDomains } of instances) {
      const name = host?.value ?? id;
      const stated = plan?.hosts.get(name)?.labels ?? [];
      for (const { key, value, valueAt, where } of stated.length === 0 ? [] : labels) {
        // The plan overrides labels that are only assumed for a Pod.
        if (where === 'scheduling') continue;
        const planned =
          stated.find((label) => label.key.toLowerCase() === key.toLowerCase()) ??
          statedLabels(plannedDomains, [key])[0];
        if (planned === undefined || planned.value.toLowerCase() === value.toLowerCase()) continue;
        if (reported.has(planned.valueAt)) continue;
        reported.add(planned.valueAt);
        yield {
          at: planned.valueAt,
          template: messages.conflict,
          args: { host: name, key, planned: planned.value, instance: id, own: value },
          related: [related(valueAt, messages.own, { instance: id })],
        };
      }
    }
  },
};
