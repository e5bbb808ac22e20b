import { tr } from '../../base/messages/message';
import type { Place } from '../../base/text/tree/node';
import { mapAt } from '../../base/text/tree/walk';
import { isUnder } from '../../input/cluster/apply-plan';
import { findPath } from '../../input/formats/keys';
import type { Disk, Plan } from '../../input/formats/plan/plan';
import { type EffectiveInstance, hostOf, idOf, placeOf, textOf } from '../../input/formats/tiup/effective';
import { related } from '../messages';
import type { Rule } from '../rule';
import { instancesOf } from '../tiup/instances';

/** The least size of the first disk, as a fraction of all disks of a node. Source: TiDB's hardware requirements. */
const shareMin = 0.1;

export const smallFirstDisk: Rule = {
  code: 'tiflash/small-first-disk',
  severity: 'information',
  title: tr('TiFlash writes first to its smallest disk'),
  onFragments: true,
  check: function* (cluster, context) {
    const { plan } = context;
    if (plan === undefined) return;
    for (const instance of instancesOf(cluster, context)) {
      if (instance.section.role !== 'tiflash') continue;
      const disks = disksUnder(instance, plan);
      const sizes = disks?.map(({ size }) => size?.value.mid);
      const [first] = disks ?? [];
      if (disks === undefined || sizes === undefined || sizes.includes(undefined)) continue;
      const share = (sizes[0] ?? 0) / sizes.reduce<number>((sum, size) => sum + (size ?? 0), 0);
      if (disks.length < 2 || share >= shareMin) continue;
      yield {
        at: dirsPlace(instance),
        template: tr(
          'The first directory of {id} is on {path}, with {share} % of what its disks hold: TiFlash takes in new data there, and stops when it is full. Name a disk with 10 % or more first.',
        ),
        args: { id: idOf(instance), path: first?.path?.value ?? '', share: Math.round(share * 1000) / 10 },
        related: [related(first?.path?.at, tr('The disk.'))],
      };
    }
  },
};

/** Returns the planned disk of each data directory. Returns undefined if one has no disk, or if two share a disk. */
function disksUnder(instance: EffectiveInstance, plan: Plan): readonly Disk[] | undefined {
  const dirs = textOf(instance.values, 'data_dir').split(',');
  // As in sizing, use the machine's own disks, or else those of its component, or else the default ones.
  const levels = [
    plan.hosts.get(hostOf(instance)),
    plan.hardware.get('tiflash'),
    plan.hardware.get('default'),
  ];
  const planned = levels.find((level) => level?.disks.some(({ size }) => size))?.disks ?? [];
  const found = dirs.flatMap((dir) => {
    const under = planned.filter(({ path }) => path !== undefined && isUnder(dir.trim(), path.value));
    const [longest] = under.sort((a, b) => (b.path?.value ?? '').length - (a.path?.value ?? '').length);
    return longest === undefined ? [] : [longest];
  });
  return found.length === dirs.length && new Set(found).size === dirs.length ? found : undefined;
}

function dirsPlace(instance: EffectiveInstance): Place {
  const config = mapAt(instance.node, 'config');
  const lists = findPath(config, 'storage.latest.dir') ?? findPath(config, 'storage.main.dir');
  return lists?.pair.key ?? placeOf(instance, 'data_dir');
}
