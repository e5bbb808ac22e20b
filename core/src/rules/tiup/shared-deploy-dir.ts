/** Reports two instances of a machine with the same deploy directory, in the cases that TiUP itself does not detect. */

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
  varyingArgs: ['other'],
  check: function* (cluster, context) {
    const user = textOf(context.topology().global, 'user');
    const firstByDir = new Map<string, EffectiveInstance>();
    const sharedMachines = machinesOf(instancesOf(cluster, context)).all.filter(
      (instances) => instances.length > 1,
    );
    for (const instance of sharedMachines.flat()) {
      const dir = textOf(instance.values, 'deploy_dir');
      if (dir === '') continue;
      const key = `${machineOf(instance)} ${absDir(user, dir)}`;
      const first = firstByDir.get(key);
      if (first === undefined) firstByDir.set(key, instance);
      else if (isMissedByTiUP(instance, first)) {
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

/**
 * Returns true if TiUP misses that the two instances share a deploy directory. TiUP notices it if both paths are
 * absolute, if the entries are duplicates, or if their relative log directories are equal.
 */
function isMissedByTiUP(one: EffectiveInstance, other: EffectiveInstance): boolean {
  const [deployDirs, logDirs] = ['deploy_dir', 'log_dir'].map((field) =>
    [one, other].map(({ values }) => textOf(values, field)),
  );
  const haveSameRelativeLogDir = logDirs?.[0] === logDirs?.[1] && logDirs?.[0]?.startsWith('/') !== true;
  if (areDuplicateEntries(one, other) || haveSameRelativeLogDir) return false;
  return deployDirs?.some((dir) => !dir.startsWith('/')) === true;
}
