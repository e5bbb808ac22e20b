/** Prints the names and label constraints of placement rules. */

import type { LabelConstraint, PdRule } from '../../../engines/placement/model/rule';

/** Returns the name of a rule as `group/id`. */
export function ruleName({ groupId, id }: PdRule): string {
  return `${groupId}/${id}`;
}

export function constraintText({ key, op, values }: LabelConstraint): string {
  return [key, op, ...(values.length === 0 ? [] : [values.join('|')])].join(' ');
}

/** Returns a rule's constraints, such as `zone in z1|z2`. Empty for a rule that accepts any store. */
export function constraintsText({ labelConstraints }: PdRule): string {
  return labelConstraints.map(constraintText).join(', ');
}
