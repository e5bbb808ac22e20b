/**
 * Sorts placement rules and resolves their overrides. Source: tikv/pd pkg/schedule/placement/rule.go, compareRule and
 * prepareRulesForApply.
 */
import type { PdRule, RuleGroup } from '../model/rule';

/** The rule groups, keyed by id. A group without an entry has index 0 and overrides nothing. */
export type RuleGroups = ReadonlyMap<string, RuleGroup>;

export function groupOf(groups: RuleGroups, id: string): RuleGroup {
  return groups.get(id) ?? { id, index: 0, override: false };
}

/**
 * Compares by code point, which gives the same order as PD's comparison of UTF-8 bytes. JavaScript's `<` compares
 * UTF-16 units, and would differ beyond the Basic Multilingual Plane.
 */
export function compareText(a: string, b: string): number {
  const [left, right] = [[...a], [...b]];
  for (let index = 0; index < left.length && index < right.length; index++) {
    const difference = (left[index]?.codePointAt(0) ?? 0) - (right[index]?.codePointAt(0) ?? 0);
    if (difference !== 0) return difference;
  }
  return left.length - right.length;
}

/** Compares rules by group index, group id, rule index and rule id. */
export function compareRules(groups: RuleGroups, a: PdRule, b: PdRule): number {
  return (
    groupOf(groups, a.groupId).index - groupOf(groups, b.groupId).index ||
    compareText(a.groupId, b.groupId) ||
    a.index - b.index ||
    compareText(a.id, b.id)
  );
}

/**
 * Returns the sorted rules that remain after overrides. An overriding rule drops the earlier rules of its group, and
 * an overriding group drops the rules of all earlier groups.
 */
export function rulesThatApply(sorted: readonly PdRule[], groups: RuleGroups): readonly PdRule[] {
  let earlierGroupsRules: readonly PdRule[] = [];
  let currentGroupRules: PdRule[] = [];
  let currentGroupId: string | undefined;
  for (const rule of sorted) {
    if (rule.groupId !== currentGroupId) {
      earlierGroupsRules = groupOf(groups, rule.groupId).override
        ? []
        : [...earlierGroupsRules, ...currentGroupRules];
      currentGroupRules = [];
      currentGroupId = rule.groupId;
    }
    if (rule.override) currentGroupRules = [];
    currentGroupRules.push(rule);
  }
  return [...earlierGroupsRules, ...currentGroupRules];
}
