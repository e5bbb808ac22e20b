/** Defines placement rules as PD stores them after validation. Source: tikv/pd pkg/schedule/placement/rule.go. */
import type { Key } from './key';

export const ruleRoles = ['voter', 'leader', 'follower', 'learner'] as const;
export type RuleRole = (typeof ruleRoles)[number];

export const constraintOperators = ['in', 'notIn', 'exists', 'notExists'] as const;
export type ConstraintOperator = (typeof constraintOperators)[number];

export interface LabelConstraint {
  readonly key: string;
  readonly op: ConstraintOperator;
  readonly values: readonly string[];
}

export interface PdRule {
  readonly groupId: string;
  readonly id: string;
  /** The position of the rule within its group. Rules apply in ascending order. */
  readonly index: number;
  /** True if this rule disables the earlier rules of its group. */
  readonly override: boolean;
  readonly startKey: Key;
  readonly endKey: Key;
  readonly role: RuleRole;
  /** True if the peers must be witnesses, which vote but hold no data. */
  readonly isWitness: boolean;
  /** The number of peers that the rule requires. */
  readonly count: number;
  readonly labelConstraints: readonly LabelConstraint[];
  readonly locationLabels: readonly string[];
  readonly isolationLevel: string;
}

export interface RuleGroup {
  readonly id: string;
  /** The position of the group among all groups. Groups apply in ascending order. */
  readonly index: number;
  /** True if this group disables the rules of earlier groups. */
  readonly override: boolean;
}

/** Returns the Raft role that a rule's role needs. Leaders and followers are voters. */
export function peerRoleOf(role: RuleRole): 'voter' | 'learner' {
  return role === 'learner' ? 'learner' : 'voter';
}
