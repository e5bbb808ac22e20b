import { tr } from '../../base/messages/message';
import type { Rule as PdRule } from '../../engines/placement/model/rule';
import { domainName, topLevel } from '../locations';
import { listed } from '../messages';
import type { Rule } from '../rule';

export const ruleTwoPlaces: Rule = {
  code: 'placement-rules/two-places',
  severity: 'warning',
  title: tr('Voters without constraints in two places'),
  check: function* (cluster, { locations }) {
    const top = topLevel(locations);
    if (top === undefined || !locations.complete) return;
    const domains = locations.domains(top);
    if (domains.length !== 2) return;
    for (const { rule, at } of cluster.placement?.ruleFiles.flatMap((file) => file.rules) ?? []) {
      if (!isUnconstrained(rule) || rule.count < 3) continue;
      yield {
        at,
        template: tr(
          '{count} voters without constraints over {places}: one of the two has {most}, a majority, and PD chooses which. Use constraints to say how many go where.',
        ),
        args: {
          count: rule.count,
          most: Math.ceil(rule.count / 2),
          places: listed(domains.map((domain) => domainName(locations, domain))),
        },
      };
    }
  },
};

function isUnconstrained({ role, labelConstraints }: PdRule): boolean {
  return role === 'voter' && labelConstraints.every(({ key }) => key === 'engine');
}
