import { tr } from '../../base/messages/message';
import { absDir } from '../../input/formats/tiup/dirs';
import {
  type EffectiveInstance,
  idOf,
  machineOf,
  machinesOf,
  placeOf,
  textOf,
} from '../../input/formats/tiup/effective';
import { related } from '../messages';
import type { Rule } from '../rule';
import { instancesOf } from './instances';
import { areDuplicateEntries } from './shared-dirs';

export const sharedDeployDir: Rule = {
  code: 'tiup/shared-deploy-dir',
  severity: 'error',
  title: tr('Two instances with one relative deploy directory'),
  onFragments: true,
  perPlace: ['other'],
  check: function* (cluster, context) {
    const user = textOf(context.topology().global, 'user');
    const taken = new Map<string, EffectiveInstance>();
    const shared = machinesOf(instancesOf(cluster, context)).all.filter((all) => all.length > 1);
    for (const instance of shared.flat()) {
      const dir = textOf(instance.values, 'deploy_dir');
      if (dir === '') continue;
      const key = `${machineOf(instance)} ${absDir(user, dir)}`;
      const first = taken.get(key);
      if (first === undefined) taken.set(key, instance);
      else if (isRelative(instance, first)) {
        yield {
          at: placeOf(instance, 'deploy_dir'),
          template: tr(
            '{dir} is also the deploy directory of {other}: the scripts and configurations of one overwrite those of the other. Give each its own.',
          ),
          args: { dir: absDir(user, dir), other: idOf(first) },
          related: [related(placeOf(first, 'deploy_dir'), tr('The other.'))],
        };
      }
    }
  },
};

/** Returns true for a clash that TiUP misses. TiUP detects two absolute directories, and equal relative log directories. */
function isRelative(one: EffectiveInstance, other: EffectiveInstance): boolean {
  const [dirs, logs] = ['deploy_dir', 'log_dir'].map((field) =>
    [one, other].map(({ values }) => textOf(values, field)),
  );
  if (areDuplicateEntries(one, other) || (logs?.[0] === logs?.[1] && logs?.[0]?.startsWith('/') !== true))
    return false;
  return dirs?.some((dir) => !dir.startsWith('/')) === true;
}
