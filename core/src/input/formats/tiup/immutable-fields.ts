/** Decides whether `tiup cluster edit-config` allows a change to a deployed topology. */
import type { TopologyField } from '../../schemas/tiup/field';
import type { TiupFieldValues } from './effective';

/**
 * Returns whether `edit-config` allows a field to change from one value to another. An `expandable` field is a list
 * of directories that may only grow.
 */
export function isEditable(
  { mutability }: TopologyField,
  before: TiupFieldValues[string] | undefined,
  after: TiupFieldValues[string] | undefined,
): boolean {
  return mutability === 'expandable' ? onlyAddsDirs(before, after) : mutability !== 'immutable';
}

/** Returns whether a comma-separated list of directories keeps its first entry and loses none of the others. */
function onlyAddsDirs(
  before: TiupFieldValues[string] | undefined,
  after: TiupFieldValues[string] | undefined,
): boolean {
  const [oldDirs, newDirs] = [dirsOf(before), dirsOf(after)];
  return oldDirs[0] === newDirs[0] && oldDirs.every((dir) => newDirs.includes(dir));
}

function dirsOf(value: TiupFieldValues[string] | undefined): string[] {
  return String(value ?? '')
    .split(',')
    .map((dir) => dir.trim().replace(/\/$/, ''));
}
