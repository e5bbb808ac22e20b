/** Reports an instance whose deploy directory is inside the data directory of another instance on its machine. */

import { tr } from '../../base/messages/message';
import { absDir, resolveDir } from '../../input/formats/tiup/dirs';
import { type EffectiveInstance, idOf, machineOf, placeOf, textOf } from '../../input/formats/tiup/effective';
import { related } from '../messages';
import type { Rule } from '../rule';
import { dataDirsOfSharedMachines, type UsedDir } from './disks';
import { instancesOf } from './instances';
import { shareDir } from './shared-dirs';

export const deployInData: Rule = {
  code: 'tiup/deploy-in-data',
  severity: 'warning',
  title: tr('An instance deployed inside another one’s data'),
  onFragments: true,
  varyingArgs: ['other'],
  check: function* (cluster, context) {
    const instances = instancesOf(cluster, context);
    const user = textOf(context.topology().global, 'user');
    const dataDirsByMachine = dataDirsOfSharedMachines(instances, user);
    if (dataDirsByMachine.size === 0) return;
    for (const instance of instances) {
      const machineDataDirs = dataDirsByMachine.get(machineOf(instance));
      if (machineDataDirs === undefined || machineDataDirs.every((dataDir) => dataDir.instance === instance))
        continue;
      const deployDir = absDir(user, textOf(instance.values, 'deploy_dir'));
      const enclosingData = machineDataDirs.find(
        (dataDir) => isInside(deployDir, dataDir.dir) && !shouldSkip(instance, deployDir, dataDir),
      );
      if (enclosingData === undefined) continue;
      const args = { deploy: deployDir, data: enclosingData.dir, other: idOf(enclosingData.instance) };
      yield {
        at: placeOf(instance, 'deploy_dir'),
        template: tr(
          '{deploy} is inside {data}, the data directory of {other}: when TiUP removes that instance, it also removes this one’s files. Move it out.',
        ),
        args,
        related: [related(placeOf(enclosingData.instance, 'data_dir'), tr('The data of {other}.'), args)],
      };
    }
  },
};

function isInside(dir: string, parent: string): boolean {
  return dir === parent || dir.startsWith(`${parent}/`);
}

/**
 * Returns true if the data directory is the instance's own, or if another rule reports the problem. Other rules cover
 * two instances that share a directory, and logs inside another instance's data directory.
 */
function shouldSkip(instance: EffectiveInstance, deployDir: string, enclosingData: UsedDir): boolean {
  if (enclosingData.instance === instance || shareDir(enclosingData.instance, instance)) return true;
  return isInside(resolveDir(deployDir, textOf(instance.values, 'log_dir') || 'log'), enclosingData.dir);
}
