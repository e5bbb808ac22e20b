import { tr } from '../../base/messages/message';
import { related } from '../messages';
import { lostLevel } from '../placement-isolation';
import { writtenRules } from '../placement-sets';
import type { Rule } from '../rule';

export const ruleIsolationLost: Rule = {
  code: 'placement-rules/isolation-lost',
  severity: 'warning',
  title: tr('A rule that does not keep peers apart'),
  check: function* (cluster, context) {
    const { locationLabels } = cluster.replication;
    for (const { rule, at, locationLabels: own } of writtenRules(cluster)) {
      const lost = lostLevel(cluster, rule, context);
      if (lost === undefined) continue;
      yield {
        at: own[0] ?? at,
        template: own.length === 0 ? messages.none : messages.other,
        args: {
          ...lost,
          count: rule.count,
          has: rule.locationLabels.join(', '),
          labels: locationLabels.value.map((label) => JSON.stringify(label)).join(', '),
        },
        related: [related(locationLabels.at, messages.labels)],
      };
    }
  },
};

const messages = {
  none: tr(
    'This rule has no location_labels, and PD’s own apply only to its own rule: several of {count} peers may be in one {level}, although there are {places}. Add "location_labels": [{labels}].',
  ),
  other: tr(
    'The location_labels of this rule ({has}) do not include {level}: several of {count} peers may be in one {level}, although there are {places}. Write [{labels}].',
  ),
  labels: tr('The location labels of PD.'),
} as const;
