/** Defines PD's set of placement rules and rule groups, and patches to that set. Source: placement/config.go. */
import type { PdRule, RuleGroup } from '../model/rule';
import { compareRules, compareText, groupOf, type RuleGroups } from './order';
import type { RuleResult } from './rule-error';
import { type RuleList, ruleList } from './rule-list';

export interface RuleSet {
  /** The rules in PD's order. */
  readonly rules: readonly PdRule[];
  /** The groups that have rules or non-default settings, ordered by index and then by id. */
  readonly groups: readonly RuleGroup[];
  /** The same rules, arranged by key range. */
  readonly list: RuleList;
}

/** Builds a rule set, or returns the reason why PD would refuse it. */
export function ruleSet(rules: readonly PdRule[], groups: readonly RuleGroup[]): RuleResult<RuleSet> {
  const groupsById = new Map(groups.filter(hasNonDefaultSettings).map((group) => [group.id, group]));
  const list = ruleList(rules, groupsById);
  if (!list.ok) return list;
  // Add a default entry for each group that has rules but no settings.
  for (const { groupId } of rules) groupsById.set(groupId, groupOf(groupsById, groupId));
  return {
    ok: true,
    value: {
      rules: [...rules].sort((a, b) => compareRules(groupsById, a, b)),
      groups: [...groupsById.values()].sort((a, b) => a.index - b.index || compareText(a.id, b.id)),
      list: list.value,
    },
  };
}

function hasNonDefaultSettings({ index, override }: RuleGroup): boolean {
  return index !== 0 || override;
}

/**
 * The pending changes of an update, keyed by the ids of the rules and groups. The last change to a rule or group
 * wins, and null deletes a rule.
 */
export class RulePatch {
  private readonly rules = new Map<string, PdRule | null>();
  private readonly groups = new Map<string, RuleGroup>();

  constructor(private readonly before: RuleSet) {}

  setRule(rule: PdRule): void {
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
    const rules = new Map<string, PdRule | null>(
      this.before.rules.map((rule) => [keyOf(rule.groupId, rule.id), rule]),
    );
    for (const [key, rule] of this.rules) rules.set(key, rule);
    const groups: RuleGroups = new Map([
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
