/** Decides which changes TiUP's `edit-config` allows. */
import type { Field } from '../../schemas/tiup/field';
import type { Values } from './effective';

/** Returns whether `edit-config` allows a field to change from one value to another. */
export function isEditable(
  { mutability }: Field,
  before: Values[string] | undefined,
  after: Values[string] | undefined,
): boolean {
  return mutability === 'expandable' ? grows(before, after) : mutability !== 'immutable';
}

/** Returns whether a list of directories keeps its first entry and loses none of the others. */
function grows(before: Values[string] | undefined, after: Values[string] | undefined): boolean {
  const [from, to] = [dirsOf(before), dirsOf(after)];
  return from[0] === to[0] && from.every((dir) => to.includes(dir));
}

function dirsOf(value: Values[string] | undefined): string[] {
  return String(value ?? '')
    .split(',')
    .map((dir) => dir.trim().replace(/\/$/, ''));
}
