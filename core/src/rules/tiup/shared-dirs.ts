/**
 * Tests whether TiUP instances are duplicates or share directories. Several rules use these tests to skip what
 * another rule reports.
 */
import { remembered } from '../../base/collections/remembered';
import { type EffectiveInstance, idOf, textOf } from '../../input/formats/tiup/effective';

/** Returns true if two entries of a section have the same address and port, which `tiup/port-conflict` reports. */
export function areDuplicateEntries(one: EffectiveInstance, other: EffectiveInstance): boolean {
  return one !== other && one.section === other.section && idOf(one) === idOf(other);
}

/** Returns true if an instance uses no absolute directory twice. */
export const hasDistinctDirs = remembered((instance: EffectiveInstance): boolean => {
  const dirs = absoluteDirsOf(instance);
  return new Set(dirs).size === dirs.length;
});

/** Returns true if two instances have an absolute directory in common, or if one instance uses a directory twice. */
export function shareDir(one: EffectiveInstance, other: EffectiveInstance): boolean {
  if (one === other) return !hasDistinctDirs(one);
  const otherDirs = absoluteDirsOf(other);
  return absoluteDirsOf(one).some((dir) => otherDirs.includes(dir));
}

/** Returns the absolute directories in a comma-separated list. */
export function absoluteDirs(list: string): readonly string[] {
  const dirs = list.split(',').map((dir) => dir.trim());
  return dirs.filter((dir) => dir.startsWith('/'));
}

/** Returns the data and deploy directories of an instance that are absolute paths. */
const absoluteDirsOf = remembered(({ values }: EffectiveInstance): readonly string[] =>
  ['data_dir', 'deploy_dir'].flatMap((field) => absoluteDirs(textOf(values, field))),
);
