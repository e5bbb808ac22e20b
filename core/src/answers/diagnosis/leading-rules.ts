/** Whether any rule lets a store lead. */
import { matchesConstraints } from '../../engines/placement/label-constraint';
import type { Rule } from '../../engines/placement/model/rule';
import type { Store } from '../../engines/placement/model/store';
import type { RuleSet } from '../../engines/placement/rules/rule-set';

/** A rule for the leader keeps those for voters from having it (`ruleLeaderFitFilter` of tikv/pd, filters.go). */
export function mayLead(rules: RuleSet | undefined, store: Store): boolean {
  if (rules === undefined) return true;
  return rules.list.some(({ applied }) =>
    leading(applied).some(({ labelConstraints }) => matchesConstraints(store, labelConstraints)),
  );
}

function leading(applied: readonly Rule[]): readonly Rule[] {
  const leaders = applied.filter(({ role }) => role === 'leader');
  return leaders.length > 0 ? leaders : applied.filter(({ role }) => role === 'voter');
}
