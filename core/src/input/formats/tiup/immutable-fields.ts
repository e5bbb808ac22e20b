/** What `edit-config` lets a user change. */
import type { Field } from '../../schemas/tiup/field';
import type { Values } from './effective';

/** Whether `edit-config` lets a field go from one value to another. */
export function isEditable(
  { mutability }: Field,
  before: Values[string] | undefined,
  after: Values[string] | undefined,
): boolean {
  return mutability === 'expandable' ? grows(before, after) : mutability !== 'immutable';
}

/** The same first directory, and none of the others gone. */
function grows(before: Values[string] | undefined, after: Values[string] | undefined): boolean {
  const [from, to] = [dirsOf(before), dirsOf(after)];
  return from[0] === to[0] && from.every((dir) => to.includes(dir));
}

function dirsOf(value: Values[string] | undefined): string[] {
  return String(value ?? '')
    .split(',')
    .map((dir) => dir.trim().replace(/\/$/, ''));
}
