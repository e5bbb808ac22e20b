/** Detects from its content whether a JSON text holds placement rules. */

import { nearest } from '../../../../base/findings/nearest';
import type { MapNode, YamlNode } from '../../../../base/text/tree/node';
import { asMap, asScalar, asSequence } from '../../../../base/text/tree/walk';
import { ruleRoles } from '../../../../engines/placement/model/rule';
import type { RuleFileShape } from '../../../cluster/placement';
import { textOf } from './decode';
import { field, ruleFields } from './fields';

/** The keys that are rare in other JSON, unlike `group_id`, `id`, `role` and `count`. */
const distinctive = ['label_constraints', 'location_labels', 'is_witness', 'isolation_level', 'start_key'];

/** Returns the shape of a rule file, or undefined for other JSON. At least half of a list's items must match. */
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
  const most = (test: (item: MapNode) => boolean) => maps.filter(test).length * 2 >= items.length;
  if (most(isBundle)) return 'bundles';
  if (most(isRule)) return 'rules';
  return maps.length === items.length && maps.every(isGroup) ? 'groups' : undefined;
}

/** Returns whether an object has mostly a rule's keys, including a distinctive key or all the essential keys. */
function isRule(map: MapNode): boolean {
  const known = map.pairs.filter(({ key }) => Object.hasOwn(ruleFields, key.text.toLowerCase())).length;
  if (known < 3 || (map.pairs.length - known) * 2 > known) return false;
  const role = textOf(map, 'role')?.text;
  const hasRole = role !== undefined && nearest(role, ruleRoles) !== undefined;
  const hasGroup = textOf(map, 'group_id') !== undefined;
  const has = (name: string) => field(map, name) !== undefined;
  return (hasGroup && hasRole && has('count')) || ((hasGroup || hasRole) && distinctive.some(has));
}

function isBundle(map: MapNode): boolean {
  const rules = asSequence(field(map, 'rules')?.value);
  if (rules === undefined || field(map, 'group_id') === undefined) return false;
  const named = field(map, 'group_index') !== undefined || field(map, 'group_override') !== undefined;
  return named || rules.items.some((item) => asMap(item)?.pairs.some(({ key }) => key.text === 'role'));
}

/** Returns whether an object has exactly the three keys of a group. The keys are common, so no other key is allowed. */
function isGroup(map: MapNode): boolean {
  const [index, override] = [field(map, 'index'), field(map, 'override')];
  return (
    map.pairs.length === 3 &&
    field(map, 'id') !== undefined &&
    /^-?\d+$/.test(asScalar(index?.value)?.text ?? '') &&
    /^(?:true|false)$/.test(asScalar(override?.value)?.text ?? '')
  );
}
