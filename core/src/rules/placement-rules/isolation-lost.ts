import { tr } from '../../base/messages/message';
import { locationLabelsFix } from '../../input/formats/pd/rules/messages';
import { related } from '../messages';
import { lostLevel } from '../placement-isolation';
import { rulesOfRuleFiles } from '../placement-sets';
import type { Rule } from '../rule';

export const ruleIsolationLost: Rule = {
  code: 'placement-rules/isolation-lost',
  severity: 'warning',
  title: tr('A rule that does not keep peers apart'),
  check: function* (cluster, context) {
    const { locationLabels } = cluster.replication;
    for (const { rule, at, map, locationLabels: ruleLabelPlaces } of rulesOfRuleFiles(cluster)) {
      // Find the coarsest location label that PD's settings have and the rule omits. A label counts only if the rule's
      // stores are in several of its domains. The result has the label (`level`) and the number of those domains
      // (`places`).
      const omittedLevel = lostLevel(cluster, rule, context);
      if (omittedLevel === undefined) continue;
      yield {
        at: ruleLabelPlaces[0] ?? at,
        template: ruleLabelPlaces.length === 0 ? messages.noLocationLabels : messages.levelOmitted,
        args: {
          ...omittedLevel,
          count: rule.count,
          has: rule.locationLabels.join(', '),
          labels: locationLabels.value.map((label) => JSON.stringify(label)).join(', '),
        },
        related: [related(locationLabels.at, messages.labels)],
        fixes: map
          ? locationLabelsFix(map, [...new Set([...locationLabels.value, ...rule.locationLabels])])
          : [],
      };
    }
  },
};

const messages = {
  noLocationLabels: tr(
    'This rule has no location_labels, and PD’s location-labels apply only to the default rule: several of {count} peers may be in one {level}, although there are {places}. Add "location_labels": [{labels}].',
  ),
  levelOmitted: tr(
    'The location_labels of this rule ({has}) do not include {level}: several of {count} peers may be in one {level}, although there are {places}. Write [{labels}].',
  ),
  labels: tr('The location labels of PD.'),
} as const;
