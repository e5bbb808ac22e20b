/** Defines a copy rule: a placement rule, reduced to what decides each store's share of the copies and the leaders. */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import type { PdRule, RuleRole } from '../../engines/placement/model/rule';

/** A rule for some copies of one class of data. */
export interface CopyRule
  extends Pick<PdRule, 'count' | 'labelConstraints' | 'locationLabels' | 'isolationLevel'> {
  readonly component: 'tikv' | 'tiflash';
  /** The index of the class. Rules with the same index place the same data. */
  readonly dataClass: number;
  /** The class's fraction of all data, from 0 to 1. */
  readonly share: number;
  /** The priority for holding leaders: the live stores with the lowest number lead the Regions. Infinite for learners. */
  readonly leaderPriority: number;
  /** PD's rules that were merged into this one. */
  readonly merged: readonly PdRule[];
}

export const leaderPriorityByRole: Readonly<Record<RuleRole, number>> = {
  leader: 0,
  voter: 1,
  follower: 2,
  learner: Number.POSITIVE_INFINITY,
};

/**
 * Returns the copy rules for PD's rules of one class of data. Rules that select the same stores are merged, because a
 * store holds only one copy of a Region.
 */
export function mergedRules(
  rules: readonly PdRule[],
  data: Pick<CopyRule, 'component' | 'dataClass' | 'share'>,
): CopyRule[] {
  const rulesByConstraints = groupBy(rules, ({ labelConstraints }) => JSON.stringify(labelConstraints));
  return [...rulesByConstraints.values()].map((merged) => ({
    component: data.component,
    count: sum(merged.map(({ count }) => count)),
    labelConstraints: merged[0].labelConstraints,
    locationLabels: merged[0].locationLabels,
    isolationLevel: merged[0].isolationLevel,
    dataClass: data.dataClass,
    share: data.share,
    merged,
    leaderPriority: Math.min(...merged.map(({ role }) => leaderPriorityByRole[role])),
  }));
}
