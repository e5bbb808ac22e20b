/** Whether TiUP instances share directories. Several rules ask, so that one fault gives one finding. */
import { remembered } from '../../base/collections/remembered';
import { type EffectiveInstance, idOf, textOf } from '../../input/formats/tiup/effective';

/** Whether two entries of a section have one address and port. `tiup/port-conflict` reports those. */
export function areTwins(one: EffectiveInstance, other: EffectiveInstance): boolean {
  return one !== other && one.section === other.section && idOf(one) === idOf(other);
}

/** Whether an instance uses no absolute directory twice. */
export const hasDistinctDirs = remembered((instance: EffectiveInstance): boolean => {
  const dirs = ownDirs(instance);
  return new Set(dirs).size === dirs.length;
});

/** Whether one of the absolute directories of an instance is one of the other's. */
export function shareDir(one: EffectiveInstance, other: EffectiveInstance): boolean {
  if (one === other) return !hasDistinctDirs(one);
  const others = ownDirs(other);
  return ownDirs(one).some((dir) => others.includes(dir));
}

/** Returns the absolute directories in a list with commas. */
export function absoluteDirs(list: string): readonly string[] {
  const dirs = list.split(',').map((dir) => dir.trim());
  return dirs.filter((dir) => dir.startsWith('/'));
}

const ownDirs = remembered(({ values }: EffectiveInstance): readonly string[] =>
  ['data_dir', 'deploy_dir'].flatMap((field) => absoluteDirs(textOf(values, field))),
);
