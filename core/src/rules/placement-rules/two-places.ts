import { tr } from '../../base/messages/message';
import type { PdRule } from '../../engines/placement/model/rule';
import { domainName, firstSplittingLevel } from '../locations';
import { listed } from '../messages';
import { rulesOfRuleFiles } from '../placement-sets';
import type { Rule } from '../rule';

export const ruleTwoPlaces: Rule = {
  code: 'placement-rules/two-places',
  severity: 'warning',
  title: tr('Voters without constraints across two sites'),
  check: function* (cluster, { locations }) {
    const top = firstSplittingLevel(locations);
    // Check only clusters with exactly two domains, such as two zones, on the coarsest level where the stores differ.
    if (top?.domains.length !== 2 || !locations.complete) return;
    for (const { rule, at } of rulesOfRuleFiles(cluster)) {
      if (!isUnconstrained(rule) || rule.count < 3) continue;
      yield {
        at,
        template: tr(
          '{count} voters without constraints over {places}: one of the two has {most}, a majority, and PD chooses which. Use constraints to say how many go where.',
        ),
        args: {
          count: rule.count,
          most: Math.ceil(rule.count / 2),
          places: listed(top.domains.map((domain) => domainName(locations, domain))),
        },
      };
    }
  },
};

/** Returns true for a rule of voters that may use any location. A constraint on `engine` only chooses TiKV or TiFlash. */
function isUnconstrained({ role, labelConstraints }: PdRule): boolean {
  return role === 'voter' && labelConstraints.every(({ key }) => key === 'engine');
}
