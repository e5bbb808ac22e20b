/** Finds the placement rules of the main data, which is all data without a policy or rules of its own. */

import { sum } from '../../../base/collections/sum';
import type { PdRule } from '../../../engines/placement/model/rule';
import type { RuleSet } from '../../../engines/placement/rules/rule-set';
import { isForTiflash } from '../classes';

/** Returns the rules for TiKV at the start of the key space. */
export function mainRulesOf(set: RuleSet | undefined): PdRule[] {
  return set?.list[0]?.applied.filter((rule) => !isForTiflash(rule)) ?? [];
}

export const copiesUnder = (rules: readonly PdRule[]) => sum(rules.map(({ count }) => count));
