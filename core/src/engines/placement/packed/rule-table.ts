/** The rules of a range, ready to be held against packed Regions. */
import type { Rule, RuleRole } from '../model/rule';
import type { PairMatrix, StoreTable } from './store-table';

export interface PackedRule {
  readonly rule: Rule;
  readonly count: number;
  readonly role: RuleRole;
  /** 1 for each store that it may use. */
  readonly matching: Uint8Array;
  /** 1 for each store that it or another rule with its role may use. */
  readonly matchingRole: Uint8Array;
  /** Nothing where the rule has no location labels. */
  readonly pairs: PairMatrix | undefined;
}

export interface RuleTable {
  readonly rules: readonly PackedRule[];
}

export function ruleTable(rules: readonly Rule[], stores: StoreTable): RuleTable {
  const matching = rules.map((rule) => stores.matching(rule));
  return {
    rules: rules.map((rule, at) => ({
      rule,
      count: rule.count,
      role: rule.role,
      matching: matching[at] ?? new Uint8Array(stores.count),
      matchingRole: anyOf(
        stores.count,
        matching.filter((_, other) => rules[other]?.role === rule.role),
      ),
      pairs: rule.locationLabels.length === 0 ? undefined : stores.pairs(rule.locationLabels),
    })),
  };
}

function anyOf(count: number, lists: readonly Uint8Array[]): Uint8Array {
  return Uint8Array.from({ length: count }, (_, place) => (lists.some((list) => list[place] === 1) ? 1 : 0));
}
