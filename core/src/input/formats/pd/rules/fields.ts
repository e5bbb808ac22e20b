/**
 * Lists the fields of PD's JSON for placement rules. Keys are matched ignoring case, as in Go's decoder. Source:
 * tikv/pd pkg/schedule/placement, Rule, RuleGroup, GroupBundle, LabelConstraint, RuleOp.
 */

import type { MapNode, Pair } from '../../../../base/text/tree/node';

/** The type of a field's value. The plurals are lists: of strings, of label constraints and of rules. */
export type RuleFieldType = 'text' | 'integer' | 'boolean' | 'texts' | 'constraints' | 'rules';

export type Fields = Readonly<Record<string, RuleFieldType>>;

export const ruleFields: Fields = {
  group_id: 'text',
  id: 'text',
  index: 'integer',
  override: 'boolean',
  start_key: 'text',
  end_key: 'text',
  role: 'text',
  is_witness: 'boolean',
  count: 'integer',
  label_constraints: 'constraints',
  location_labels: 'texts',
  isolation_level: 'text',
  version: 'integer',
  create_timestamp: 'integer',
  // These fields occur only in a request that adds and deletes several rules at once.
  action: 'text',
  delete_by_id_prefix: 'boolean',
};

export const constraintFields: Fields = { key: 'text', op: 'text', values: 'texts' };

export const groupFields: Fields = { id: 'text', index: 'integer', override: 'boolean' };

/** The fields of a bundle, which is a rule group with its rules. */
export const bundleFields: Fields = {
  group_id: 'text',
  group_index: 'integer',
  group_override: 'boolean',
  rules: 'rules',
};

/** Returns the pair of a key, ignoring case. If the key is repeated, the last wins, as in Go's decoder. */
export function findRuleField(map: MapNode, name: string): Pair | undefined {
  return map.pairs.findLast(({ key }) => key.text.toLowerCase() === name);
}
