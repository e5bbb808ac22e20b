import { tr } from '../../base/messages/message';
import { related } from '../messages';
import { rulesOfRuleFiles } from '../placement-sets';
import type { Rule } from '../rule';

/**
 * Reports PD's default placement rule, `pd/default`, if it disagrees with `max-replicas` or `isolation-level`. PD
 * then follows the placement rule, and the setting has no effect.
 */
export const ruleOutranksSettings: Rule = {
  code: 'placement-rules/outranks-settings',
  severity: 'warning',
  title: tr('A rule that outranks max-replicas or isolation-level'),
  check: function* (cluster) {
    const { maxReplicas, isolationLevel } = cluster.replication;
    const rules = rulesOfRuleFiles(cluster);
    for (const { rule, at, countAt } of rules) {
      // Skip `pd/default` if its group has other rules, because these may place the remaining replicas.
      const groupHasOtherRules = rules.filter((other) => other.rule.groupId === 'pd').length > 1;
      if (rule.groupId !== 'pd' || rule.id !== 'default' || groupHasOtherRules) continue;
      if (maxReplicas.at !== undefined && maxReplicas.value !== rule.count) {
        yield {
          at: countAt,
          template: messages.count,
          args: { count: rule.count, wanted: maxReplicas.value },
          related: [related(maxReplicas.at, messages.here)],
        };
      }
      if (isolationLevel.at !== undefined && isolationLevel.value !== rule.isolationLevel) {
        yield {
          at,
          template: messages.isolation,
          args: { level: isolationLevel.value, own: rule.isolationLevel },
          related: [related(isolationLevel.at, messages.here)],
        };
      }
    }
  },
};

const messages = {
  count: tr(
    'This rule places {count} replicas, and max-replicas is {wanted}. The rule decides, and the setting has no effect. To get {wanted}, change the rule with `pd-ctl config placement-rules save`.',
  ),
  isolation: tr(
    'This rule has the isolation_level “{own}”, and isolation-level is {level}: the rule decides, the setting does nothing.',
  ),
  here: tr('It is set here.'),
} as const;
