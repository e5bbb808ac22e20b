/** Guesses disks from top-level directories such as `/data1`. Different ones on a machine are usually different disks. */

import { remembered } from '../../base/collections/remembered';
import { absDir, below } from '../../input/formats/tiup/dirs';
import { type EffectiveInstance, machinesOf, textOf } from '../../input/formats/tiup/effective';

export interface UsedDir {
  readonly instance: EffectiveInstance;
  readonly dir: string;
}

/** Returns the top-level directory of an absolute path. */
export function diskOf(dir: string): string {
  return dir.split('/').slice(0, 2).join('/');
}

/** Returns the absolute data directories of an instance, for the given deploy user. */
const dataDirs = remembered((instance: EffectiveInstance, user): readonly string[] => {
  const deploy = absDir(user, textOf(instance.values, 'deploy_dir'));
  return textOf(instance.values, 'data_dir')
    .split(',')
    .filter((part) => part.trim() !== '')
    .map((part) => absDir(user, below(deploy, part.trim())));
});

/** Returns the data directories of each machine that has several instances. Other machines have nothing to compare. */
export const dataByMachine = remembered(
  (instances: readonly EffectiveInstance[], user): ReadonlyMap<string, readonly UsedDir[]> => {
    const found = new Map<string, readonly UsedDir[]>();
    for (const all of machinesOf(instances).all) {
      if (all.length < 2) continue;
      const used = all.flatMap((instance) => dataDirs(instance, user).map((dir) => ({ instance, dir })));
      found.set(all[0].machine, used);
    }
    return found;
  },
);
