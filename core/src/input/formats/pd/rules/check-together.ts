/** Checks the rules of a file as a set, for duplicates, ranges that PD rejects, and rules without effect. */

import { repeats } from '../../../../base/collections/maps';
import type { Finding } from '../../../../base/findings/finding';
import { type Message, message, type Template } from '../../../../base/messages/message';
import type { Place } from '../../../../base/text/tree/node';
import { beforeEnd } from '../../../../engines/placement/model/key';
import type { RuleGroup } from '../../../../engines/placement/model/rule';
import { compareRules, type Groups } from '../../../../engines/placement/rules/order';
import type { RuleError } from '../../../../engines/placement/rules/rule-error';
import { type RuleList, ruleList } from '../../../../engines/placement/rules/rule-list';
import type { RuleFile, WrittenRule } from '../../../cluster/placement';
import { messages, ruleFinding } from './messages';

/** The most rules whose ranges are checked. More would be too slow during typing. Each single rule is still checked. */
const rangesMax = 1000;

/**
 * Returns the findings for a file's rules as a set. `complete` is true if every rule was readable, so that a gap is
 * real.
 */
export function checkTogether(file: RuleFile, complete: boolean): Finding[] {
  const findings = [...twice(file)];
  if (!complete || file.rules.length > rangesMax) return findings;
  return [...findings, ...scopesOf(file).flatMap((scope) => checkRanges(file, scope))];
}

function twice({ rules, groups }: RuleFile): Finding[] {
  const sameRules = repeats(rules, ({ rule }) => `${rule.groupId}/${rule.id}`).map(({ first, again }) => {
    const args = { group: again.rule.groupId, id: again.rule.id };
    const related = [{ at: first.at, message: message(messages.first) }];
    return ruleFinding(['duplicate', 'warning'], again.at, messages.twice, { args, related });
  });
  const sameGroups = repeats(groups, ({ group }) => group.id).map(({ first, again }) => {
    const args = { group: again.group.id };
    const related = [{ at: first.at, message: message(messages.first) }];
    return ruleFinding(['duplicate', 'warning'], again.at, messages.groupTwice, { args, related });
  });
  return [...sameRules, ...sameGroups];
}

interface Scope {
  readonly rules: readonly WrittenRule[];
  readonly groups: Groups;
  /** True if these are all the rules that PD will have, so that a range without a rule is an error. */
  readonly isAll: boolean;
}

/**
 * Returns the sets of rules that are checked together. Unless the file replaces all groups, each group is checked
 * alone: groups may override each other, and PD may already have the rules that a group lacks.
 */
function scopesOf({ shape, rules, groups }: RuleFile): Scope[] {
  const known: Groups = new Map(groups.map(({ group }): [string, RuleGroup] => [group.id, group]));
  if (shape === 'bundles') return [{ rules, groups: known, isAll: true }];
  const names = [...new Set(rules.map(({ rule }) => rule.groupId))];
  return names.map((name) => ({
    rules: rules.filter(({ rule }) => rule.groupId === name),
    groups: known,
    isAll: false,
  }));
}

function checkRanges(file: RuleFile, scope: Scope): Finding[] {
  const written = last(scope.rules);
  if (written.length === 0) return [];
  const list = ruleList(
    written.map(({ rule }) => rule),
    scope.groups,
  );
  if (!list.ok)
    return scope.isAll || list.error.code === 'range-many-leaders' ? refusal(list.error, scope) : [];
  return withoutEffect(list.value, written, file);
}

/** Returns the last rule of each name, which is the rule that PD keeps. */
function last(rules: readonly WrittenRule[]): readonly WrittenRule[] {
  return [
    ...new Map(rules.map((written) => [`${written.rule.groupId}\n${written.rule.id}`, written])).values(),
  ];
}

function refusal(error: RuleError, { rules, groups }: Scope): Finding[] {
  const start = String(error.figures.startKey ?? '');
  const covering = rules
    .filter(({ rule }) => rule.startKey <= start && beforeEnd(start, rule.endKey))
    .sort((a, b) => compareRules(groups, a.rule, b.rule));
  const range = rangeName(start, String(error.figures.endKey ?? ''));
  const report = (code: string, at: Place | undefined, template: Template, count = 0) =>
    at === undefined ? [] : [ruleFinding([code, 'error'], at, template, { args: { range, count } })];
  switch (error.code) {
    case 'range-many-leaders': {
      const leaders = covering.filter(({ rule }) => rule.role === 'leader');
      const count = leaders.reduce((sum, { rule }) => sum + rule.count, 0);
      return report('many-leaders', leaders.at(-1)?.at, messages.rangeManyLeaders, count);
    }
    case 'range-without-voter':
      return report('no-voter', covering.at(-1)?.at, messages.rangeWithoutVoter);
    case 'range-without-rule': {
      const before = rules.find(({ rule }) => rule.endKey === start);
      return report('range-without-rule', (before ?? rules[0])?.at, messages.rangeWithoutRule);
    }
    default:
      return [];
  }
}

/** Reports rules that another rule of their group overrides everywhere. Overrides between groups are normal for policies. */
function withoutEffect(list: RuleList, rules: readonly WrittenRule[], { shape }: RuleFile): Finding[] {
  if (shape === 'groups') return [];
  const applied = new Set(list.flatMap((range) => range.applied));
  return rules.flatMap(({ rule, at }) => {
    if (applied.has(rule)) return [];
    const by = rules.find(
      (other) =>
        other.rule.override &&
        other.rule.groupId === rule.groupId &&
        other.rule !== rule &&
        list.some((range) => range.rules.includes(rule) && range.applied.includes(other.rule)),
    );
    if (by === undefined) return [];
    const args = { by: `${by.rule.groupId}/${by.rule.id}` };
    const related = [{ at: by.at, message: message(messages.overrides, args) }];
    return [ruleFinding(['never-applies', 'warning'], at, messages.neverApplies, { args, related })];
  });
}

/** Returns the name of a key range for a message. Long keys are truncated. */
function rangeName(start: string, end: string): Message {
  if (start === '' && end === '') return message(messages.wholeRange);
  const short = (key: string) => (key.length > 20 ? `${key.slice(0, 20)}…` : key);
  return message(messages.keyRange, {
    start: start === '' ? message(messages.noStart) : short(start),
    end: end === '' ? message(messages.noEnd) : short(end),
  });
}
