/**
 * Sorts rules and resolves overrides. Source: tikv/pd pkg/schedule/placement/rule.go, compareRule and
 * prepareRulesForApply.
 */
import type { Rule, RuleGroup } from '../model/rule';

/** Groups by id. A group without an entry has index 0 and overrides nothing. */
export type Groups = ReadonlyMap<string, RuleGroup>;

export function groupOf(groups: Groups, id: string): RuleGroup {
  return groups.get(id) ?? { id, index: 0, override: false };
}

/** Compares by code point, to match PD's byte order. UTF-16 order differs beyond the Basic Multilingual Plane. */
export function compareText(a: string, b: string): number {
  const [left, right] = [[...a], [...b]];
  for (let at = 0; at < left.length && at < right.length; at++) {
    const difference = (left[at]?.codePointAt(0) ?? 0) - (right[at]?.codePointAt(0) ?? 0);
    if (difference !== 0) return difference;
  }
  return left.length - right.length;
}

/** Compares rules by group index, group id, rule index and rule id. */
export function compareRules(groups: Groups, a: Rule, b: Rule): number {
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
export function rulesThatApply(sorted: readonly Rule[], groups: Groups): readonly Rule[] {
  let earlier: readonly Rule[] = [];
  let own: Rule[] = [];
  let group: string | undefined;
  for (const rule of sorted) {
    if (rule.groupId !== group) {
      earlier = groupOf(groups, rule.groupId).override ? [] : [...earlier, ...own];
      own = [];
      group = rule.groupId;
    }
    if (rule.override) own = [];
    own.push(rule);
  }
  return [...earlier, ...own];
}
