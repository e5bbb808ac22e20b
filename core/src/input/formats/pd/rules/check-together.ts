/**
 * Checks the placement rules of a file as a set, for duplicates, key ranges that PD rejects, and rules without
 * effect. A `WrittenRule` is a rule with its places in the file.
 */

import { repeats } from '../../../../base/collections/maps';
import type { Finding } from '../../../../base/findings/finding';
import { type Message, message, type Template } from '../../../../base/messages/message';
import type { Place } from '../../../../base/text/tree/node';
import { beforeEnd } from '../../../../engines/placement/model/key';
import type { RuleGroup } from '../../../../engines/placement/model/rule';
import { compareRules, type RuleGroups } from '../../../../engines/placement/rules/order';
import type { RuleError } from '../../../../engines/placement/rules/rule-error';
import { type RuleList, ruleList } from '../../../../engines/placement/rules/rule-list';
import type { RuleFile, WrittenRule } from '../../../cluster/placement';
import { messages, ruleFinding } from './messages';

/** The key ranges are checked only up to this number of rules, because more would be too slow during typing. */
const maxRulesForRangeChecks = 1000;

/**
 * Returns the findings for a file's rules as a set. The key ranges are checked only if every rule was readable
 * (`isComplete`), because an unreadable rule would leave a false gap.
 */
export function checkTogether(file: RuleFile, isComplete: boolean): Finding[] {
  const findings = [...duplicateFindings(file)];
  if (!isComplete || file.rules.length > maxRulesForRangeChecks) return findings;
  return [...findings, ...scopesOf(file).flatMap((scope) => checkRanges(file, scope))];
}

function duplicateFindings({ rules, groups }: RuleFile): Finding[] {
  const duplicateRules = repeats(rules, ({ rule }) => `${rule.groupId}/${rule.id}`).map(
    ({ first, again }) => {
      const args = { group: again.rule.groupId, id: again.rule.id };
      const related = [{ at: first.at, message: message(messages.first) }];
      return ruleFinding(['duplicate', 'warning'], again.at, messages.twice, { args, related });
    },
  );
  const duplicateGroups = repeats(groups, ({ group }) => group.id).map(({ first, again }) => {
    const args = { group: again.group.id };
    const related = [{ at: first.at, message: message(messages.first) }];
    return ruleFinding(['duplicate', 'warning'], again.at, messages.groupTwice, { args, related });
  });
  return [...duplicateRules, ...duplicateGroups];
}

/** Rules that are checked together. */
interface Scope {
  readonly rules: readonly WrittenRule[];
  readonly groups: RuleGroups;
  /** True if these are all the rules that PD will have, so that a range without a rule is an error. */
  readonly hasAllRules: boolean;
}

/**
 * Returns the sets of rules to check. A `bundles` file lists groups with their rules and replaces all of PD's groups,
 * so it is one set. In any other file, each group is checked alone: groups may override each other, and PD may already
 * have the rules that a group lacks.
 */
function scopesOf({ shape, rules, groups }: RuleFile): Scope[] {
  const groupsById: RuleGroups = new Map(groups.map(({ group }): [string, RuleGroup] => [group.id, group]));
  if (shape === 'bundles') return [{ rules, groups: groupsById, hasAllRules: true }];
  const groupIds = [...new Set(rules.map(({ rule }) => rule.groupId))];
  return groupIds.map((groupId) => ({
    rules: rules.filter(({ rule }) => rule.groupId === groupId),
    groups: groupsById,
    hasAllRules: false,
  }));
}

function checkRanges(file: RuleFile, scope: Scope): Finding[] {
  const keptRules = lastOfEachId(scope.rules);
  if (keptRules.length === 0) return [];
  const rulesByRange = ruleList(
    keptRules.map(({ rule }) => rule),
    scope.groups,
  );
  // For a partial set, the only error reported is a range with too many leaders. Other rules in PD could fill a gap or
  // add a missing voter.
  if (!rulesByRange.ok)
    return scope.hasAllRules || rulesByRange.error.code === 'range-many-leaders'
      ? rangeErrorFindings(rulesByRange.error, scope)
      : [];
  return overriddenRuleFindings(rulesByRange.value, keptRules, file);
}

/** Returns the last rule for each pair of group and id, which is the rule that PD keeps. */
function lastOfEachId(rules: readonly WrittenRule[]): readonly WrittenRule[] {
  return [
    ...new Map(rules.map((written) => [`${written.rule.groupId}\n${written.rule.id}`, written])).values(),
  ];
}

/** Returns the finding for a key range that PD rejects, placed on a rule that is involved. */
function rangeErrorFindings(error: RuleError, { rules, groups }: Scope): Finding[] {
  const start = String(error.figures.startKey ?? '');
  const coveringRules = rules
    .filter(({ rule }) => rule.startKey <= start && beforeEnd(start, rule.endKey))
    .sort((a, b) => compareRules(groups, a.rule, b.rule));
  const range = rangeName(start, String(error.figures.endKey ?? ''));
  const report = (code: string, at: Place | undefined, template: Template, count = 0) =>
    at === undefined ? [] : [ruleFinding([code, 'error'], at, template, { args: { range, count } })];
  switch (error.code) {
    case 'range-many-leaders': {
      const leaders = coveringRules.filter(({ rule }) => rule.role === 'leader');
      const count = leaders.reduce((sum, { rule }) => sum + rule.count, 0);
      return report('many-leaders', leaders.at(-1)?.at, messages.rangeManyLeaders, count);
    }
    case 'range-without-voter':
      return report('no-voter', coveringRules.at(-1)?.at, messages.rangeWithoutVoter);
    case 'range-without-rule': {
      const precedingRule = rules.find(({ rule }) => rule.endKey === start);
      return report('range-without-rule', (precedingRule ?? rules[0])?.at, messages.rangeWithoutRule);
    }
    default:
      return [];
  }
}

/**
 * Reports each rule that never applies because another rule of its group overrides it. Overrides between groups are not
 * reported, because TiDB's placement policies rely on them.
 */
function overriddenRuleFindings(
  rulesByRange: RuleList,
  rules: readonly WrittenRule[],
  { shape }: RuleFile,
): Finding[] {
  if (shape === 'groups') return [];
  const applied = new Set(rulesByRange.flatMap((range) => range.applied));
  return rules.flatMap(({ rule, at }) => {
    if (applied.has(rule)) return [];
    const overrider = rules.find(
      (other) =>
        other.rule.override &&
        other.rule.groupId === rule.groupId &&
        other.rule !== rule &&
        rulesByRange.some((range) => range.rules.includes(rule) && range.applied.includes(other.rule)),
    );
    if (overrider === undefined) return [];
    const args = { by: `${overrider.rule.groupId}/${overrider.rule.id}` };
    const related = [{ at: overrider.at, message: message(messages.overrides, args) }];
    return [ruleFinding(['never-applies', 'warning'], at, messages.neverApplies, { args, related })];
  });
}

/** Returns the name of a key range for a message. Long keys are truncated. */
function rangeName(start: string, end: string): Message {
  if (start === '' && end === '') return message(messages.wholeRange);
  const truncate = (key: string) => (key.length > 20 ? `${key.slice(0, 20)}…` : key);
  return message(messages.keyRange, {
    start: start === '' ? message(messages.noStart) : truncate(start),
    end: end === '' ? message(messages.noEnd) : truncate(end),
  });
}
