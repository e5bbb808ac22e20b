/** Defines PD's set of rules and groups, and patches to that set. Source: placement/config.go. */
import type { Rule, RuleGroup } from '../model/rule';
import { compareRules, compareText, type Groups, groupOf } from './order';
import type { RuleResult } from './rule-error';
import { type RuleList, ruleList } from './rule-list';

export interface RuleSet {
  /** The rules in PD's order. */
  readonly rules: readonly Rule[];
  /** The groups that have rules or non-default settings, ordered by index and then by id. */
  readonly groups: readonly RuleGroup[];
  readonly list: RuleList;
}

/** Returns the set of rules and groups, or the reason why PD would refuse it. */
export function ruleSet(rules: readonly Rule[], groups: readonly RuleGroup[]): RuleResult<RuleSet> {
  const kept = new Map(groups.filter(isNotable).map((group) => [group.id, group]));
  const list = ruleList(rules, kept);
  if (!list.ok) return list;
  for (const { groupId } of rules) kept.set(groupId, groupOf(kept, groupId));
  return {
    ok: true,
    value: {
      rules: [...rules].sort((a, b) => compareRules(kept, a, b)),
      groups: [...kept.values()].sort((a, b) => a.index - b.index || compareText(a.id, b.id)),
      list: list.value,
    },
  };
}

function isNotable({ index, override }: RuleGroup): boolean {
  return index !== 0 || override;
}

/** The pending changes of an update, by rule and group name. The last change of each wins, and null deletes a rule. */
export class RulePatch {
  private readonly rules = new Map<string, Rule | null>();
  private readonly groups = new Map<string, RuleGroup>();

  constructor(private readonly before: RuleSet) {}

  setRule(rule: Rule): void {
    this.rules.set(keyOf(rule.groupId, rule.id), rule);
  }

  deleteRule(groupId: string, id: string): void {
    this.rules.set(keyOf(groupId, id), null);
  }

  setGroup(group: RuleGroup): void {
    this.groups.set(group.id, group);
  }

  /** Resets a group to index 0 and no override. Its rules remain. */
  deleteGroup(id: string): void {
    this.setGroup({ id, index: 0, override: false });
  }

  apply(): RuleResult<RuleSet> {
    const rules = new Map<string, Rule | null>(
      this.before.rules.map((rule) => [keyOf(rule.groupId, rule.id), rule]),
    );
    for (const [key, rule] of this.rules) rules.set(key, rule);
    const groups: Groups = new Map([
      ...this.before.groups.map((group) => [group.id, group] as const),
      ...this.groups,
    ]);
    return ruleSet(
      [...rules.values()].flatMap((rule) => rule ?? []),
      [...groups.values()],
    );
  }
}

function keyOf(groupId: string, id: string): string {
  return JSON.stringify([groupId, id]);
}
