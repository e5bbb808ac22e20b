/**
 * Divides the key space at every key where a placement rule starts or ends, and lists the rules of each resulting
 * range. Source: tikv/pd pkg/schedule/placement/rule_list.go and pkg/schedule/rangelist.
 */
import type { RuleView } from '../model/cluster-view';
import type { Key } from '../model/key';
import type { PdRule } from '../model/rule';
import { covers, cutsInside, cutsOf, segmentOf } from '../ranges';
import { compareRules, type RuleGroups, rulesThatApply } from './order';
import type { RuleError, RuleResult } from './rule-error';

/** A range in which the rules do not change. It ends where the next range of the list starts. */
export interface RuleRange {
  readonly startKey: Key;
  /** All rules that cover the range, in order. */
  readonly rules: readonly PdRule[];
  /** The rules that remain after overrides. */
  readonly applied: readonly PdRule[];
}

export type RuleList = readonly RuleRange[];

/**
 * Returns the ranges of the rules, or the reason why PD refuses the rules. As in PD, the keys before the first range
 * need no rule.
 */
export function ruleList(rules: readonly PdRule[], groups: RuleGroups): RuleResult<RuleList> {
  if (rules.length === 0)
    return { ok: false, error: { code: 'no-rule-left', pd: 'ErrBuildRuleList', figures: {} } };
  const sorted = [...rules].sort((a, b) => compareRules(groups, a, b));
  const boundaries = cutsOf(sorted);
  const list: RuleRange[] = [];
  for (const [index, startKey] of boundaries.entries()) {
    const covering = sorted.filter((rule) => covers(rule, startKey));
    const applied = rulesThatApply(covering, groups);
    const error = rangeErrorOf(applied, startKey, boundaries[index + 1] ?? '');
    if (error !== undefined) return { ok: false, error };
    list.push({ startKey, rules: covering, applied });
  }
  return { ok: true, value: list };
}

function rangeErrorOf(applied: readonly PdRule[], startKey: Key, endKey: Key): RuleError | undefined {
  const refuse = (code: RuleError['code']): RuleError => ({
    code,
    pd: 'ErrBuildRuleList',
    figures: { startKey, endKey },
  });
  if (applied.length === 0) return refuse('range-without-rule');
  const peerCountOf = (role: PdRule['role']) =>
    applied.reduce((sum, rule) => (rule.role === role ? sum + rule.count : sum), 0);
  if (peerCountOf('leader') > 1) return refuse('range-many-leaders');
  return peerCountOf('leader') + peerCountOf('voter') < 1 ? refuse('range-without-voter') : undefined;
}

/**
 * Returns the interface through which PD's decisions look up rules. A lookup that spans two ranges of the list finds
 * no rules.
 */
export function ruleView(list: RuleList): RuleView {
  return {
    rulesFor: (startKey, endKey) => segmentOf(list, startKey, endKey)?.applied ?? [],
    splitKeys: (startKey, endKey) => cutsInside(list, startKey, endKey),
  };
}
