/**
 * Builds placement rules for the surviving stores after the loss of a site, which here means a data centre. They are
 * needed if the old rules require voters on stores that are all gone.
 */

import { groupBy } from '../../../base/collections/maps';
import { matchesConstraints } from '../../../engines/placement/label-constraint';
import type { PdRule } from '../../../engines/placement/model/rule';
import type { Store } from '../../../engines/placement/model/store';
import { type RuleSet, ruleSet } from '../../../engines/placement/rules/rule-set';
import { isForTiflash } from '../../../model/description/classes';
import { policyPrefix } from '../../../model/description/rules';

export interface SiteRules {
  /** The ids of the rule groups that change. */
  readonly groups: readonly string[];
  /** All rules after the change. */
  readonly set: RuleSet;
}

/** The maximum number of voters in a new rule. One site needs no more. */
const maxVoters = 3;

/**
 * Finds the key ranges whose rules need voters on lost stores. Each such range gets one new rule instead, which puts
 * the voters on the `live` TiKV stores. Rules from TiDB's placement policies are skipped, because only SQL may change
 * them. Returns undefined if no range is affected.
 */
export function siteRules(old: RuleSet | undefined, live: readonly Store[]): SiteRules | undefined {
  if (old === undefined || live.length === 0) return undefined;
  const countMatchingStores = ({ labelConstraints }: Pick<PdRule, 'labelConstraints'>) =>
    live.filter((store) => matchesConstraints(store, labelConstraints)).length;
  const editableRules = old.rules.filter(
    (rule) => !rule.groupId.startsWith(policyPrefix) && !isForTiflash(rule),
  );
  // Group the rules by rule group and key range. A range is broken if a rule for its voters matches no live store.
  const brokenRanges = [
    ...groupBy(editableRules, (rule) => `${rule.groupId} ${rule.startKey} ${rule.endKey}`).values(),
  ].filter((rules) => rules.some((rule) => rule.role !== 'learner' && countMatchingStores(rule) === 0));
  const replacements = brokenRanges.map((rules, index): PdRule => {
    const [first] = rules;
    const matchingRulesByConstraints = groupBy(
      rules.filter((rule) => countMatchingStores(rule) > 0),
      (rule) => JSON.stringify(rule.labelConstraints),
    );
    // Keep the constraints if all rules that still match a store agree on them. Otherwise accept any store.
    const labelConstraints =
      matchingRulesByConstraints.size === 1
        ? ([...matchingRulesByConstraints.values()][0]?.[0].labelConstraints ?? [])
        : [];
    const count = Math.min(maxVoters, countMatchingStores({ labelConstraints }));
    return {
      ...first,
      id: `recovered-${index + 1}`,
      role: 'voter',
      isWitness: false,
      count,
      labelConstraints,
      isolationLevel: '',
    };
  });
  const dropped = new Set(brokenRanges.flat());
  const newRuleSet = ruleSet(
    [...old.rules.filter((rule) => !dropped.has(rule)), ...replacements],
    old.groups,
  );
  return brokenRanges.length > 0 && newRuleSet.ok
    ? { groups: [...new Set(replacements.map(({ groupId }) => groupId))], set: newRuleSet.value }
    : undefined;
}
