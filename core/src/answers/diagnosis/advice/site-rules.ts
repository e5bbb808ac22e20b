/** Builds placement rules for the surviving stores, if the old rules require voters on stores that are all gone. */

import { groupBy } from '../../../base/collections/maps';
import { matchesConstraints } from '../../../engines/placement/label-constraint';
import type { Rule } from '../../../engines/placement/model/rule';
import type { Store } from '../../../engines/placement/model/store';
import { type RuleSet, ruleSet } from '../../../engines/placement/rules/rule-set';
import { isForTiflash } from '../../../model/description/classes';
import { policyPrefix } from '../../../model/description/rules';

export interface SiteRules {
  /** The ids of the rule groups that change. */
  readonly groups: readonly string[];
  readonly set: RuleSet;
}

/** The maximum number of voters in a new rule. One site needs no more. */
const mostVoters = 3;

/**
 * Replaces the rules of each affected key range with one rule for voters on the `live` TiKV stores. Rules from TiDB's
 * policies are skipped, because SQL changes them. Returns undefined if no range is affected.
 */
export function siteRules(old: RuleSet | undefined, live: readonly Store[]): SiteRules | undefined {
  if (old === undefined || live.length === 0) return undefined;
  const matching = ({ labelConstraints }: Pick<Rule, 'labelConstraints'>) =>
    live.filter((store) => matchesConstraints(store, labelConstraints)).length;
  const own = old.rules.filter((rule) => !rule.groupId.startsWith(policyPrefix) && !isForTiflash(rule));
  const broken = [
    ...groupBy(own, (rule) => `${rule.groupId} ${rule.startKey} ${rule.endKey}`).values(),
  ].filter((rules) => rules.some((rule) => rule.role !== 'learner' && matching(rule) === 0));
  const replacements = broken.map((rules, at): Rule => {
    const [first] = rules;
    const left = groupBy(
      rules.filter((rule) => matching(rule) > 0),
      (rule) => JSON.stringify(rule.labelConstraints),
    );
    const labelConstraints = left.size === 1 ? ([...left.values()][0]?.[0].labelConstraints ?? []) : [];
    const count = Math.min(mostVoters, matching({ labelConstraints }));
    return {
      ...first,
      id: `recovered-${at + 1}`,
      role: 'voter',
      isWitness: false,
      count,
      labelConstraints,
      isolationLevel: '',
    };
  });
  const dropped = new Set(broken.flat());
  const set = ruleSet([...old.rules.filter((rule) => !dropped.has(rule)), ...replacements], old.groups);
  return broken.length > 0 && set.ok
    ? { groups: [...new Set(replacements.map(({ groupId }) => groupId))], set: set.value }
    : undefined;
}
