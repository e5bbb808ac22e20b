/** Detects from its content whether a JSON text holds placement rules, rule groups, or bundles (groups with their rules). */

import { nearest } from '../../../../base/findings/nearest';
import type { MapNode, YamlNode } from '../../../../base/text/tree/node';
import { asMap, asScalar, asSequence } from '../../../../base/text/tree/walk';
import { ruleRoles } from '../../../../engines/placement/model/rule';
import type { RuleFileShape } from '../../../cluster/placement';
import { textOf } from './decode';
import { findRuleField, ruleFields } from './fields';

/** The keys that are rare in other JSON, unlike `group_id`, `id`, `role` and `count`. */
const distinctiveKeys = [
  'label_constraints',
  'location_labels',
  'is_witness',
  'isolation_level',
  'start_key',
];

/**
 * Returns whether a file holds rules, groups or bundles, or undefined for other JSON. In a list of rules or bundles, at
 * least half of the items must match. In a list of groups, all must match.
 */
export function detectRules(root: YamlNode | undefined): RuleFileShape | undefined {
  const map = asMap(root);
  if (map !== undefined) {
    if (isBundle(map)) return 'bundle';
    if (isRule(map)) return 'rules';
    return isGroup(map) ? 'groups' : undefined;
  }
  const items = asSequence(root)?.items ?? [];
  const maps = items.map(asMap).filter((item) => item !== undefined);
  if (maps.length === 0) return undefined;
  const atLeastHalf = (test: (item: MapNode) => boolean) => maps.filter(test).length * 2 >= items.length;
  if (atLeastHalf(isBundle)) return 'bundles';
  if (atLeastHalf(isRule)) return 'rules';
  return maps.length === items.length && maps.every(isGroup) ? 'groups' : undefined;
}

/**
 * Returns whether an object looks like a rule. It must have at least three fields of a rule, and these must make up at
 * least two thirds of its keys. It must also have either:
 * - a group, a role and a count, or
 * - one of `distinctiveKeys`, plus a group or a role.
 */
function isRule(map: MapNode): boolean {
  const ruleKeyCount = map.pairs.filter(({ key }) =>
    Object.hasOwn(ruleFields, key.text.toLowerCase()),
  ).length;
  if (ruleKeyCount < 3 || (map.pairs.length - ruleKeyCount) * 2 > ruleKeyCount) return false;
  const role = textOf(map, 'role')?.text;
  const hasRole = role !== undefined && nearest(role, ruleRoles) !== undefined;
  const hasGroup = textOf(map, 'group_id') !== undefined;
  const has = (name: string) => findRuleField(map, name) !== undefined;
  return (hasGroup && hasRole && has('count')) || ((hasGroup || hasRole) && distinctiveKeys.some(has));
}

function isBundle(map: MapNode): boolean {
  const rules = asSequence(findRuleField(map, 'rules')?.value);
  if (rules === undefined || findRuleField(map, 'group_id') === undefined) return false;
  const hasGroupSettings =
    findRuleField(map, 'group_index') !== undefined || findRuleField(map, 'group_override') !== undefined;
  return (
    hasGroupSettings || rules.items.some((item) => asMap(item)?.pairs.some(({ key }) => key.text === 'role'))
  );
}

/** Returns whether an object has exactly the three keys of a group. The keys are common, so no other key is allowed. */
function isGroup(map: MapNode): boolean {
  const [index, override] = [findRuleField(map, 'index'), findRuleField(map, 'override')];
  return (
    map.pairs.length === 3 &&
    findRuleField(map, 'id') !== undefined &&
    /^-?\d+$/.test(asScalar(index?.value)?.text ?? '') &&
    /^(?:true|false)$/.test(asScalar(override?.value)?.text ?? '')
  );
}
