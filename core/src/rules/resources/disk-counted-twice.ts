/** Reports stores on one disk that do not set `raftstore.capacity`. Each then reports the whole disk to PD. */

import { tr } from '../../base/messages/message';
import { asMap, scalarAt } from '../../base/text/tree/walk';
import { isUnder } from '../../input/cluster/apply-plan';
import type { Instance } from '../../input/cluster/cluster';
import { dataDirOf } from '../../input/cluster/data-dir';
import { byMachine } from '../locations';
import { related } from '../messages';
import type { Rule } from '../rule';
import { isTiUP, settingOf } from '../settings';

export const diskCountedTwice: Rule = {
  code: 'resources/disk-counted-twice',
  severity: 'warning',
  title: tr('Several TiKV report the same disk to PD'),
  varyingArgs: ['store', 'other'],
  check: function* (cluster, context) {
    const { plan } = context;
    if (!isTiUP(cluster) || plan === undefined) return;
    for (const stores of byMachine(context.tikv)) {
      const mounts =
        plan.hosts.get(stores[0].host?.value ?? '')?.disks.flatMap(({ path }) => path?.value ?? []) ?? [];
      const firstStoreByMount = new Map<string, Instance>();
      for (const instance of stores) {
        const mount = mountOf(instance, mounts);
        if (mount === undefined || settingOf(cluster, instance, 'raftstore.capacity')) continue;
        const other = firstStoreByMount.get(mount);
        if (other === undefined) {
          firstStoreByMount.set(mount, instance);
          continue;
        }
        yield {
          at: scalarAt(asMap(instance.node), 'data_dir') ?? instance.head,
          template: tr(
            '{store} and {other} both tell PD that all of {mount} is theirs: PD counts the disk twice. Set `raftstore.capacity` of each to its part.',
          ),
          args: { store: instance.id, other: other.id, mount },
          related: [related(other.head, tr('{store}.'), { store: other.id })],
        };
      }
    }
  },
};

/** Returns the plan's longest mount path that contains the data directory, or undefined if none does. */
function mountOf(instance: Instance, mounts: readonly string[]): string | undefined {
  const dir = dataDirOf(instance);
  if (dir === undefined) return undefined;
  const containingMounts = mounts.filter((mount) => isUnder(dir, mount));
  return containingMounts.sort((a, b) => b.length - a.length)[0];
}
