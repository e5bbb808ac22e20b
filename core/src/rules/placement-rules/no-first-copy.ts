/**
 * Reports a rule that PD can never satisfy for some Regions. With an isolation level, PD refuses every store for a rule
 * that has no peer yet. Source: tikv/pd pkg/schedule/filter/filters.go, isolationFilter.
 */

import { defaultCopyBounds } from '../../answers/judge/default-copies';
import { sum } from '../../base/collections/sum';
import { tr } from '../../base/messages/message';
import { matchesConstraints } from '../../engines/placement/label-constraint';
import type { PdRule } from '../../engines/placement/model/rule';
import { removalFix } from '../messages';
import { rulesOfRuleFiles } from '../placement-sets';
import { ruleStoresOf } from '../placement-stores';
import type { Rule } from '../rule';

const template = tr(
  'PD never adds the first peer of a rule with isolation_level, so a Region that has no peer for this rule stays without one. Set the rule without isolation_level, and add that only when all Regions follow the rule.',
);

export const ruleNoFirstCopy: Rule = {
  code: 'placement-rules/no-first-copy',
  severity: 'warning',
  title: tr('A rule that cannot get its first peer'),
  check: function* (cluster) {
    const written = rulesOfRuleFiles(cluster);
    const isolated = written.filter(
      ({ rule }) => rule.isolationLevel !== '' && rule.locationLabels.length > 0,
    );
    if (isolated.length === 0) return;
    const stores = ruleStoresOf(cluster).map(({ store }) => store);
    const boundsOn = defaultCopyBounds(cluster, stores);
    for (const { rule, at, map } of isolated) {
      if (!stores.some((store) => matchesConstraints(store, rule.labelConstraints))) continue;
      // PD fills the rules in their order, so an earlier rule takes any peer that suits both.
      const taken = written
        .filter((other) => comesBefore(other.rule, rule))
        .map((other) => Math.min(other.rule.count, boundsOn(rule, other.rule).most));
      if (boundsOn(rule).least <= sum(taken))
        yield { at, template, args: {}, fixes: map ? removalFix(map, 'isolation_level') : [] };
    }
  },
};

/** Returns true if two rules of one group place the same keys, and PD fills `other` first. */
function comesBefore(other: PdRule, rule: PdRule): boolean {
  return (
    !rule.override &&
    other.groupId === rule.groupId &&
    other.startKey === rule.startKey &&
    other.endKey === rule.endKey &&
    (other.index === rule.index ? other.id < rule.id : other.index < rule.index)
  );
}
