/**
 * Lists the data directories of TiUP instances, and guesses their disks. Different top-level directories of a
 * machine, such as `/data1` and `/data2`, are usually different disks.
 */

import { remembered } from '../../base/collections/remembered';
import { absDir, resolveDir } from '../../input/formats/tiup/dirs';
import { type EffectiveInstance, machinesOf, textOf } from '../../input/formats/tiup/effective';

export interface UsedDir {
  readonly instance: EffectiveInstance;
  readonly dir: string;
}

/** Returns the top-level directory of an absolute path, which stands for its disk. */
export function topLevelDirOf(dir: string): string {
  return dir.split('/').slice(0, 2).join('/');
}

/** Returns the absolute data directories of an instance, for the given deploy user. */
const dataDirs = remembered((instance: EffectiveInstance, user): readonly string[] => {
  const deploy = absDir(user, textOf(instance.values, 'deploy_dir'));
  return textOf(instance.values, 'data_dir')
    .split(',')
    .filter((part) => part.trim() !== '')
    .map((part) => absDir(user, resolveDir(deploy, part.trim())));
});

/** Returns the data directories of each machine that has several instances. Other machines have nothing to compare. */
export const dataDirsOfSharedMachines = remembered(
  (instances: readonly EffectiveInstance[], user): ReadonlyMap<string, readonly UsedDir[]> => {
    const dirsByMachine = new Map<string, readonly UsedDir[]>();
    for (const machineInstances of machinesOf(instances).all) {
      if (machineInstances.length < 2) continue;
      const usedDirs = machineInstances.flatMap((instance) =>
        dataDirs(instance, user).map((dir) => ({ instance, dir })),
      );
      dirsByMachine.set(machineInstances[0].machine, usedDirs);
    }
    return dirsByMachine;
  },
);
