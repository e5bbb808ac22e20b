/** Groups placement rules into the sets that are checked together: one for each file, and one for each policy. */
import type { Cluster } from '../input/cluster/cluster';
import type { PlacementPolicy, WrittenRule } from '../input/cluster/placement';

/** The rules of one file or of one policy. */
export interface StatedRules {
  readonly rules: readonly WrittenRule[];
  readonly policy?: PlacementPolicy;
}

/** The source of a set: placement policies, or files of PD's placement rules. */
export type SetKind = 'policies' | 'placement-rules';

export function ruleSets({ placement }: Cluster, kind: SetKind): readonly StatedRules[] {
  if (placement === undefined) return [];
  return kind === 'policies'
    ? placement.policies.map((policy) => ({ rules: policy.rules, policy }))
    : placement.ruleFiles.map(({ rules }) => ({ rules }));
}

/** Returns the placement rules of all rule files. The rules of policies are not included. */
export function rulesOfRuleFiles({ placement }: Cluster): readonly WrittenRule[] {
  return placement?.ruleFiles.flatMap(({ rules }) => rules) ?? [];
}
