/**
 * Reads the fields of a placement rule as they are written, before they are validated. A missing or wrongly typed field
 * gets its default, or is left undefined.
 */
import type { MapNode, Place, ScalarNode } from '../../../../base/text/tree/node';
import { headOf, integerOf, isTrue, mapsOf, textOf, textsOf } from './decode';
import { findRuleField } from './fields';

/** A label constraint, which selects the stores of a rule. */
export interface RawConstraint {
  readonly map: MapNode;
  readonly key: ScalarNode | undefined;
  readonly op: ScalarNode | undefined;
  readonly values: readonly ScalarNode[];
  /** The place of `values`, even if the list is empty. Undefined if the constraint has no field `values`. */
  readonly valuesAt: Place | undefined;
}

export interface RawRule {
  readonly map: MapNode;
  /** The place to underline for the rule as a whole. */
  readonly head: Place;
  readonly groupId: ScalarNode | undefined;
  /** The group id of the enclosing bundle (a rule group with its rules). Undefined outside a bundle. */
  readonly bundle: string | undefined;
  readonly id: ScalarNode | undefined;
  readonly index: number;
  readonly override: boolean;
  readonly startKey: ScalarNode | undefined;
  readonly endKey: ScalarNode | undefined;
  readonly role: ScalarNode | undefined;
  readonly isWitness: boolean;
  readonly count: { readonly value: number; readonly at: Place } | undefined;
  readonly constraints: readonly RawConstraint[];
  readonly locationLabels: readonly ScalarNode[];
  readonly isolationLevel: ScalarNode | undefined;
}

export function rawRule(map: MapNode, bundle: string | undefined): RawRule {
  const id = textOf(map, 'id');
  return {
    map,
    head: id !== undefined && id.text !== '' ? id : headOf(map),
    groupId: textOf(map, 'group_id'),
    bundle,
    id,
    index: integerOf(map, 'index')?.value ?? 0,
    override: isTrue(map, 'override'),
    startKey: textOf(map, 'start_key'),
    endKey: textOf(map, 'end_key'),
    role: textOf(map, 'role'),
    isWitness: isTrue(map, 'is_witness'),
    count: integerOf(map, 'count'),
    constraints: mapsOf(findRuleField(map, 'label_constraints')?.value).map(rawConstraint),
    locationLabels: textsOf(map, 'location_labels'),
    isolationLevel: textOf(map, 'isolation_level'),
  };
}

function rawConstraint(map: MapNode): RawConstraint {
  const values = findRuleField(map, 'values')?.value;
  return {
    map,
    key: textOf(map, 'key'),
    op: textOf(map, 'op'),
    values: textsOf(map, 'values'),
    valuesAt: values === undefined ? undefined : headOf(values),
  };
}
