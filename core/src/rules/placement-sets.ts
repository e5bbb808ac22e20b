/** What rules over placement look at: the rules of each file, and those of each policy. */
import type { Cluster } from '../input/cluster/cluster';
import type { PlacementPolicy, WrittenRule } from '../input/cluster/placement';

/** Rules that stand together. */
export interface RuleSet {
  readonly rules: readonly WrittenRule[];
  readonly policy?: PlacementPolicy;
}

/** Of policies, or of files of PD's rules. */
export type SetKind = 'policies' | 'placement-rules';

export function ruleSets({ placement }: Cluster, kind: SetKind): readonly RuleSet[] {
  if (placement === undefined) return [];
  return kind === 'policies'
    ? placement.policies.map((policy) => ({ rules: policy.rules, policy }))
    : placement.ruleFiles.map(({ rules }) => ({ rules }));
}

/** Returns the rules of all files of PD's rules. */
export function writtenRules({ placement }: Cluster): readonly WrittenRule[] {
  return placement?.ruleFiles.flatMap(({ rules }) => rules) ?? [];
}
