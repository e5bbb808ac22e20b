import type { Key } from '../../engines/placement/model/key';
import type { KeyRange } from '../../engines/placement/ranges';
import type { RuleSet } from '../../engines/placement/rules/rule-set';

/** The ranges with different rules; the whole key space where rules are off. */
export function ruleRanges(rules: RuleSet | undefined): readonly KeyRange[] {
  if (rules === undefined) return [{ startKey: '', endKey: '' }];
  const { list } = rules;
  const seen = new Set<string>();
  return list.flatMap(({ startKey, applied }, at) => {
    const key = JSON.stringify(applied.map(({ groupId, id }) => [groupId, id]));
    if (seen.has(key)) return [];
    seen.add(key);
    const endKey: Key = list[at + 1]?.startKey ?? '';
    return [{ startKey, endKey }];
  });
}
