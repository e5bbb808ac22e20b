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

export interface Rule {
  readonly groupId: string;
  readonly id: string;
  readonly index: number;
  /** True if this rule disables the earlier rules of its group. */
  readonly override: boolean;
  readonly startKey: Key;
  readonly endKey: Key;
  readonly role: RuleRole;
  readonly isWitness: boolean;
  readonly count: number;
  readonly labelConstraints: readonly LabelConstraint[];
  readonly locationLabels: readonly string[];
  readonly isolationLevel: string;
}

export interface RuleGroup {
  readonly id: string;
  readonly index: number;
  /** True if this group disables the rules of earlier groups. */
  readonly override: boolean;
}

/** Returns the Raft role that a rule's role needs. Leaders and followers are voters. */
export function peerRoleOf(role: RuleRole): 'voter' | 'learner' {
  return role === 'learner' ? 'learner' : 'voter';
}
