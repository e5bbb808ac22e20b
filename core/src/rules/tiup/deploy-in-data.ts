import { tr } from '../../base/messages/message';
import { absDir, below } from '../../input/formats/tiup/dirs';
import { type EffectiveInstance, idOf, machineOf, placeOf, textOf } from '../../input/formats/tiup/effective';
import { related } from '../messages';
import type { Rule } from '../rule';
import { dataByMachine, type UsedDir } from './disks';
import { instancesOf } from './instances';
import { shareDir } from './shared-dirs';

export const deployInData: Rule = {
  code: 'tiup/deploy-in-data',
  severity: 'warning',
  title: tr('An instance deployed inside another one’s data'),
  onFragments: true,
  perPlace: ['other'],
  check: function* (cluster, context) {
    const instances = instancesOf(cluster, context);
    const user = textOf(context.topology().global, 'user');
    const data = dataByMachine(instances, user);
    if (data.size === 0) return;
    for (const instance of instances) {
      const used = data.get(machineOf(instance));
      if (used === undefined || used.every((one) => one.instance === instance)) continue;
      const deploy = absDir(user, textOf(instance.values, 'deploy_dir'));
      const holder = used.find((one) => isInside(deploy, one.dir) && !isReported(instance, deploy, one));
      if (holder === undefined) continue;
      const args = { deploy, data: holder.dir, other: idOf(holder.instance) };
      yield {
        at: placeOf(instance, 'deploy_dir'),
        template: tr(
          '{deploy} is inside {data}, the data directory of {other}: when TiUP removes that instance, it also removes this one’s files. Move it out.',
        ),
        args,
        related: [related(placeOf(holder.instance, 'data_dir'), tr('The data of {other}.'), args)],
      };
    }
  },
};

function isInside(dir: string, other: string): boolean {
  return dir === other || dir.startsWith(`${other}/`);
}

/** Returns true if the holder is the instance itself, or if another rule reports a shared or overlapping directory. */
function isReported(instance: EffectiveInstance, deploy: string, holder: UsedDir): boolean {
  if (holder.instance === instance || shareDir(holder.instance, instance)) return true;
  return isInside(below(deploy, textOf(instance.values, 'log_dir') || 'log'), holder.dir);
}
